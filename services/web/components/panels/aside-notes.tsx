/**
 * The places for notices (reports on the user's commands). Notices go at the top of the column beside the picture of
 * the nodes. There, a new notice moves neither the nodes nor the diagram. If there is no such column, notices go above
 * the playback controls.
 */
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { Notices } from '../operate/notices.tsx';

/** On a narrower screen the column is below the nodes. The breakpoint must match services/web/styles/cluster.css. */
const wide = matchMedia('(min-width: 1000px)');
const isWide = signal(wide.matches);
wide.addEventListener('change', () => (isWide.value = wide.matches));
const asideCount = signal(0);

export function AsideNotes() {
  useLayoutEffect(() => {
    asideCount.value += 1;
    return () => (asideCount.value -= 1);
  }, []);
  return isWide.value ? <Notices /> : null;
}

export const FooterNotices = () => (isWide.value && asideCount.value > 0 ? null : <Notices />);
