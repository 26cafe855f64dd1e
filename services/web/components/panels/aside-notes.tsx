/**
 * The places for notices. They go at the top of the column beside the topology, where they move neither the nodes nor the diagram. If there is no
 * such column, they go above the playback controls.
 */
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { Notices } from '../operate/notices.tsx';
import { FirstVisitHint } from './first-visit-hint.tsx';

/** On a narrower screen the column is below the topology. The breakpoint must match services/web/styles/overview.css. */
const wide = matchMedia('(min-width: 1101px)');
const isWide = signal(wide.matches);
wide.addEventListener('change', () => (isWide.value = wide.matches));
const asideCount = signal(0);

export function AsideNotes() {
  useLayoutEffect(() => {
    asideCount.value += 1;
    return () => (asideCount.value -= 1);
  }, []);
  return (
    <>
      <FirstVisitHint />
      {isWide.value && <Notices />}
    </>
  );
}

export const FooterNotices = () => (isWide.value && asideCount.value > 0 ? null : <Notices />);
