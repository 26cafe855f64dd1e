/**
 * Checks each line of a run's summary against the history, and against the pauses that the simulator carried out. It
 * reads the printed text, and fails on a sentence that it does not know.
 */
import { expect } from 'vitest';

const shortName = (event) => event.message?.kind?.split('.')[1]?.toUpperCase();
const isReceipt = ({ kind }) => kind === 'message.received' || kind === 'mutex.recovered';
const of = (kind) => (event) => event.kind === kind;

/** The sentence after the subjects, and what each subject must have recorded. A group named `objects` lists nodes. */
const sentences = [
  [/^crash(?:es)?$/, (e) => e.kind === 'node.stopped' && e.how === 'crashed'],
  [/^stops?$/, (e) => e.kind === 'node.stopped' && e.how === 'left'],
  [/^starts? again$/, (e) => e.kind === 'node.started' && e.incarnation > 1],
  [/^switch(?:es)? to /, of('node.switched')],
  [/^suspects? (?<objects>.*)$/, (e, id) => e.kind === 'heartbeat.suspected' && e.peer === id],
  [/^starts? an election$/, of('election.started')],
  [
    /^becomes? the leader \(term (?<term>\d+)\)$/,
    (e, _, { term }) => e.kind === 'election.elected' && e.leader === e.node && e.term.number === Number(term),
  ],
  [/^follows? (?<objects>\w+)(?:, which is down)?$/, (e, id) => e.kind === 'election.elected' && e.leader === id],
  [/^steps? down$/, of('election.stepped-down')],
  [/^requests? the lock$/, of('mutex.requested')],
  [/^enters? the critical section$/, of('mutex.entered')],
  [/^leaves?$/, of('mutex.exited')],
  [/^creates? a new token$/, of('mutex.regenerated')],
  [/^continues? without the permission of (?<objects>.*)$/, (e, id) => e.kind === 'mutex.skipped' && e.past === id],
  [/^takes? the lock back from (?<objects>\w+): /, (e, id) => e.kind === 'mutex.reclaimed' && e.from === id],
];
/** Lines with these events must be in the order of the history. */
const orderedKinds = ['node.started', 'node.stopped', 'mutex.requested', 'mutex.entered', 'mutex.exited'];
const linkLine = /cut off from|^traffic |^the next |% of traffic|^the network is repaired$|^heal ends only /;

/** `pauses` has `{ node, atUs, isPaused }` for each change, also for the end of a paused process. */
export function checkSummary(lines, { scenario, history }, pauses) {
  const idOf = (name) => scenario.nodes.find((node) => node.name === name)?.id;
  /** `a, b, c, d and 3 others` gives four ids, and the count 7. */
  function readNodes(text) {
    const words = text.split(/, | and /);
    const others = Number(/^(\d+) (?:others|nodes)$/.exec(words.at(-1))?.[1] ?? 0);
    const ids = words.slice(0, others > 0 ? -1 : undefined).map(idOf);
    expect(ids).not.toContain(undefined);
    return { ids, count: ids.length + others };
  }
  const isUp = (id, untilUs) =>
    history.findLast((e) => e.node === id && e.trueUs < untilUs && /^node\.st/.test(e.kind))?.kind === 'node.started';

  function checkWait({ ids }, messages, senders, events, untilUs) {
    const past = history.filter(({ trueUs }) => trueUs < untilUs);
    for (const id of ids)
      for (const sender of senders.ids) {
        const isBlocked = (e) => e.kind === 'mutex.blocked' && e.node === id && e.on.includes(sender);
        const blocked = events.find(isBlocked);
        if (blocked === undefined) {
          // The sender is down, and has not given back what it got or asked for.
          expect(messages).toBe('RELEASE');
          expect(isUp(sender, untilUs) && !events.some((e) => e.kind === 'node.stopped')).toBe(false);
          const isGiven = (e) => (e.to === sender && shortName(e) === 'GRANT') || (isReceipt(e) && e.from === sender);
          expect(past.some((e) => e.node === id && isGiven(e))).toBe(true);
          continue;
        }
        const later = history.slice(history.indexOf(blocked)).filter(({ node }) => node === id);
        const next = later.find((e) => e.kind === 'mutex.skipped' || (e.kind === 'mutex.blocked' && !isBlocked(e)));
        expect(next?.past, 'the lock skips the awaited node').not.toBe(sender);
      }
  }

  function checkPause(id, text, atUs, isNow) {
    const own = pauses.filter(({ node }) => node === id);
    const [, amount, unit] = / for ([\d.]+) (m?s)$/.exec(text) ?? [];
    if (text === 'resumes') return expect(own.some((one) => isNow(one.atUs) && !one.isPaused && one.isUp)).toBe(true);
    const start = own.findLast((one) => isNow(one.atUs, true));
    expect(start?.isPaused).toBe(true);
    if (amount === undefined) return;
    const statedUs = Number(amount) * (unit === 's' ? 1e6 : 1e3);
    const end = own[own.indexOf(start) + 1];
    // The duration has three digits.
    if (end === undefined) expect(atUs + 1.01 * statedUs).toBeGreaterThan(scenario.span);
    else expect(Math.abs(end.atUs - atUs - statedUs)).toBeLessThan(0.01 * statedUs);
  }

  let lastUs = 0;
  let lastPosition = -1;
  function checkLine(line) {
    const [, time, text, within = 0] = /^ *([\d.]+) s {2}(.*?)(?: \(within (\d+) ms\))?$/.exec(line);
    const atUs = Math.round(Number(time) * 1e6);
    const untilUs = atUs + 1_000 * Number(within) + 501;
    const isNow = (us, orEarlier = false) => (orEarlier || us >= atUs - 500) && us < untilUs;
    const events = history.filter(({ trueUs }) => isNow(trueUs));
    expect(atUs).toBeGreaterThanOrEqual(lastUs);
    lastUs = atUs;
    if (linkLine.test(text)) return expect(scenario.timeline.some((one) => isNow(one.at) && !one.node)).toBe(true);
    const [, lostWith] = /^the token is lost with (\w+)$/.exec(text) ?? [];
    if (lostWith !== undefined) {
      expect(isUp(idOf(lostWith), untilUs) && !events.some((e) => e.kind === 'node.stopped')).toBe(false);
      const isToken = (e) => e.kind === 'mutex.regenerated' || (e.kind === 'message.sent' && shortName(e) === 'TOKEN');
      const isGiven = (e) => isToken(e) && e.trueUs < untilUs && (e.to ?? e.node) === idOf(lostWith);
      return expect(history.some(isGiven)).toBe(true);
    }
    const [, names, rest] = /^(\w+(?:(?:, | and )(?:\d+ others|\w+))*) (.*)$/.exec(text);
    const subjects = readNodes(names);
    if (/^(?:is paused|stalls|resumes)/.test(rest)) return checkPause(subjects.ids[0], rest, atUs, isNow);
    if (/^runs \d+ times slower/.test(rest)) return expect(isUp(subjects.ids[0], untilUs)).toBe(true);
    const [, messages, senders] = /^must wait for (.*) from (.*)$/.exec(rest) ?? [];
    if (messages !== undefined) return checkWait(subjects, messages, readNodes(senders), events, untilUs);

    const [pattern, isRecorded] = sentences.find(([one]) => one.test(rest)) ?? [];
    expect(pattern, 'a known sentence').toBeDefined();
    const { groups = {} } = pattern.exec(rest);
    for (const object of groups.objects === undefined ? [undefined] : readNodes(groups.objects).ids) {
      const found = events.filter((event) => isRecorded(event, object, groups));
      const nodes = new Set(found.map(({ node }) => node));
      expect([...nodes]).toEqual(expect.arrayContaining(subjects.ids));
      expect(nodes.size).toBeGreaterThanOrEqual(subjects.count);
      if (!orderedKinds.includes(found[0].kind)) continue;
      const positions = found.filter(({ node }) => subjects.ids.includes(node)).map((event) => history.indexOf(event));
      lastPosition = positions.find((position) => position > lastPosition);
      expect(lastPosition, 'in the order of the history').toBeDefined();
    }
  }

  for (const line of lines.filter((one) => !/^ +(?:nodes enter the critical|\.\.\. {2}and \d+ more)/.test(one)))
    try {
      checkLine(line);
    } catch (error) {
      error.message = `${line.trim()}: ${error.message}\n${lines.join('\n')}`;
      throw error;
    }
}
