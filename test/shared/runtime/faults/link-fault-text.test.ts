/** Link faults: how they are parsed and described, what they do, and when they end. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '../../../../shared/core/protocol.ts';
import { type Duration, milliseconds, seconds, type TrueTime } from '../../../../shared/core/time.ts';
import { constantDelay, type Delay } from '../../../../shared/runtime/faults/delay.ts';
import { explainLinkFault } from '../../../../shared/runtime/faults/descriptions.ts';
import {
  formatLinkFaultArguments,
  parseLinkFaultArguments,
} from '../../../../shared/runtime/faults/link-fault-text.ts';
import { Links } from '../../../../shared/runtime/faults/links.ts';
import {
  type LinkCommandName,
  type LinkFault,
  mapFaultNodes,
  rulesOfFault,
} from '../../../../shared/runtime/faults/types.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols'];
const known = {
  node: (text: string) => names.find((name, i) => name === text || `${i + 1}` === text),
  messages: ['bully.ok'],
};
const read = (line: string) => {
  const [verb, ...args] = line.split(' ');
  return parseLinkFaultArguments(verb as LinkCommandName, args, known);
};
const withIds = (fault: LinkFault<string>): LinkFault<NodeId> =>
  mapFaultNodes(fault, (name) => nodeId(names.indexOf(name) + 1));
const faultOf = (line: string): LinkFault<NodeId> => {
  const parsed = read(line);
  return parsed.ok ? withIds(parsed.fault) : expect.fail(parsed.error);
};

const all = [1, 2, 3, 4].map(nodeId);
/** The links on which a message does not simply arrive at once, as `from>to`. */
function affectedLinks(links: Links, now = 0): readonly string[] {
  const pairs = all.flatMap((from) => all.filter((to) => to !== from).map((to) => ({ from, to, kind: 'bully.ok' })));
  return pairs
    .filter((pair) => `${links.decideOutcome(pair, now as TrueTime)}` !== `${now}`)
    .map(({ from, to }) => `${from}>${to}`);
}
const linksWith = (...lines: readonly string[]): Links => {
  const links = new Links(1, []);
  for (const line of lines) links.applyFault(faultOf(line), 0 as TrueTime);
  return links;
};

describe('a link fault', () => {
  it.each([
    ['partition kmc,mit/tapmi', '1>3 2>3 3>1 3>2'],
    ['partition kmc/mit/tapmi', '1>2 1>3 2>1 2>3 3>1 3>2'],
    ['partition kmc:mit,tapmi', '1>2 1>3'],
    ['partition 1>2', '1>2'],
    ['lose kmc:mit 1', '1>2'],
    ['lose kmc/mit 1', '1>2 2>1'],
    ['lose kmc 1', '1>2 1>3 1>4 2>1 3>1 4>1'],
    ['lose all:kmc 1', '2>1 3>1 4>1'],
    ['duplicate kmc:mit 1', '1>2'],
    ['delay kmc,mit:sols constant:5ms 30s', '1>4 2>4'],
  ])('%s', (line, links) => expect(affectedLinks(linksWith(line)).join(' ')).toBe(links));

  it.each([
    ['partition kmc', 'partition needs sides'],
    ['partition kmc/', 'partition needs sides'],
    ['partition kmc/nobody', 'there is no node nobody'],
    ['partition kmc,mit/mit', 'mit is named twice'],
    ['partition kmc/1', 'kmc is named twice'],
    ['partition kmc:mit:sols', 'partition needs sides'],
    ['partition kmc/mit 11min', '11min is not a valid duration'],
    ['partition kmc/mit soon', 'soon is not a valid duration'],
    ['lose kmc/mit 2', '2 is not a probability'],
    ['lose kmc/mit -1', '-1 is not a probability'],
    ['lose kmc/mit', 'lose needs a link'],
    ['lose kmc/mit/sols 0.5', 'lose needs a link'],
    ['delay kmc/mit 50ms', '50ms is not a valid delay'],
    ['heal kmc', 'heal takes no arguments'],
  ])('%s is refused with a reason', (line, why) =>
    expect(read(line)).toMatchObject({ ok: false, error: expect.stringContaining(why) }),
  );

  it('is described in a sentence', () => {
    const descriptionOf = (line: string) => {
      const parsed = read(line);
      return parsed.ok ? String(explainLinkFault(parsed.fault)) : parsed.error;
    };
    expect(
      ['partition kmc,mit/sols 30s', 'partition kmc:mit', 'delay kmc:mit constant:5ms', 'lose all 0.25', 'heal'].map(
        descriptionOf,
      ),
    ).toEqual([
      'kmc and mit are cut off from sols, for 30 s',
      'traffic from kmc to mit is cut, for ten minutes at most',
      'traffic from kmc to mit is delayed by 5 ms, for ten minutes at most',
      '25 % of traffic between all nodes is lost, for ten minutes at most',
      'all links are back to their configuration',
    ]);
  });

  it('is unchanged after formatting and parsing', async () => {
    const side = fc.shuffledSubarray(names, { minLength: 1, maxLength: 2 });
    const sides = fc.tuple(side, side).filter(([a, b]) => !a.some((name) => b.includes(name)));
    const duration = fc
      .option(fc.integer({ min: 1, max: seconds(600) }), { nil: undefined })
      .map((us) => (us === undefined ? {} : { lasts: us as Duration }));
    const delay = fc.constantFrom<Delay>(constantDelay(milliseconds(3)), {
      distribution: 'normal',
      mean: milliseconds(2),
      deviation: milliseconds(1),
    });
    const links = fc.oneof(
      sides.map(([from, to]) => ({ from, to })),
      sides.map(([from, to]) => ({ from, to, both: true })),
      side.map((from) => ({ from })),
      side.map((to) => ({ to })),
      fc.constant({}),
    );
    const any = fc.oneof(
      fc
        .record({ sides, duration })
        .map(({ sides: cut, duration: time }) => ({ verb: 'partition' as const, sides: cut, ...time })),
      fc
        .record({ links, delay, duration })
        .map(({ duration: time, ...rest }) => ({ verb: 'delay' as const, ...rest, ...time })),
      fc
        .record({ links, duration })
        .map(({ duration: time, ...rest }) => ({ verb: 'lose' as const, ...rest, probability: 0.25, ...time })),
    );
    await fc.assert(
      fc.property(any, (one) => {
        expect(parseLinkFaultArguments(one.verb, formatLinkFaultArguments(one), known)).toEqual({
          ok: true,
          fault: one,
        });
      }),
    );
  });
});

describe('active link faults', () => {
  it('accumulate, with the newest first, until heal', () => {
    const links = linksWith('delay kmc:mit constant:5ms', 'delay kmc:mit constant:9ms', 'partition sols/tapmi');
    expect(affectedLinks(links)).toEqual(['1>2', '3>4', '4>3']);
    expect(links.decideOutcome({ from: nodeId(1), to: nodeId(2), kind: 'bully.ok' }, 0 as TrueTime)).toEqual([9_000]);
    links.applyFault({ verb: 'heal' }, 0 as TrueTime);
    expect(affectedLinks(links)).toEqual([]);
  });

  it('are replaced by the same fault on the same links', () => {
    const links = linksWith('lose kmc:mit 1', 'lose kmc:sols 1', 'lose kmc:mit 0');
    expect(affectedLinks(links)).toEqual(['1>4']);
  });

  it('expire, each at its own time', () => {
    const links = linksWith('partition kmc/mit 2s', 'lose tapmi:sols 1 5s', 'lose sols:tapmi 1');
    expect([0, 1_999_999, 2_000_000, 5_000_000].map((now) => affectedLinks(links, now).join(' '))).toEqual([
      '1>2 2>1 3>4 4>3',
      '1>2 2>1 3>4 4>3',
      '3>4 4>3',
      '4>3',
    ]);
  });

  it('duplicate before they delay, so each copy has its own delay', () => {
    const links = linksWith('delay all uniform:1ms:9ms', 'duplicate all 1');
    const [first, second, ...others] = links.decideOutcome(
      { from: nodeId(1), to: nodeId(2), kind: 'bully.ok' },
      0 as TrueTime,
    );
    expect([first === second, others]).toEqual([false, []]);
  });

  it('are the same for a two-way link as for both directions separately', () => {
    const both = rulesOfFault(faultOf('lose kmc/mit 0.5'));
    const each = ['lose kmc:mit 0.5', 'lose mit:kmc 0.5'].flatMap((line) => rulesOfFault(faultOf(line)));
    expect(both).toEqual(each);
  });
});
