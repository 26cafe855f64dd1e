/** Scrolls a wide table or diagram sideways, and marks the edge that hides more. A phone shows no scroll bar. */

import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { hideCutNumbers } from '../../components/widgets/cut-numbers.ts';
import { useSize } from '../../components/widgets/use-size.ts';

export function Scroller({ children }: { readonly children: ComponentChildren }) {
  const [area, { width }] = useSize<HTMLDivElement>();
  const hasMore = useSignal(false);
  const measure = (): void => {
    const { scrollLeft = 0, clientWidth = 0, scrollWidth = 0 } = area.current ?? {};
    hasMore.value = scrollLeft + clientWidth < scrollWidth - 1;
    if (area.current !== null) hideCutNumbers(area.current);
  };
  useLayoutEffect(measure, [children, width]);
  return (
    <div class={hasMore.value ? 'scroller has-more' : 'scroller'}>
      <div ref={area} tabIndex={0} onScroll={measure}>
        {children}
      </div>
    </div>
  );
}
