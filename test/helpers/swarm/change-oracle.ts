/** Checks the changes of a `journalRun`, and their sentences, against its history and its timeline. */
import { expect } from 'vitest';
import { titleOf } from '../../../shared/monitor/sentences/algorithms.ts';
import { formatSigned, formatTimeSpan } from '../../../shared/monitor/sentences/format.ts';
import { clockLimitsOf } from '../../../shared/runtime/clock-limits.ts';
import { plain } from '../sim/stories.ts';
import { microsecondsOf, trueStateAt } from './journal-run.ts';

export const idsIn = ({ cast }, names) =>
  names.split(/, | and /).map((name) => cast.nodes.find((node) => node.name === name)?.id ?? Number.NaN);
export const areSame = (a, b) => `${[...new Set(a)].toSorted()}` === `${[...new Set(b)].toSorted()}`;
export const spanOf = (us) => plain(formatTimeSpan(us));

/** Each rule is a pattern and a function that says whether its groups are true. A sentence without a rule fails. */
export function expectTrue(sentence, rules, context) {
  const rule = rules.find(([pattern]) => pattern.test(sentence));
  expect(rule, `no rule knows "${sentence}" in ${context}`).toBeDefined();
  const [pattern, isTrue] = rule;
  expect(Boolean(isTrue(...pattern.exec(sentence).slice(1))), `"${sentence}" in ${context}`).toBe(true);
}

/** The links that are cut at `atUs`, by the timeline. Each is `from to`. */
export function trueCutsAt(run, atUs) {
  const lines = run.edits.map((line) => line.split(' ')).filter(([time]) => microsecondsOf(time) <= atUs);
  const active = lines.slice(lines.findLastIndex(([, verb]) => verb === 'heal') + 1);
  return active
    .filter(([, verb]) => verb === 'partition')
    .flatMap(([, , text]) => {
      const sides = text.split(/[/:]/).map((side) => idsIn(run, side.replaceAll(',', ', ')));
      const senders = text.includes(':') ? sides.slice(0, 1) : sides;
      return senders.flatMap((side) => linksOf(side, sides.filter((other) => other !== side).flat()));
    });
}
const linksOf = (senders, receivers) => senders.flatMap((from) => receivers.map((to) => `${from} ${to}`));

/** The sentences about the links that are cut at `atUs`. */
export function cutRules(run, atUs) {
  const areCut = (from, to) =>
    linksOf(idsIn(run, from), idsIn(run, to)).every((link) => trueCutsAt(run, atUs).includes(link));
  const areApart = (sides) => sides.every((a) => sides.every((b) => a === b || areCut(a, b) || isAway(a)));
  // A side that is down cuts no links.
  const isAway = (side) => idsIn(run, side).every((id) => trueStateAt(run, id, atUs) === 'down');
  return [
    [/^The network was partitioned: (.+) (?:was|were) cut off from ([^;]+)$/, (...sides) => areApart(sides)],
    [
      /^The network was partitioned into (\d) sides: (.+)$/,
      (n, all) => all.split('; ').length === +n && areApart(all.split('; ')),
    ],
    [
      /^The links from (.+) were cut$/,
      (all) => all.split(', and from ').every((part) => areCut(...part.split(' to '))),
    ],
  ];
}

const parts = {
  'the election algorithm': 'election',
  'the election mode': 'mode',
  'the clock algorithm': 'clock',
  'the clock discipline': 'discipline',
  'the lock': 'mutex',
};

/** The sentences of a change. */
export function changeRules(run, change) {
  const { fromUs, events } = change;
  const untilUs = Math.max(fromUs, ...events.map(({ trueUs }) => trueUs));
  const find = (node, kind, isIt = () => true) =>
    run.history.find((e) => e.node === node && e.kind === kind && fromUs <= e.trueUs && e.trueUs <= untilUs && isIt(e));
  const all = (isTrue) => (names) => areSame(idsIn(run, names), change.nodes) && change.nodes.every(isTrue);
  // The console notices a pause, and its end, with its next snapshot.
  const enters = (state) => (node) =>
    run.states.some(
      (one) =>
        one.node === node && one.state === state && fromUs - 110_000 <= one.atUs && one.atUs <= untilUs + 110_000,
    );
  const hasJumped = (name, by) => find(idsIn(run, name)[0], 'clock.fault', (e) => plain(formatSigned(e.by)) === by);
  const switched = run.history.find(({ kind, trueUs }) => kind === 'node.switched' && trueUs === fromUs);
  const before =
    switched &&
    (run.history.findLast((e) => e.kind === 'node.switched' && e.node === switched.node && e.trueUs < fromUs) ??
      run.setup);
  function switches() {
    const titled = (name, part) =>
      `${name} from ${titleOf(before[part] ?? 'off')} to ${titleOf(switched[part] ?? 'off')}`;
    const periodOf = (setup) => plain(formatTimeSpan(clockLimitsOf(run.clockSettings, setup).periodUs));
    const isOn = (test) => test(before) !== test(switched) && (test(switched) ? 'on' : 'off');
    const [rate, sync] = [isOn((one) => one.discipline !== 'offset'), isOn((one) => one.sync !== 'off')];
    const hasPeriod = switched.period !== undefined && periodOf(before) !== periodOf(switched);
    return [
      ...Object.entries(parts)
        .filter(([, part]) => before[part] !== switched[part])
        .map(([name, part]) => (part === 'discipline' && rate ? `rate correction ${rate}` : titled(name, part))),
      ...(hasPeriod ? [`the period from ${periodOf(before)} to ${periodOf(switched)}`] : []),
      ...(sync ? [`the synchronisation ${sync}`] : []),
    ];
  }
  function hasEnded(text) {
    const isFault = (e) => (e.verb === 'partition' ? 'the partition' : `the fault “${e.verb} ${e.how}”`) === text;
    const heals = run.history.filter(({ verb }) => verb === 'heal').map(({ trueUs }) => trueUs);
    return run.history.some(
      (e) =>
        e.kind === 'link.shaped' &&
        isFault(e) &&
        fromUs === Math.min(e.trueUs + (e.lasts ?? Infinity), ...heals.filter((us) => us > e.trueUs)),
    );
  }
  function hasRejoined(node, leader) {
    const startUs = find(node, 'node.started').trueUs;
    const accepted = run.history.find((e) => e.node === node && e.kind === 'election.elected' && e.trueUs >= startUs);
    const isHeld = run.history.some(
      (e) => e.kind === 'election.started' && startUs <= e.trueUs && e.trueUs <= accepted.trueUs,
    );
    return accepted.leader === leader && !isHeld;
  }
  function haveLinks(part, fault, lasts) {
    const [senders, receivers] = part.split(' to ');
    const to = receivers === 'all nodes' ? [] : idsIn(run, receivers);
    const isIt = (e) => e.kind === 'link.shaped' && `${e.verb} ${e.how}` === fault && areSame(e.to, to);
    return (
      find(change.nodes[0], 'link.shaped', (e) => spanOf(e.lasts) === lasts) &&
      idsIn(run, senders).every((id) => find(id, 'link.shaped', isIt))
    );
  }
  return [
    ...cutRules(run, fromUs),
    [
      /^The cluster started$/,
      () => change.nodes.every((node) => find(node, 'node.started', (e) => e.incarnation === 1)),
    ],
    [/^(.+) crashed$/, all((node) => find(node, 'node.stopped', ({ how }) => how === 'crashed'))],
    [/^(.+) stopped$/, all((node) => find(node, 'node.stopped', ({ how }) => how === 'left'))],
    [/^(.+) restarted$/, all((node) => find(node, 'node.started', ({ incarnation }) => incarnation > 1))],
    [/^(.+) (?:was paused|were paused|became unreachable)$/, all(enters('paused'))],
    [/^(.+) resumed$/, all(enters('running'))],
    [
      /^(.+) found a (higher )?leader, (\w+), and so started no election$/,
      (names, higher, name) =>
        idsIn(run, names).every((id) => hasRejoined(id, idsIn(run, name)[0]) && (!higher || id < idsIn(run, name)[0])),
    ],
    [
      /^The links from (.+) got the fault “(.+)” for (.+)$/,
      (links, ...fault) => links.split(', and from ').every((part) => haveLinks(part, ...fault)),
    ],
    [/^The ((?:partition|fault “).*) ended$/, (faults) => `the ${faults}`.split(/, | and /).every(hasEnded)],
    [/^(\w+)’s clock jumped by (.+)$/, hasJumped],
    [
      /^(\d+) clocks jumped: (.+)$/,
      (n, jumps) => jumps.split(/, | and /).filter((jump) => hasJumped(...jump.split(' by '))).length === +n,
    ],
    [
      /^The cluster switched (.+) \(change (\d+)\)$/,
      (text, n) => text === switches().join(', and ') && +n === switched.number,
    ],
    [
      /^(\w+) restarted the lock \(change (\d+)\)$/,
      (name, n) => switches().length === 0 && idsIn(run, name)[0] === switched.node && +n === switched.generation,
    ],
    [/^The cluster kept its algorithms \(change (\d+)\)$/, (n) => switches().length === 0 && +n === switched.number],
  ];
}
