/** A small ring of nodes, without captions. It scales to its box. */
import { drawRing } from '../../../../shared/monitor/steps/draw-ring.ts';
import type { RingPicture } from '../../../../shared/monitor/steps/pictures.ts';

interface Props extends Pick<RingPicture, 'nodes' | 'arrows'> {
  readonly label: string;
}

export function Ring({ nodes, arrows, label }: Props) {
  const colour = (name: string): string => `var(--${name})`;
  const svg = drawRing({ nodes, arrows }, { width: 260, height: 260, fontSize: 19, colour, label, isBare: true });
  // The markup escapes every text.
  return <div class="node-ring" dangerouslySetInnerHTML={{ __html: svg }} />;
}
