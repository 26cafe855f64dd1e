/** Finds the links that the active faults cut or degrade (with delay, loss and so on). */

import type { FaultView } from '../../../../shared/monitor/frames/live-frames.ts';
import { shortenDurations } from '../../../../shared/scenarios/text.ts';
import type { LayoutNode } from './layout.ts';
import type { Pair } from './structure.ts';

export interface FaultyLink {
  readonly pair: Pair;
  readonly is: 'cut' | 'worse';
  /** The label, such as `delay constant:50ms`. It is empty for a cut, which has a symbol instead. */
  readonly text: string;
}

const degradingCommands: ReadonlySet<string> = new Set([
  'delay',
  'lose',
  'burst',
  'duplicate',
  'reorder',
  'corrupt',
  'hold',
]);

/** Parses the link argument of a fault, such as `kmc,mit/sols`, `kmc:mit` or `all`. */
const sidesOf = (link: unknown): readonly (readonly string[])[] =>
  String(link)
    .split(/[/>:]/)
    .map((side) => side.split(','));

const includesNode = (side: readonly string[] | undefined, name: string): boolean =>
  side === undefined || side.includes('all') || side.includes(name);

/** Returns the most severe fault, in either direction, of each link between two of `nodes`. */
export function findFaultyLinks(
  faults: readonly Pick<FaultView, 'verb' | 'args'>[],
  nodes: readonly LayoutNode[],
): readonly FaultyLink[] {
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).flatMap((b): readonly FaultyLink[] => {
      const pair: Pair = [a.id, b.id];
      let found: FaultyLink | undefined;
      for (const { verb, args } of faults) {
        const sides = sidesOf(args[0]);
        if (verb === 'partition') {
          const sideIndexOf = ({ name }: LayoutNode): number => sides.findIndex((side) => side.includes(name));
          if (sideIndexOf(a) !== -1 && sideIndexOf(b) !== -1 && sideIndexOf(a) !== sideIndexOf(b))
            return [{ pair, is: 'cut', text: '' }];
        }
        const [one, other] = sides;
        const isAffected =
          (includesNode(one, a.name) && includesNode(other, b.name)) ||
          (includesNode(one, b.name) && includesNode(other, a.name));
        if (degradingCommands.has(verb) && isAffected)
          found = { pair, is: 'worse', text: shortenDurations([verb, ...args.slice(1)].join(' ')) };
      }
      return found === undefined ? [] : [found];
    }),
  );
}
