/** The ShiViz export: its line expression, ShiViz's rules for vector clocks, and the order of events. */
import { describe, expect, it } from 'vitest';
import * as vector from '../../../../shared/algorithms/logical-clocks/vector.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { formatShivizLog } from '../../../../shared/histories/exports/shiviz.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { namesOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

/** ShiViz's default expression, used if the first line of a file is empty. */
const defaultExpression = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

interface Line {
  readonly event: string;
  readonly host: string;
  readonly clock: Readonly<Record<string, number>>;
}

/**
 * Loads a file as ShiViz does: the first line is the expression, the second line separates runs, and the rest is the
 * log.
 */
function load(lines: readonly string[], expression = lines[0] ?? ''): readonly Line[] {
  const log = lines.slice(2).join('\n');
  return [...log.matchAll(new RegExp(expression, 'gm'))].map(
    ({ groups: { event = '', host = '', clock = '' } = {} }) => ({
      event,
      host,
      clock: JSON.parse(clock),
    }),
  );
}

/** Lists the reasons for which ShiViz would reject a log. */
function findErrors(lines: readonly Line[]): readonly string[] {
  const hosts = new Map<string, Line[]>();
  for (const line of lines) hosts.set(line.host, [...(hosts.get(line.host) ?? []), line]);
  const own = ({ host, clock }: Line): number => clock[host] ?? 0;
  const found: string[] = [];
  for (const [host, hostLines] of hosts) {
    hostLines.sort((a, b) => own(a) - own(b));
    for (const [i, line] of hostLines.entries()) {
      const at = `${host} ${own(line)}`;
      if (own(line) !== i + 1) found.push(`${at}: should be ${i + 1}`);
      // A vector must be the merge of the host's previous vector and the vectors of the lines that it refers to.
      const known: Record<string, number> = { ...hostLines[i - 1]?.clock, [host]: i + 1 };
      for (const [other, n] of Object.entries(line.clock)) {
        const named = hosts.get(other)?.find((l) => own(l) === n);
        if (named === undefined) found.push(`${at}: there is no ${other} ${n}`);
        else if (other !== host && (named.clock[host] ?? 0) >= i + 1)
          found.push(`${at}: ${other} ${n} knows it already`);
        else if (other !== host)
          for (const [third, m] of Object.entries(named.clock)) known[third] = Math.max(known[third] ?? 0, m);
      }
      for (const other of new Set([...Object.keys(known), ...Object.keys(line.clock)]))
        if (known[other] !== line.clock[other]) found.push(`${at}: ${other} should be ${known[other]}`);
    }
  }
  return found;
}

const exported = (name: string) => {
  const scenario = scenarios.find((s) => s.name === name) ?? expect.fail();
  const { history } = runScenario(scenario);
  return { history, names: namesOf(scenario), log: formatShivizLog(history, namesOf(scenario)) };
};
const withoutSegments = (history: readonly HistoryEvent[]) => history.filter(({ kind }) => kind !== 'clock.line');

describe.each(['berkeley-four', 'cristian-devices', 'member-returns', 'bully-10-crashed', 'split-safe'])(
  'the log of %s',
  (name) => {
    const { history, log } = exported(name);
    const lines = load(log);

    it('has a line for each event, with its own expression and with the default one', () => {
      expect(lines).toHaveLength(withoutSegments(history).length);
      expect(load(log, defaultExpression).map(({ host, clock }) => ({ host, clock }))).toEqual(
        lines.map(({ host, clock }) => ({ host, clock })),
      );
    });

    it('has vectors that ShiViz accepts', () => expect(findErrors(lines)).toEqual([]));
  },
);

describe('the order of events', () => {
  it('matches the vector clocks of the history, if the history records every message', () => {
    const { history, log } = exported('berkeley-four');
    const events = withoutSegments(history).filter(({ kind }) => kind !== 'node.started');
    const lines = load(log).filter(({ event }) => !event.startsWith('* node.started'));
    expect(lines).toHaveLength(events.length);
    const ids = [...new Set(lines.map(({ host }) => host))];
    const vectors = lines.map(
      ({ clock }) => Object.fromEntries(ids.map((host, i) => [i + 1, clock[host] ?? 0])) as vector.VectorTime,
    );
    const pairs = events.flatMap((a, i) =>
      events.map((b, j) => [a, b, vector.happenedBefore(vectors[i] ?? {}, vectors[j] ?? {})] as const),
    );
    expect(pairs.filter(([, , before]) => before).length).toBeGreaterThan(1_000);
    expect(pairs.filter(([a, b, before]) => before !== vector.happenedBefore(a.vector, b.vector))).toEqual([]);
  });

  it('treats a restarted node as a second host', () => {
    const { history, log } = exported('member-returns');
    const lines = load(log);
    expect(history.filter(({ kind }) => kind === 'node.started').length).toBe(
      new Set(lines.map(({ host }) => host)).size,
    );
    const restarted = lines.filter(({ host }) => host === 'mit#2');
    expect(restarted[0]).toMatchObject({ event: '* node.started name=mit role=member', clock: { 'mit#2': 1 } });
    expect(restarted.some(({ clock }) => clock.mit !== undefined)).toBe(true);
  });

  const header = (node: number, lamport: number, trueUs: number, incarnation = 1) =>
    ({
      seq: 1,
      node: nodeId(node),
      incarnation,
      trueUs,
      clockUs: trueUs,
      lamport,
      vector: {},
      hybrid: { l: trueUs, c: 0 },
    }) as unknown as HistoryEvent;
  const message = { kind: 'bully.election', number: 1 };
  const sent = (lamport: number, at: number, of = 1) =>
    ({ ...header(1, lamport, at, of), kind: 'message.sent', to: 2, message }) as HistoryEvent;
  const received = (sentLamport: number, lamport: number, at: number) =>
    ({
      ...header(2, lamport, at),
      kind: 'message.received',
      from: 1,
      message,
      delayUs: 1,
      sentLamport,
    }) as HistoryEvent;
  const names = new Map([[nodeId(1), 'kmc']]);

  it('is correct if the clock of the receiving machine is behind', () => {
    expect(load(formatShivizLog([received(7, 8, 5), sent(7, 9)], names))).toEqual([
      { event: '<- kmc bully.election after 0.001 ms', host: 'node-2', clock: { kmc: 1, 'node-2': 1 } },
      { event: '-> node 2 bully.election number=1', host: 'kmc', clock: { kmc: 1 } },
    ]);
  });

  it('matches a receipt to the send of the right incarnation', () => {
    const lines = load(formatShivizLog([sent(7, 1), received(7, 8, 2), sent(7, 3, 2), received(7, 9, 4)], names));
    expect(lines.map(({ clock }) => clock)).toEqual([
      { kmc: 1 },
      { kmc: 1, 'node-2': 1 },
      { 'kmc#2': 1 },
      { kmc: 1, 'kmc#2': 1, 'node-2': 2 },
    ]);
  });

  it('has no dependency for a message whose send is not in the history', () => {
    expect(load(formatShivizLog([received(7, 8, 2)], names)).map(({ clock }) => clock)).toEqual([{ 'node-2': 1 }]);
  });

  it('is empty for an empty history', () => expect(load(formatShivizLog([], names))).toEqual([]));
});

describe('the model of the ShiViz rules', () => {
  const a = (n: number, clock = {}) => ({ event: 'e', host: 'a', clock: { a: n, ...clock } });
  it.each<[string, readonly Line[]]>([
    ['a host that begins at two', [a(2)]],
    ['a gap', [a(1), a(3)]],
    ['two lines of one time', [a(1), a(1)]],
    ['a host without events', [a(1, { b: 1 })]],
    ['a time that a host never reaches', [a(1, { b: 2 }), { event: 'e', host: 'b', clock: { b: 1 } }]],
    ['a vector that loses an entry', [a(1, { b: 1 }), a(2), { event: 'e', host: 'b', clock: { b: 1 } }]],
    ['a causal cycle', [a(1, { b: 1 }), { event: 'e', host: 'b', clock: { b: 1, a: 1 } }]],
  ])('finds %s', (_, lines) => expect(findErrors(lines)).not.toEqual([]));
});
