/**
 * Checks each line of a run's summary against the history, and against the pauses that the simulator carried out. It
 * reads the printed text, and fails on a sentence that it does not know. It also fails if a command or a change of
 * leader is missing.
 */
import { expect } from 'vitest';
import { isElectionKind } from '../../../shared/algorithms/elections/index.ts';
import { parseTimelineLine } from '../../../shared/scenarios/timeline.ts';

const of = (kind) => (event) => event.kind === kind;
const isWin = (e) => e.kind === 'election.elected' && e.leader === e.node;
const isLeaderChange = (e) => isWin(e) || e.kind === 'election.stepped-down';
const isStop = (e, how) => e.kind === 'node.stopped' && e.how === (how === 'stopped' ? 'left' : 'crashed');

/** `1.5 s` in microseconds. */
const readSpan = (text) =>
  [...text.matchAll(/([\d.]+)\s(min|ms|s)/g)].reduce(
    (us, [, n, unit]) => us + n * { min: 6e7, s: 1e6, ms: 1e3 }[unit],
    0,
  );
/** A duration has two or three digits. */
const isAbout = (text, us) => Math.abs(readSpan(text) - us) <= Math.max(0.05 * us, 50);

/** `pauses` has `{ node, atUs, isPaused }` for each change, also for the end of a paused process. */
export function checkSummary(lines, { scenario, history }, pauses) {
  const idOf = (name) => scenario.nodes.find((node) => node.name === name)?.id;
  const idsOf = (names) => names.split(/, | and /).map(idOf);
  const lastOf = (id, untilUs, pattern) =>
    history.findLast((e) => e.node === id && e.trueUs < untilUs && pattern.test(e.kind));
  const isUp = (id, untilUs) => lastOf(id, untilUs, /^node\.st/)?.kind === 'node.started';
  const phaseOf = (id, untilUs) =>
    lastOf(id, untilUs, /^mutex\.(?:requested|entered|exited)|^node\.(?:started|opened)/)?.kind;
  const leads = (id, untilUs) => {
    if (scenario.election === undefined) return id === scenario.nodes.findLast(({ role }) => role === 'member').id;
    return lastOf(id, untilUs, /^election\.(?:elected|stepped-down)|^node\.st/)?.leader === id;
  };

  /** Each clause that a line at `atUs` can have, with a test that takes the groups of its pattern. */
  function listClauses(atUs) {
    const untilUs = atUs + 501;
    const isNow = (us) => atUs - 500 <= us && us < untilUs;
    const later = history.filter(({ trueUs }) => trueUs >= atUs - 500);
    const find = (name, test) => later.find((e) => isNow(e.trueUs) && e.node === idOf(name) && test(e));
    const did =
      (test) =>
      (name, ...groups) =>
        find(name, (e) => test(e, ...groups)) !== undefined;
    const hasPause = (isPaused) => (name) =>
      pauses.some((one) => one.node === idOf(name) && isNow(one.atUs) && one.isPaused === isPaused && one.isUp);
    const wasDown = (name) =>
      did(of('node.stopped'))(name) || [atUs - 500, untilUs].some((us) => !isUp(idOf(name), us));
    const isAfter = (span, us) => isAbout(span, us - atUs) || Math.abs(readSpan(span) - us + atUs) < 1_000;
    const hasEntered = (name, span) =>
      later.some((e) => e.kind === 'mutex.entered' && e.node === idOf(name) && isAfter(span, e.trueUs));
    const partition = scenario.timeline.findLast(({ verb, at }) => verb === 'partition' && at < untilUs);
    const countOf = (kind) => later.filter((e) => e.kind === kind && isElectionKind(e.message.kind)).length;
    const hasLed = (id) => leads(id, untilUs) || later.some((e) => e.node === id && isWin(e));
    const endsFault = ({ at, lasts, verb }) => (verb === 'heal' ? isNow(at) : lasts !== undefined && isNow(at + lasts));

    function hasCrashed(name, role, how, activity) {
      const stop = find(name, (e) => isStop(e, how));
      if (stop === undefined || (role !== undefined && !leads(stop.node, stop.trueUs))) return false;
      const phase =
        phaseOf(stop.node, stop.trueUs + 1) === 'node.started'
          ? phaseOf(stop.node, stop.trueUs)
          : phaseOf(stop.node, stop.trueUs + 1);
      const phases = { 'holding the lock': 'mutex.entered', 'waiting for the lock': 'mutex.requested' };
      return activity in phases ? phase === phases[activity] : !Object.values(phases).includes(phase);
    }

    return [
      [/^(\w+) became the leader \(term (\d+)\)$/, did((e, term) => isWin(e) && e.term.number === Number(term))],
      [/^(\w+) stepped down$/, did(of('election.stepped-down'))],
      [
        /^(\w+) followed (\w+), which was down$/,
        did((e, leader) => e.leader === idOf(leader) && !isUp(e.leader, e.trueUs + 1)),
      ],
      [/^(\w+) entered the critical section$/, did(of('mutex.entered'))],
      [
        /^(\w+) left the critical section after (.*)$/,
        did((e, held) => e.kind === 'mutex.exited' && isAbout(held, e.held)),
      ],
      [/^(\w+) created a new token$/, did(of('mutex.regenerated'))],
      [
        /^(\w+) continued without the permission of (\w+)$/,
        did((e, peer) => e.kind === 'mutex.skipped' && e.past === idOf(peer)),
      ],
      [
        /^(\w+) took the lock back from (\w+): /,
        did((e, peer) => e.kind === 'mutex.reclaimed' && e.from === idOf(peer)),
      ],
      [/^(\w+) restarted$/, did((e) => e.kind === 'node.started' && e.incarnation > 1)],
      [
        /^(\w+) found a (?:higher )?leader, (\w+), and so started no election$/,
        (name, leader) => {
          const next = later.find((e) => e.node === idOf(name) && /^election\.(?:started|elected)/.test(e.kind));
          return next?.leader === idOf(leader);
        },
      ],
      [/^(\w+) was paused$/, hasPause(true)],
      [/^(\w+) resumed$/, hasPause(false)],
      [/^(\w+)(?:, the (\w+),)? (crashed|stopped) while (.*)$/, hasCrashed],
      [
        /^(\w+)(?:, the (\w+),)? (crashed|stopped)$/,
        (name, role, how) => did((e) => isStop(e, how) && (!role || leads(e.node, e.trueUs)))(name),
      ],
      [
        /^(.*) had to wait for (\w+)$/,
        (names, peer) => wasDown(peer) && idsOf(names).every((id) => id !== undefined && id !== idOf(peer)),
      ],
      [/^(\w+) was still down$/, wasDown],
      [/^(\w+) entered (.*) later$/, hasEntered],
      [/^the lock recovered after (.*), when (\w+) entered$/, (span, name) => hasEntered(name, span)],
      [
        /^the lock had not recovered by the next change, (.*) later$/,
        (span) =>
          scenario.timeline.some(({ at }) => isAfter(span, at)) ||
          later.some((e) => /^node\.(?:stopped|switched)$/.test(e.kind) && isAfter(span, e.trueUs)),
      ],
      [
        /^(.*) held the lock at the same time(, during a partition)?$/,
        (names, isCut) =>
          (!isCut || partition !== undefined) &&
          idsOf(names).every((id) => [untilUs, atUs - 500].some((us) => phaseOf(id, us) === 'mutex.entered')),
      ],
      [/^(\d+) more overlaps? followed$/, (count) => later.filter(of('mutex.entered')).length > Number(count)],
      [
        /^Election: (.*) (?:each )?won(?: in (.*))?$/,
        (names) =>
          /^no/i.test(names)
            ? true
            : idsOf(names).every((id) => later.some((e) => e.node === id && e.leader === id) || hasLed(id)),
      ],
      [/^(\d+) messages? delivered$/, (count) => Number(count) <= countOf('message.received')],
      [
        /^(\d+) messages? sent, (\d+) delivered$/,
        (sent, delivered) =>
          Number(sent) <= countOf('message.sent') && Number(delivered) <= countOf('message.received'),
      ],
      [
        /^(?:at least two of )?(.*) (?:still led(?: on another side of the partition)?|led at the same time(?: for .+)?)$/,
        (names) => idsOf(names).every(hasLed),
      ],
      [
        /^(.*) had won before that$/,
        (names) => idsOf(names).every((id) => later.some((e) => isWin(e) && e.node === id)),
      ],
      [/^the network was partitioned$/, () => scenario.timeline.some(({ verb }) => verb === 'partition')],
      [
        /^The network was partitioned: (.*) (?:was|were) cut off from (.*)$/,
        (...sides) => isNow(partition.at) && sides.every((side) => idsOf(side).every((id) => id !== undefined)),
      ],
      [/^The links from .* were cut$|^The network was partitioned into /, () => isNow(partition.at)],
      [
        /^Another partition remained/,
        () => {
          const partitions = scenario.timeline.filter(({ verb, at }) => verb === 'partition' && at < atUs);
          const hasHealed = (one) =>
            scenario.timeline.some(({ verb, at }) => verb === 'heal' && one.at < at && at < atUs);
          const remains = (one) => one.at + (one.lasts ?? Infinity) >= untilUs && !hasHealed(one);
          return partitions.some(endsFault) && partitions.some(remains);
        },
      ],
      [
        /^the partition ended after (.*)$/,
        (span) =>
          scenario.timeline.some(
            ({ at, verb, lasts = 0 }) => /heal|partition/.test(verb) && isAbout(span, at + lasts - atUs),
          ),
      ],
      [/^The (?:partition|fault) .*ended$/, () => scenario.timeline.some((one) => !one.node && endsFault(one))],
      [
        /^The cluster (?:switched|restarted the lock)/,
        () => later.some((e) => e.kind === 'node.switched' && isNow(e.trueUs)),
      ],
      [
        /^An election is running$/,
        () => later.some((e) => /^election\./.test(e.message?.kind ?? e.kind) || isElectionKind(e.message?.kind)),
      ],
    ];
  }

  let lastUs = 0;
  const commands = [];
  function checkLine(line) {
    const [, count] = /^ *In all, nodes entered the critical section (.*)$/.exec(line) ?? [];
    const entries = history.filter(of('mutex.entered')).length;
    if (count !== undefined) return expect({ once: 1, twice: 2 }[count] ?? Number.parseInt(count, 10)).toBe(entries);
    const [, time, text] = /^ *([\d.]+) s {2}(.*)$/.exec(line);
    const atUs = Math.round(Number(time) * 1e6);
    expect(atUs).toBeGreaterThanOrEqual(lastUs);
    lastUs = atUs;
    const [, command] = /^> (.*?)(?: \(as configured, .*\))?$/.exec(text) ?? [];
    if (command !== undefined) return commands.push(...parseTimelineLine(`${time}s ${command}`, scenario).entries);
    const clauses = listClauses(atUs);
    // The semicolons between the sides of a partition end no clause.
    const sides = Number(/ (\d+) sides: /.exec(text)?.[1] ?? 1);
    const parts = text.split(/; |\. /);
    for (const clause of [parts.slice(0, sides).join('; '), ...parts.slice(sides)]) {
      const [pattern, isTrue] = clauses.find(([one]) => one.test(clause)) ?? [];
      expect(pattern, `a known sentence: ${clause}`).toBeDefined();
      expect(isTrue(...pattern.exec(clause).slice(1)), clause).toBe(true);
    }
  }

  for (const line of lines)
    try {
      checkLine(line);
    } catch (error) {
      error.message = `${line.trim()}: ${error.message}\n${lines.join('\n')}`;
      throw error;
    }
  expect(commands, 'the commands').toEqual(scenario.timeline.toSorted((a, b) => a.at - b.at));
  const changes = scenario.election === undefined ? [] : history.filter(isLeaderChange);
  expect(
    lines.flatMap((line) => idOf(/ (\w+) (?:became the leader|stepped down)/.exec(line)?.[1]) ?? []),
    'the changes of leader',
  ).toEqual(changes.map(({ node }) => node));
}
