/** Which links are cut, and which are made slow, lossy or otherwise worse, by what is in force. */
import type { FaultView } from '../../console/protocol/live-frames.ts';
import type { Placeable } from './layout.ts';
import type { Pair } from './structure.ts';

export interface ShapedLink {
  readonly pair: Pair;
  readonly is: 'cut' | 'worse';
  /** `delay constant:50ms`; nothing for a cut, which is drawn. */
  readonly text: string;
}

const worse: ReadonlySet<string> = new Set(['delay', 'lose', 'burst', 'duplicate', 'reorder', 'corrupt', 'hold']);

/** The ends of a deed as it is written: `kmc,mit/sols`, `kmc:mit`, `all`. */
const sidesOf = (where: unknown): readonly (readonly string[])[] =>
  String(where)
    .split(/[/>:]/)
    .map((side) => side.split(','));

const isEnd = (side: readonly string[] | undefined, name: string): boolean => side === undefined || side.includes('all') || side.includes(name);

/** Of each link between two of `nodes` the worst that is done to it, in either direction. */
export function shapedLinks(faults: readonly Pick<FaultView, 'verb' | 'args'>[], nodes: readonly Placeable[]): readonly ShapedLink[] {
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).flatMap((b): readonly ShapedLink[] => {
      const pair: Pair = [a.id, b.id];
      let found: ShapedLink | undefined;
      for (const { verb, args } of faults) {
        const sides = sidesOf(args[0]);
        if (verb === 'partition') {
          const of = ({ name }: Placeable): number => sides.findIndex((side) => side.includes(name));
          if (of(a) !== -1 && of(b) !== -1 && of(a) !== of(b)) return [{ pair, is: 'cut', text: '' }];
        }
        const [one, other] = sides;
        const joins = (isEnd(one, a.name) && isEnd(other, b.name)) || (isEnd(one, b.name) && isEnd(other, a.name));
        if (worse.has(verb) && joins) found = { pair, is: 'worse', text: [verb, ...args.slice(1)].join(' ') };
      }
      return found === undefined ? [] : [found];
    }),
  );
}
