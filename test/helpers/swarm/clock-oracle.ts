/**
 * Checks what the steps say of clocks against the history of a run (`journal-run.ts`). Each sentence must match one
 * pattern, whose check reads only the history. A sentence without a pattern fails.
 */
import { expect } from 'vitest';
import { explainCorrection } from '../../../shared/monitor/steps/clocks/explain.ts';
import { convergenceTeller } from '../../../shared/monitor/steps/clocks/teller.ts';
import { errorAt, pendingAt } from '../../../shared/runtime/oracle.ts';
import { expectTrueArithmetic, plain } from '../sim/stories.ts';
import { arrowsIn, expectRecordedArrows, limitsAt, trueStateAt } from './journal-run.ts';

const units = { ms: 1e3, s: 1e6, min: 60e6, h: 3_600e6 };
const amount = '[+−]?[\\d.]+ (?:ms|s)(?: \\([^)]*\\))?';
const span = '(?:[\\d.]+ (?:ms|s|min|h) ?)+?';
const names = '\\d+ members|\\w+(?:(?:, | and )\\w+)*';

function microsecondsOf(text) {
  const parts = [...text.replace(/ \(.*/, '').matchAll(/([\d.]+) (ms|s|min|h)/g)];
  return (text.startsWith('−') ? -1 : 1) * parts.reduce((sum, [, count, unit]) => sum + count * units[unit], 0);
}
const isNear = (text, us, toleranceUs) => Math.abs(microsecondsOf(text) - us) <= toleranceUs + 1e-6;
const spreadOf = (errorsUs) => (errorsUs.length === 0 ? 0 : Math.max(...errorsUs) - Math.min(...errorsUs));
const unique = (ids) => [...new Set(ids)];

/** Whether a list of names, or a count of members, stands for exactly these nodes. */
function areNamed({ cast }, text, ids) {
  const count = /^(\d+) members$/.exec(text)?.[1];
  if (count !== undefined) return Number(count) === unique(ids).length;
  return `${text.split(/, | and /).sort()}` === `${unique(ids).map(cast.nameOf).sort()}`;
}

/** `patterns` maps the source of a regular expression to a check of its groups. */
function expectTrueText(run, text, patterns) {
  for (const sentence of plain(text)
    .split(/\.(?: |$)/)
    .filter(Boolean)) {
    const results = Object.entries(patterns).flatMap(([source, check]) => {
      const match = new RegExp(`^(?:${source})$`).exec(sentence);
      return match === null ? [] : Boolean(check(...match.slice(1)));
    });
    expect(results, `"${sentence}" in ${run.context}`).toEqual([true]);
  }
}

/** The sentences about the arrows of one step. The arrows themselves are checked against the history. */
function arrowPatterns(run, arrows) {
  const ends = (some, end) => some.map((arrow) => arrow[end]);
  const outcomes = {
    '(?:is|are) lost': 'lost',
    '(?:is|are) blocked by the partition': 'cut',
    'do(?:es)? not arrive, because .* down': 'receiver-down',
    '(?:is|are) lost, because .* goes down': 'sender-down',
    'cannot be delivered': 'undelivered',
    'waits?, because .* paused': 'paused',
    '(?:is|are) still on (?:its|their) way': 'late',
  };
  const missing = Object.entries(outcomes).map(([predicate, why]) => [
    `(?:The messages?|(\\d+) messages?) to (${names}) ${predicate}`,
    (count, receivers) => {
      const same = arrows.filter(({ outcome, reason }) => (reason ?? outcome) === why);
      return areNamed(run, receivers, ends(same, 'to')) && Number(count ?? same.length) === same.length;
    },
  ]);
  return {
    [`(${names}) sends? (\\w+) to (${names})`]: (senders, name, receivers) =>
      arrows.every(({ label }) => label === name) &&
      areNamed(run, senders, ends(arrows, 'from')) &&
      areNamed(run, receivers, ends(arrows, 'to')),
    ...Object.fromEntries(missing),
  };
}

const lineAt = ({ history }, id, atUs) =>
  history.findLast(({ kind, node, trueUs }) => kind === 'clock.line' && node === id && trueUs <= atUs);

/** `test/helpers/sim/calculator.ts` checks the picture and the numbers of a fitted line. */
const fitPatterns = {
  'A dot is one exchange, .*|Its bar is ±RTT / 2, .*|The picture has \\d+ dots': () => true,
  'The line gives .*|Its fit misses a bar, .*|That is (?:its adjustment|\\w+’s offset)': () => true,
};

function roundOracle(run, event, { untilUs, limits }) {
  const { history, messages, cast } = run;
  const leader = cast.nameOf(event.node);
  const sampled = history.filter(
    (e) => e.kind === 'berkeley.sampled' && e.node === event.node && e.trueUs === event.trueUs,
  );
  const clocks = [...sampled, { of: event.node, offset: 0 }].map(({ of: id, offset }) => {
    const adjust = messages.find(
      (m) => m.name === 'ADJUST' && m.from === event.node && m.to === id && m.sentUs === event.trueUs,
    );
    const atUs = adjust?.endUs ?? event.trueUs;
    const isAnswer = ({ kind, round }) =>
      kind === 'berkeley.ignored' || (kind === 'berkeley.adjusted' && round === event.round);
    const answer = history.find((e) => e.node === id && e.trueUs === atUs && atUs <= untilUs && isAnswer(e));
    const isFrozen = lineAt(run, id, event.trueUs).driftPpm === -1e6;
    const isGone = [id, event.node].some((node) =>
      run.states.some((one) => one.node === node && one.state === 'down' && one.atUs <= untilUs),
    );
    const hasFailed = adjust !== undefined && adjust.outcome !== 'received' && (adjust.endUs <= untilUs || isGone);
    const isCounted = event.counted.some(({ of }) => of === id);
    return { id, offset, by: event.average - offset, answer, isFrozen, hasFailed, isCounted };
  });
  const sizeUs = Math.max(...clocks.map(({ by }) => Math.abs(by)));
  const unitUs = sizeUs >= 10e6 ? 10_000 : sizeUs > 10_000 ? 1_000 : 10;
  const idsWith = (test) => clocks.filter(test).map(({ id }) => id);
  const clockOf = (name) => clocks.find(({ id }) => cast.nameOf(id) === name);
  /** A list must be complete, unless its clocks only have to be among those for which the test holds. */
  const are = (test) => (text) => areNamed(run, text, idsWith(test));
  const areAmong = (test) => (text) =>
    /members$/.test(text)
      ? Number.parseInt(text, 10) <= idsWith(test).length
      : text
          .split(/, | and /)
          .map(clockOf)
          .every(test);
  const moves = (how) => are(({ answer, isFrozen }) => answer?.how === how && !isFrozen);
  const refuses = are(({ answer }) => answer?.reason === 'panic');
  const isFrozen = are((clock) => clock.answer?.how !== undefined && clock.isFrozen);
  const isLost = areAmong(({ hasFailed }) => hasFailed);
  const isUnmoved = areAmong(({ answer }) => answer?.how === undefined);
  const rule = event.rule === 'median' ? 'median' : 'mean';
  const goal = `the ${rule} of (?:the other ${event.counted.length}|${event.counted.length} members?)|${event.counted.length === 1 && event.counted[0].of === event.node ? `its own time|${leader}’s time` : '$^'}`;
  const voteUs = event.counted.find(({ of }) => of === event.node)?.offset ?? 0;
  const isVote = (text) => isNear(text, voteUs, unitUs);
  const unread = cast.nodes.filter(({ id, role }) => role === 'member' && !idsWith(() => true).includes(id));
  const startUs = history.findLast(
    (e) =>
      e.kind === 'berkeley.round-started' &&
      e.node === event.node &&
      e.round === event.round &&
      e.trueUs <= event.trueUs,
  )?.trueUs;
  const polls = messages.filter(
    (m) => m.name === 'POLL' && m.from === event.node && m.sentUs >= startUs && m.sentUs < event.trueUs,
  );
  const repeated = unique(polls.filter(({ message }) => message.probe > 0).map(({ to }) => to));
  const hasSample = (id) => sampled.some(({ of }) => of === id);
  const title = `Round ${event.round}: `;
  const always = () => true;
  const patterns = {
    [`Round ${event.round} of the Berkeley algorithm`]: always,
    [`${title}${leader} adjusted (its own clock|the (?:other )?clocks|\\w+) to (?:${goal})`]: (moved) => {
      const far = clocks.filter(({ by }) => Math.abs(by) > limits.inSyncUs / 2 + 1.5 * unitUs);
      const only = moved.startsWith('the ') ? undefined : clockOf(moved === 'its own clock' ? leader : moved);
      return (
        far.every((one) => one.answer?.how !== undefined && one === (only ?? one)) &&
        clocks.every(({ answer }) => answer?.reason === undefined)
      );
    },
    [`${title}(${names}) refused to move to (?:${goal})`]: refuses,
    [`${title}(${names}) cannot move to (?:${goal})`]: isFrozen,
    [`${title}(${names}) did not get the adjustment to (?:${goal})`]: isLost,
    [`${title}${leader} told (${names}) to move to (?:${goal})`]: isUnmoved,
    [`As the leader, it asks for their times in round ${event.round}`]: always,
    [`From these times and the round trips, ${leader} estimates each clock’s offset`]: always,
    [`${leader} takes the ${rule} of the offsets(?: and leaves out (${names}))?`]: (leftOut) =>
      leftOut === undefined ? clocks.every(({ isCounted }) => isCounted) : are(({ isCounted }) => !isCounted)(leftOut),
    [`The ${rule} leaves out (${names})`]: are(({ isCounted }) => !isCounted),
    'It still gets an adjustment': () => clocks.some(({ isCounted }) => !isCounted),
    [`${leader} repeats a POLL if its REPORT is slow or missing, so it polls (.*)`]: (list) =>
      `${list.split(/, | and /).sort()}` ===
      `${repeated.map((id) => `${cast.nameOf(id)} ${polls.filter(({ to }) => to === id).length} times`).sort()}`,
    'It uses the shortest round trip': () => repeated.some(hasSample),
    [`It gets no usable REPORT from (${names})`]: (text) =>
      areNamed(
        run,
        text,
        repeated.filter((id) => !hasSample(id)),
      ),
    // `test/helpers/sim/calculator.ts` compares these numbers with the messages.
    [`Times count from when ${leader} sent the POLL, .*|offset = reported time .*|Each member has reported its time`]:
      always,
    [`(\\w+): \\S+ \\+ \\S+ / 2 − \\S+(?: = ${amount})? [=≈] (${amount})`]: (name, text) =>
      isNear(text, clockOf(name).offset, unitUs / 2),
    'Its own offset is 0': () => Math.abs(voteUs) <= unitUs / 2,
    [`${leader} is a new leader, so it counts as the group’s time, (${amount}), not as 0`]: isVote,
    [`group’s time = median of .* (${amount})`]: isVote,
    [`${leader} fits a line to its last .* with (\\w+)`]: (name) => clockOf(name) !== undefined,
    'Each other member has its own line': () => sampled.length > 1,
    ...fitPatterns,
    [`No reading from (${names})`]: (text) =>
      areNamed(
        run,
        text,
        unread.map(({ id }) => id),
      ),
    [`(${names}) jumps? to the ${rule} at once \\(a step\\)`]: moves('step'),
    [`(${names}) moves? towards the ${rule} gradually \\(a slew\\)`]: moves('slew'),
    [`(${names}) cannot move, because .* frozen`]: isFrozen,
    [`(${names}) refuses? so large an adjustment`]: refuses,
    [`(${names}) ignores? (?:its|their) ADJUST`]: are(({ answer }) => ![undefined, 'panic'].includes(answer?.reason)),
    [`(${names}) do(?:es)? not move, because (?:its|their) ADJUST does not arrive`]: isLost,
    [`(${names}) ha(?:s|ve) not adjusted yet`]: areAmong(
      ({ id, answer }) =>
        answer === undefined &&
        !messages.some(
          (m) =>
            m.to === id &&
            m.sentUs === event.trueUs &&
            m.name === 'ADJUST' &&
            m.outcome !== 'received' &&
            m.endUs <= untilUs,
        ),
    ),
    [`Each adjustment is the ${rule} minus that clock’s offset|Adjustment = ${rule} − offset`]: () =>
      clocks.every(({ answer, by }) => (answer?.by ?? by) === by),
    [`Each name has its offset from ${leader}|The numbers are the offsets before the adjustment`]: always,
    'A round can poll each member several times|One poll per member is shown': always,
    'A clock that is ahead has a positive offset|A frozen clock’s offset includes its pending adjustments': always,
    'An outlier or a newly started clock may be left out': () => clocks.some(({ isCounted }) => !isCounted),
    // The lines of the arithmetic.
    [`${rule} (?:= \\((.*)\\) / ${event.counted.length} = .*|of (.*)) [=≈] (${amount})`]: (sum, list, result) => {
      const terms = (sum ?? list).match(/−?[\d.]+/g).map((term) => `${term} ${unitUs === 10_000 ? 's' : 'ms'}`);
      const areTrue = event.counted.every(({ of, offset }, i) =>
        isNear(terms[i], offset, of === event.node ? unitUs : unitUs / 2),
      );
      return terms.length === event.counted.length && areTrue && isNear(result, event.average, unitUs);
    },
    [`(\\w+): \\S+ − \\S+ = (${amount})(?:, (refused|ignored|lost))?`]: (name, result, remark) => {
      const { by, answer, hasFailed } = clockOf(name);
      const recorded = answer?.reason && (answer.reason === 'panic' ? 'refused' : 'ignored');
      return isNear(result, by, 1.5 * unitUs) && (remark === 'lost' ? hasFailed : remark === recorded);
    },
  };
  function expectPicture(picture) {
    const where = `${title}${JSON.stringify(picture)} in ${run.context}`;
    for (const { label, text, toUs } of picture.rows ?? []) {
      const { offset, isCounted, answer } = clockOf(label);
      expect([isNear(plain(text).split(',')[0], offset, unitUs / 2), text.includes('left out')], where).toEqual([
        true,
        !isCounted,
      ]);
      if (toUs !== undefined) expect(answer?.how, where).toBeDefined();
    }
    if (picture.kind !== 'groups') return void expect(picture.rows, where).toHaveLength(clocks.length);
    for (const { message } of expectRecordedArrows(run, picture, untilUs))
      expect(message.round, where).toBe(event.round);
    expect(
      arrowsIn(picture).filter(({ label }) => label === 'ADJUST'),
      where,
    ).toHaveLength(sampled.length);
    for (const { node, atUs, effect } of picture.diagram.marks) {
      const { answer } = clockOf(cast.nameOf(node));
      expect([atUs, isNear(plain(effect), answer.by, 1.5 * unitUs)], where).toEqual([answer.trueUs, true]);
    }
    for (const [name, ...offset] of picture.diagram.lanes.map(({ label }) => plain(label).split(' ')))
      if (offset.length > 0) expect(isNear(offset.join(' '), clockOf(name).offset, unitUs / 2), where).toBe(true);
  }
  return { patterns, expectPicture };
}

function exchangeOracle(run, event, picture) {
  const [client, server] = [event.node, event.of].map(run.cast.nameOf);
  const [request, reply] = expectRecordedArrows(run, picture);
  expect([request?.name, reply?.name, reply?.message.attempt], run.context).toEqual([
    'REQUEST',
    'REPLY',
    request?.message.attempt,
  ]);
  const own = run.history.filter(({ node, trueUs }) => node === event.node && trueUs <= event.trueUs);
  const sample = own.findLast(({ kind, trueUs }) => kind === 'cristian.sampled' && trueUs === reply.endUs);
  const roundTripUs = sample.roundTrip;
  const byUs = reply.message.clock + roundTripUs / 2 - sample.clockUs;
  const [t0, ts, t1] = picture.marks.map(({ text }) => microsecondsOf(plain(text).slice(5)));
  const errorsUs = [
    t1 - t0 - roundTripUs,
    ts - t1 - (reply.message.clock - sample.clockUs),
    ((reply.message.clock - ts + 5e5) % 1e6) - 5e5,
  ];
  expect(Math.max(...errorsUs.map((us) => Math.abs(us) % 1e6)), run.context).toBeLessThanOrEqual(10.001);
  const isLast = sample === own.findLast(({ kind }, i) => kind === 'cristian.sampled' && own[i + 1]?.reason !== 'slow');
  const isRanked = (rank) =>
    rank === 'last' ? isLast : rank === 'shortest' ? roundTripUs === event.roundTrip : event.samples === 1;
  const subject = `(?:[Aa]n exchange|[Tt]he (shortest|last) of ${event.samples} exchanges)`;
  const isDistance = (text, side) => isNear(text, side === 'behind' ? byUs : -byUs, 15);
  const appeared = `${client} appeared to be (${amount}) (ahead of|behind) ${server}`;
  const always = () => true;
  const patterns = {
    [`Cristian’s algorithm: ${subject}`]: isRanked,
    [`${subject}: ${appeared}`]: (rank, ...rest) => isRanked(rank) && isDistance(...rest),
    [`So ${appeared}`]: isDistance,
    [`${client} reads its clock, T0, and sends REQUEST to ${server}`]: () => request.from === event.node,
    [`${server} reads its clock, Ts, and sends that time in a REPLY`]: () => reply.from === event.of,
    [`The REPLY arrives when ${client}’s clock shows T1|This gives the round-trip time, RTT`]: always,
    [`${client} assumes that the REPLY took half the round trip`]: always,
    [`The accuracy of one exchange is ±RTT / 2 = ±(${amount})`]: (text) => isNear(text, roundTripUs / 2, 5),
    [`RTT = T1 − T0 = .* = (${amount})`]: (text) => isNear(text, roundTripUs, 10),
    [`new time = Ts \\+ RTT / 2 = .* = (${amount})`]: (text) => isNear(text, ts + roundTripUs / 2, 5),
    [`adjustment from this exchange = new time − T1 = .* = (${amount})`]: (text) => isNear(text, byUs, 15),
    [`minus the unfinished slew = .* = (${amount})`]: (text) => {
      const line = lineAt(run, event.node, sample.trueUs - 1);
      const pendingUs = pendingAt(line, sample.trueUs);
      return isNear(text, byUs - pendingUs, 2_000);
    },
    [`${client} adjusted its clock by (${amount})`]: (text) => isNear(text, event.by, 20 + roundTripUs / 1_000),
    [`${client} does not rely on this result, but (fits a line|combines) .*`]: (method) =>
      (method === 'combines') !== own.some((e) => e.kind === 'clock.fitted' && e.trueUs === event.trueUs),
    [`It adjusted its clock by (${amount})`]: (text) => isNear(text, event.by, 5),
    ...fitPatterns,
  };
  return { patterns, expectPicture: (one) => expect(one.arrows).toEqual(picture.arrows) };
}

/** A selection, an adoption or a program's adjustment. */
function adjustmentOracle(run, event, untilUs) {
  const name = run.cast.nameOf(event.node);
  const isBy = (text) => isNear(text, event.by, 5);
  const { truechimers = [], falsetickers = [] } = event;
  function isReading(label, offset, bound, leftOut) {
    const sample = run.history.findLast(
      (e) =>
        e.kind === 'marzullo.sampled' &&
        e.node === event.node &&
        e.trueUs <= event.trueUs &&
        run.cast.nameOf(e.of) === label,
    );
    return (
      isNear(offset, sample.offset, 5) &&
      isNear(bound, sample.error, 5) &&
      falsetickers.includes(sample.of) === Boolean(leftOut)
    );
  }
  const patterns = {
    'A reading with Marzullo’s algorithm|Each server’s clock lies within its band|\\w+ also allows for each server’s own error, .*':
      () => event.kind === 'marzullo.selected',
    [`These are the servers’ offsets from ${name}’s clock|The picture has the last messages to and from ${name}`]: () =>
      true,
    [`(?:A reading: )?${name} followed ${truechimers.length} of ${truechimers.length + falsetickers.length} servers and adjusted its clock by (${amount})`]:
      isBy,
    [`(\\w+): (${amount}) ±(${amount})(, left out)?`]: isReading,
    [`${name} as the new time server`]: () => event.kind === 'cristian.read',
    [`A new time server: ${name} moved its clock by (${amount}) to match the other members`]: isBy,
    [`An adjustment by the program on ${name}`]: () => event.kind === 'program.adjusted',
    [`An adjustment: ${name} moved its clock by (${amount})`]: isBy,
    [`${name} adjusts its clock by (${amount})`]: isBy,
  };
  function expectPicture(picture) {
    expectRecordedArrows(run, picture, untilUs);
    for (const { label, text } of picture.rows ?? []) expectTrueText(run, `${label}: ${text}`, patterns);
  }
  return { patterns, expectPicture };
}

/** Checks a correction's explanation and story, and the figure of it that a convergence has. */
export function expectTrueCorrection(run, correction, figure) {
  const { kind, node, trueUs } = correction.event;
  const event = run.history.find((e) => e.kind === kind && e.node === node && e.trueUs === trueUs);
  const { subject, outcome, picture, working, key, story } = explainCorrection(correction, run.cast);
  if (correction.kind === 'refusal')
    return expect(outcome).toBe(`${run.cast.nameOf(node)} adjusted no clocks. Reason: ${event.reason}`);
  const { patterns, expectPicture } =
    correction.kind === 'round'
      ? roundOracle(run, event, correction)
      : correction.kind === 'exchange'
        ? exchangeOracle(run, event, picture)
        : adjustmentOracle(run, event, correction.untilUs);
  const whole = { text: `${subject}: ${outcome}`, picture, working, note: key };
  expectTrueText(run, story.title, patterns);
  for (const step of [whole, ...story.steps, ...(figure ? [figure] : [])]) {
    if (step.picture !== undefined && step.picture.dots === undefined) expectPicture(step.picture);
    const { groups = [], count } = step.picture ?? {};
    const { arrows = [] } =
      (count === undefined ? groups.find(({ label }) => label === 'ADJUST') : groups[count - 1]) ?? {};
    const all = { ...patterns, ...arrowPatterns(run, arrows) };
    for (const text of [step.text, step.note ?? '', ...(step.working ?? [])]) expectTrueText(run, text, all);
    if (count !== undefined && arrows.some(({ outcome }) => outcome !== 'received'))
      expect(step.text).toMatch(/messages? to /);
  }
  expectTrueArithmetic({
    steps: story.steps.map((step) => ({
      ...step,
      working: step.working?.map((line) => line.replace(/, [a-z]+$/, '')),
    })),
  });
}

/** The true error of each clock that runs. */
function errorsAt(run, atUs) {
  const running = run.cast.nodes.filter(
    ({ id, role }) => role !== 'ledger' && trueStateAt(run, id, atUs) === 'running',
  );
  return new Map(running.map(({ id }) => [id, errorAt(lineAt(run, id, atUs), atUs)]));
}

/** The rounds or readings of a convergence, from the first that was refused or moved a clock by half the limit. */
export function countRounds({ history }, { origin, fromUs, togetherUs, limits }) {
  const during = history.filter(({ trueUs }) => trueUs >= fromUs && trueUs <= togetherUs);
  const isLarge = (us) => Math.abs(us) > limits.inSyncUs / 2;
  const fromFirst = (events, isFirst) => (events.some(isFirst) ? events.slice(events.findIndex(isFirst)) : []);
  const offsetsOf = ({ node, trueUs }) =>
    during.flatMap((e) => (e.kind === 'berkeley.sampled' && e.node === node && e.trueUs === trueUs ? e.offset : []));
  const rounds = fromFirst(
    during.filter(({ kind }) => kind === 'berkeley.round-finished' || kind === 'berkeley.round-refused'),
    (e) => (e.reason ? origin !== 'start' : [0, ...offsetsOf(e)].some((us) => isLarge(e.average - us))),
  );
  if (rounds.length > 0) return { unit: 'round', count: rounds.length, firstUs: rounds[0].trueUs };
  const readings = during.filter(({ kind }) => kind === 'cristian.read' || kind === 'marzullo.selected');
  const first = readings.find(({ by }) => isLarge(by));
  const counts = [...Map.groupBy(readings, ({ node }) => node).values()].map(
    (own) => fromFirst(own, ({ by }) => isLarge(by)).length,
  );
  return first && { unit: 'reading', count: Math.max(...counts), firstUs: first.trueUs };
}

export function expectTrueConvergence(run, convergence) {
  const { history, cast } = run;
  const { fromUs, samples, togetherUs, corrections, limits } = convergence;
  const { inSyncUs } = limits;
  const where = `the ${convergence.origin} at ${fromUs} in ${run.context}`;
  const spreadAt = (atUs) => spreadOf([...errorsAt(run, atUs).values()]);
  const firstUs = samples[0].atUs;
  // A node that stalls counts as running until the console notices it.
  for (const { atUs, errorsUs } of samples)
    for (const [i, { id }] of cast.nodes.entries())
      if (errorsUs[i] !== null)
        expect(Math.abs(errorsUs[i] - errorAt(lineAt(run, id, atUs), atUs)), where).toBeLessThanOrEqual(1);
      else expect(errorsAt(run, atUs).has(id), `${id} at ${atUs} of ${where}`).toBe(false);

  // After a switch to a shorter period, the limit of the longer one may still apply.
  const limitTimesUs = [fromUs, togetherUs ?? samples.at(-1).atUs];
  const switchesUs = history.flatMap(({ kind, trueUs }) => (kind === 'node.switched' ? trueUs - 1 : []));
  const recentUs = switchesUs.filter((us) => us < limitTimesUs[1] && us > fromUs - 2 * limitsAt(run, us).periodUs);
  expect(
    [...limitTimesUs, ...recentUs].map((us) => limitsAt(run, us)),
    where,
  ).toContainEqual(limits);
  const switchAt = (atUs) => history.findLast(({ kind, trueUs }) => kind === 'node.switched' && trueUs <= atUs);
  const apartUs = samples.find(({ atUs }) => spreadAt(atUs) > inSyncUs)?.atUs ?? firstUs;

  const happened = (test) =>
    history.filter((e) => e.trueUs >= fromUs && e.trueUs <= firstUs && test(e)).map(({ node }) => node);
  const stepped = happened(({ fault }) => fault === 'step');
  const returned = run.states.filter(
    ({ state, atUs }) => state === 'running' && atUs >= fromUs - 2e5 && atUs <= firstUs,
  );
  const firstErrorsUs = cast.nodes.flatMap(({ id, role }) =>
    role === 'ledger' ? [] : history.find(({ kind, node }) => kind === 'clock.line' && node === id).errorUs,
  );
  /** Each end of a spread is rounded to a millisecond, and the spread to three digits. */
  const isSpread = (text, us) => isNear(text, us, 1_000 + us / 200);
  const apart = `(${span}) apart`;
  const occasions = {
    'after a scramble': () => unique(stepped).length > 1,
    'after (\\w+)’s clock jumped': (name) => areNamed(run, name, stepped),
    [`when (${names}) came back`]: (text) =>
      text.split(/, | and /).every((name) => returned.some(({ node }) => cast.nameOf(node) === name)),
    'when the network was healed': () =>
      run.edits.some((edit) => {
        const [, at, lasts = '0s'] = /^(\S+) (?:heal|lose \S+ \S+ (\S+).*)$/.exec(edit) ?? [];
        const timeOf = (text) => microsecondsOf(text.replace(/m?s/, ' $&'));
        return at !== undefined && Math.abs(timeOf(at) + timeOf(lasts) - fromUs) < 1e5;
      }),
    'when the synchronisation was resumed': () => switchAt(fromUs - 1).sync === 'off' && switchAt(fromUs).sync === 'on',
    'when a frozen clock ran again': () => happened(({ fault }) => fault === 'thaw').length > 0,
  };
  const beginnings = {
    [`The clocks started ${apart}`]: (text) => isSpread(text, spreadOf(firstErrorsUs)),
    [`The clocks started ${apart} and moved up to ${apart}`]: (first, peak) =>
      isSpread(first, spreadOf(firstErrorsUs)) &&
      isSpread(peak, Math.max(...samples.map(({ atUs }) => spreadAt(atUs)))),
    [`The clocks moved up to (${span}) apart(?: (while the synchronisation was stopped|during the partition))?`]: (
      text,
      when,
    ) => {
      const lastCut = history.findLast((e) => ['partition', 'heal'].includes(e.verb) && e.trueUs <= apartUs - 2e5);
      const holds = when?.startsWith('while') ? switchAt(apartUs).sync === 'off' : lastCut?.verb === 'partition';
      return isSpread(text, Math.max(...samples.map(({ atUs }) => spreadAt(atUs)))) && (when === undefined || holds);
    },
    ...Object.fromEntries(
      Object.entries(occasions).map(([occasion, check]) => [
        `The clocks were ${apart} ${occasion}`,
        (text, ...rest) => isSpread(text, spreadAt(firstUs)) && check(...rest),
      ]),
    ),
  };
  const next = run.journal.episodes.find((one) => one.kind === 'convergence' && one.id > convergence.id);
  function isTogether(subject, limit) {
    const hasLostClock = [...errorsAt(run, togetherUs - 1e5).keys()].some((id) => !errorsAt(run, togetherUs).has(id));
    const wasApart = Math.max(...[1e5, 2e5].map((us) => spreadAt(Math.max(firstUs, togetherUs - us)))) > inSyncUs - 1;
    // A switch to a longer period can bring the clocks within their limit.
    const isFirst = spreadAt(togetherUs) <= inSyncUs + 1 && (wasApart || limitsAt(run, fromUs).inSyncUs < inSyncUs);
    return isFirst && isNear(limit, inSyncUs, inSyncUs / 200) && (subject !== 'they' || !hasLostClock);
  }
  const within = `(they|those that still ran) were within (${span})`;
  const endings = {
    [`${within} after (\\d+) (round|reading)s? \\((${span}) from (that|the first) \\4\\)`]: (
      subject,
      limit,
      count,
      unit,
      time,
      which,
    ) => {
      const counted = countRounds(run, convergence);
      const lateUs = microsecondsOf(time) - (togetherUs - counted.firstUs);
      const isCounted =
        counted.unit === unit && counted.count === Number(count) && (which === 'that') === (count === '1');
      return isTogether(subject, limit) && isCounted && lateUs > -1 && lateUs <= 1e5;
    },
    [`later ${within}`]: (subject, limit) => isTogether(subject, limit) && countRounds(run, convergence) === undefined,
    'they do not agree yet': () => next === undefined && spreadAt(samples.at(-1).atUs) > inSyncUs - 1,
    'they were still apart at the next change': () =>
      spreadAt(Math.floor((next.fromUs - 1) / 1e5) * 1e5) > inSyncUs - 1 || next.fromUs - firstUs < 1e5,
  };
  function expectTrueHeadline(text) {
    const [beginning, ending = ''] = text.split('; ');
    expectTrueText(run, beginning, beginnings);
    expectTrueText(run, ending, endings);
  }

  expectTrueHeadline(convergenceTeller.headline(convergence, cast));
  const [chart, ...figures] = convergenceTeller.figures(convergence, cast, 760);
  expectTrueHeadline(chart.text);
  for (const { name, label } of chart.picture.lines.filter((line) => line.label !== undefined)) {
    const column = cast.nodes.findIndex((node) => node.name === name);
    const { id } = cast.nodes[column];
    if (!errorsAt(run, firstUs).has(id) && !convergence.starts.some(({ node }) => node === id)) {
      expect(label, `a clock that was down at ${where}`).toBe(name);
      continue;
    }
    const { atUs } = samples.find(({ errorsUs }) => errorsUs[column] !== null);
    const us = errorAt(lineAt(run, id, atUs), atUs);
    expect(isNear(plain(label).replace(`${name} was `, ''), us, 500 + Math.abs(us) / 200), `${label} of ${where}`).toBe(
      true,
    );
  }
  expect(figures, where).toHaveLength(corrections.length);
  for (const [i, correction] of corrections.entries()) expectTrueCorrection(run, correction, figures[i]);
  const { steps } = convergenceTeller.story(convergence, cast, 1_300);
  const isOverTime = ({ picture }) => picture.kind === 'chart' && picture.dots === undefined;
  for (const { text } of steps.filter(isOverTime)) expectTrueHeadline(text);
  expect(steps.filter((step) => !isOverTime(step))).toEqual(
    corrections.flatMap((one) => explainCorrection(one, cast).story.steps),
  );

  // No exchange of the episode moved a clock further than the one that it keeps.
  const endUs = Math.min(next?.fromUs ?? Infinity, togetherUs ?? samples.at(-1).atUs) - 2e5;
  const largestOf = (events) =>
    Math.max(inSyncUs / 2, ...events.filter(({ kind }) => kind === 'cristian.read').map(({ by }) => Math.abs(by)));
  const during = history.filter(({ trueUs }) => trueUs > apartUs && trueUs < endUs);
  expect(largestOf(corrections.map(({ event }) => event)), where).toBeGreaterThanOrEqual(largestOf(during));
  const hasLargeRound = during.some(
    ({ kind, by, trueUs }) =>
      kind === 'berkeley.adjusted' && Math.abs(by) > inSyncUs / 2 && trueUs > apartUs + 1e5 && trueUs < endUs - 2e6,
  );
  if (hasLargeRound)
    expect(
      corrections.map(({ kind }) => kind),
      where,
    ).toContain('round');
}
