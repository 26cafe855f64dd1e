/** Checks the facts and the pictures of the clocks' steps against the history of a run (`journal-run.ts`). */
import { expect } from 'vitest';
import { describeFact } from '../../../shared/monitor/sentences/facts.ts';
import { draftCorrection, explainCorrection } from '../../../shared/monitor/steps/clocks/explain.ts';
import { convergenceExplainer } from '../../../shared/monitor/steps/clocks/explainer.ts';
import { errorAt, pendingAt } from '../../../shared/runtime/oracle.ts';
import { expectTrueArithmetic, plain } from '../sim/stories.ts';
import { cutLinksAt } from './change-facts.ts';
import { areSame, arrowChecks, expectTrueFacts, expectTrueStep } from './fact-oracle.ts';
import { arrowsIn, endOfFault, expectRecordedArrows, limitsAt, trueStateAt } from './journal-run.ts';

const units = { ms: 1e3, s: 1e6, min: 60e6, h: 3_600e6 };

/** The first amount in a picture's label, or in a line of the timeline. */
function amountIn(label) {
  const [, sign, parts] = /(−?)((?:[\d.]+ ?(?:ms|s|min|h)\b ?)+)/.exec(plain(label));
  const terms = [...parts.matchAll(/([\d.]+) ?(ms|s|min|h)/g)];
  return (sign ? -1 : 1) * terms.reduce((sum, [, count, unit]) => sum + count * units[unit], 0);
}
const isNear = (us, recordedUs, toleranceUs) => Math.abs(us - recordedUs) <= toleranceUs + 1e-6;
const spreadOf = (errorsUs) => (errorsUs.length === 0 ? 0 : Math.max(...errorsUs) - Math.min(...errorsUs));
const unique = (ids) => [...new Set(ids)];

/** These facts explain a picture or a rule, and claim nothing about the run. */
const keys = (...kinds) => Object.fromEntries(kinds.map((kind) => [kind, () => true]));

const lineAt = ({ history }, id, atUs) =>
  history.findLast(({ kind, node, trueUs }) => kind === 'clock.line' && node === id && trueUs <= atUs);

/** `test/helpers/sim/calculator.ts` checks the picture of a fitted line. */
const fitChecks = keys('dots-key', 'dots-shown');

function roundOracle(run, event, { untilUs, limits }) {
  const { history, messages, nodeLabels } = run;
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
  const clockOf = (node) => clocks.find(({ id }) => id === node);
  const clockNamed = (name) => clocks.find(({ id }) => nodeLabels.nameOf(id) === name);
  /** A list must be complete, unless its clocks only have to be among those for which the test holds. */
  const are = (test) => (ids) => areSame(ids, idsWith(test));
  const areAmong = (test) => (ids) => ids.map(clockOf).every(test);
  const isPending = ({ id }) =>
    !messages.some(
      (m) =>
        m.to === id &&
        m.sentUs === event.trueUs &&
        m.name === 'ADJUST' &&
        m.outcome !== 'received' &&
        m.endUs <= untilUs,
    );
  const moves = {
    step: are(({ answer, isFrozen }) => answer?.how === 'step' && !isFrozen),
    slew: are(({ answer, isFrozen }) => answer?.how === 'slew' && !isFrozen),
    frozen: are(({ answer, isFrozen }) => answer?.how !== undefined && isFrozen),
    refused: are(({ answer }) => answer?.reason === 'panic'),
    ignored: are(({ answer }) => ![undefined, 'panic'].includes(answer?.reason)),
    lost: areAmong(({ hasFailed }) => hasFailed),
    open: areAmong((clock) => clock.answer === undefined && isPending(clock)),
  };
  const results = {
    ...moves,
    told: areAmong(({ answer }) => answer?.how === undefined),
    adjusted: ([only]) =>
      clocks
        .filter(({ by }) => Math.abs(by) > limits.inSyncUs / 2 + 1.5 * unitUs)
        .every(({ id, answer }) => answer?.how !== undefined && id === (only ?? id)) &&
      clocks.every(({ answer }) => answer?.reason === undefined),
  };
  const areLeftOut = are(({ isCounted }) => !isCounted);
  const hasLeftOut = () => !areLeftOut([]);
  const voteUs = event.counted.find(({ of }) => of === event.node)?.offset ?? 0;
  const isVote = ({ us }) => isNear(us, voteUs, unitUs);
  const unread = nodeLabels.nodes.filter(({ id, role }) => role === 'member' && !clockOf(id)).map(({ id }) => id);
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
  const rule = event.rule === 'median' ? 'median' : 'mean';
  const isEachAdjustment = () => clocks.every(({ answer, by }) => (answer?.by ?? by) === by);
  /** A fact with one of these fields must have this value. */
  const givens = { leader: event.node, round: event.round, rule, unitUs };
  const checks = {
    ...keys('round-title', 'round-subject', 'asks-for-times', 'estimates', 'one-poll-shown', 'all-reported'),
    ...keys('offset-formula', 'times-from-poll', 'names-key', 'before-key', 'sign-key', 'frozen-key'),
    ...fitChecks,
    'round-outcome': ({ result, nodes, average }) =>
      results[result](nodes) &&
      (average === null
        ? `${event.counted.map(({ of }) => of)}` === `${event.node}`
        : average.rule === rule && average.count === event.counted.length),
    'takes-average': ({ leftOut }) => areLeftOut(leftOut),
    'leaves-out': ({ leftOut }) => areLeftOut(leftOut),
    'still-adjusted': hasLeftOut,
    'left-out-key': hasLeftOut,
    'repeats-polls': ({ repeats }) =>
      areSame(
        repeats.map((one) => `${one.of} ${one.polls}`),
        repeated.map((id) => `${id} ${polls.filter(({ to }) => to === id).length}`),
      ),
    'uses-shortest': () => repeated.some(hasSample),
    'no-report': ({ nodes }) =>
      areSame(
        nodes,
        repeated.filter((id) => !hasSample(id)),
      ),
    'offset-sum': ({ node, us, roundTripUs }) =>
      sampled.some((e) => e.of === node && e.offset === us && e.roundTrip === roundTripUs),
    'own-offset-zero': () => Math.abs(voteUs) <= unitUs / 2,
    'new-leader': isVote,
    'group-time': isVote,
    fits: ({ node, of }) => node === event.node && hasSample(of),
    'line-result': ({ of, us }) => us === clockOf(of).offset,
    'own-lines': () => sampled.length > 1,
    'no-reading': ({ nodes }) => areSame(nodes, unread),
    moves: ({ move, nodes }) => moves[move](nodes),
    'adjustment-rule': isEachAdjustment,
    'adjustment-key': isEachAdjustment,
    average: ({ terms, us }) =>
      terms.length === event.counted.length &&
      event.counted.every(({ of, offset }, i) => isNear(terms[i], offset, of === event.node ? unitUs : unitUs / 2)) &&
      isNear(us, event.average, unitUs),
    'adjustment-sum': ({ node, averageUs, us, move }) =>
      isNear(averageUs - us, clockOf(node).by, 1.5 * unitUs) &&
      (move === 'lost' || move === 'open'
        ? moves[move]([node])
        : results.told([node]) === ['refused', 'ignored'].includes(move)) &&
      (move === 'refused') === (clockOf(node).answer?.reason === 'panic'),
  };
  function expectPicture(picture) {
    const where = `round ${event.round}: ${JSON.stringify(picture)} in ${run.context}`;
    for (const { label, text, toUs } of picture.rows ?? []) {
      const { offset, isCounted, answer } = clockNamed(label);
      expect(isNear(amountIn(text), offset, unitUs / 2), where).toBe(true);
      expect(text.includes('left out'), where).toBe(!isCounted);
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
      const { answer } = clockOf(node);
      expect([atUs, isNear(amountIn(effect), answer.by, 1.5 * unitUs)], where).toEqual([answer.trueUs, true]);
    }
    for (const [name, ...offset] of picture.diagram.lanes.map(({ label }) => plain(label).split(' ')))
      if (offset.length > 0)
        expect(isNear(amountIn(offset.join(' ')), clockNamed(name).offset, unitUs / 2), where).toBe(true);
  }
  return { givens, checks, expectPicture };
}

function exchangeOracle(run, event, picture) {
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
  const [t0, ts, t1] = picture.marks.map(({ text }) => amountIn(text));
  const errorsUs = [
    t1 - t0 - roundTripUs,
    ts - t1 - (reply.message.clock - sample.clockUs),
    ((reply.message.clock - ts + 5e5) % 1e6) - 5e5,
  ];
  expect(Math.max(...errorsUs.map((us) => Math.abs(us) % 1e6)), run.context).toBeLessThanOrEqual(10.001);
  const isLast = sample === own.findLast(({ kind }, i) => kind === 'cristian.sampled' && own[i + 1]?.reason !== 'slow');
  const isRanked = ({ rank, exchanges }) =>
    exchanges === event.samples && (exchanges === 1 || (rank === 'last' ? isLast : roundTripUs === event.roundTrip));
  const isDistance = (fact) => isNear(fact.byUs, byUs, 15);
  const isFitted = own.some((e) => e.kind === 'clock.fitted' && e.trueUs === event.trueUs);
  const checks = {
    ...keys('reads-t1', 'assumes-half'),
    ...fitChecks,
    'exchange-title': isRanked,
    'exchange-subject': isRanked,
    distance: isDistance,
    'distance-follows': isDistance,
    'reads-t0': () => request.from === event.node,
    'reads-ts': () => reply.from === event.of,
    accuracy: (fact) => isNear(fact.roundTripUs, roundTripUs, 10),
    'round-trip-sum': (fact) => isNear(fact.t0, t0, 0) && isNear(fact.t1, t1, 0),
    'new-time-sum': (fact) => isNear(fact.ts, ts, 0) && isNear(fact.roundTripUs, roundTripUs, 10),
    'exchange-sum': (fact) => isNear(fact.t1, t1, 0) && isNear(fact.newTimeUs - t1, byUs, 15),
    'slew-sum': (fact) =>
      isDistance(fact) &&
      isNear(
        fact.byUs - fact.slewUs,
        byUs - pendingAt(lineAt(run, event.node, sample.trueUs - 1), sample.trueUs),
        2_000,
      ),
    adjusted: (fact) => isNear(fact.byUs, event.by, 20 + roundTripUs / 1_000),
    'fits-instead': () => isFitted,
    'combines-instead': ({ exchanges }) => !isFitted && exchanges === event.samples,
    'combined-adjustment': (fact) => fact.byUs === event.by,
    'line-result': ({ us }) => us === event.by,
  };
  const givens = { node: event.node, server: event.of };
  return { givens, checks, expectPicture: (one) => expect(one.arrows).toEqual(picture.arrows) };
}

/** A selection, an adoption, a refusal or a program's adjustment. */
function adjustmentOracle(run, event, untilUs) {
  const { truechimers = [], falsetickers = [] } = event;
  function isReading({ of, us, boundUs, isLeftOut }) {
    const sample = run.history.findLast(
      (e) => e.kind === 'marzullo.sampled' && e.node === event.node && e.trueUs <= event.trueUs && e.of === of,
    );
    return us === sample.offset && boundUs === sample.error && falsetickers.includes(of) === isLeftOut;
  }
  const checksByKind = {
    'marzullo.selected': {
      ...keys('selection-title', 'selection-subject', 'bands-key', 'server-errors-key', 'server-offsets'),
      selected: ({ followed, servers }) =>
        followed === truechimers.length && servers === followed + falsetickers.length,
      'server-offset': isReading,
    },
    'cristian.read': keys('adoption-title', 'adoption-subject', 'adopted', 'last-messages-key'),
    'program.adjusted': keys('program-title', 'program-subject', 'program-moved', 'last-messages-key'),
    'marzullo.refused': keys('selection-subject', 'adjusted-none'),
    'berkeley.round-refused': keys('round-subject', 'adjusted-none'),
  };
  const checks = {
    ...checksByKind[event.kind],
    'node-step': ({ nodes, step }) => areSame(nodes, [event.node]) && step.kind === 'adjusts' && step.byUs === event.by,
  };
  function expectPicture(picture) {
    expectRecordedArrows(run, picture, untilUs);
    for (const row of picture.rows ?? []) {
      const of = run.nodeLabels.nodes.find(({ name }) => name === row.label).id;
      expect(isReading({ ...row, of }) && isNear(amountIn(row.text), row.us, 5), run.context).toBe(true);
    }
  }
  const refusal = event.reason === undefined ? {} : { round: event.round, reason: event.reason };
  return { givens: { node: event.node, byUs: event.by, ...refusal }, checks, expectPicture };
}

/** Checks a correction's explanation and story, and the figure of it that a convergence has. */
export function expectTrueCorrection(run, correction, figure) {
  const { kind, node, trueUs } = correction.event;
  const event = run.history.find((e) => e.kind === kind && e.node === node && e.trueUs === trueUs);
  const { subject, outcome, picture, messages, working, key, title, steps } = draftCorrection(
    correction,
    run.nodeLabels,
  );
  const { givens, checks, expectPicture } =
    correction.kind === 'round'
      ? roundOracle(run, event, correction)
      : correction.kind === 'exchange'
        ? exchangeOracle(run, event, picture)
        : adjustmentOracle(run, event, correction.untilUs);
  const whole = { text: [subject, outcome, title], picture, working, note: key };
  for (const step of [whole, ...steps, ...(messages ? [messages] : [])]) {
    if (step.picture !== undefined && step.picture.dots === undefined) expectPicture(step.picture);
    const { groups = [], count } = step.picture ?? {};
    const { arrows = [] } =
      (count === undefined ? groups.find(({ label }) => label === 'ADJUST') : groups[count - 1]) ?? {};
    const facts = [...step.text, ...(step.note ?? []), ...(step.working ?? [])];
    expectTrueFacts(facts, { ...checks, ...arrowChecks(arrows) }, run.context);
    const isGiven = (fact) => Object.entries(givens).every(([field, value]) => (fact[field] ?? value) === value);
    expect(
      facts.filter((fact) => !isGiven(fact)),
      run.context,
    ).toEqual([]);
    if (count !== undefined && arrows.some((arrow) => arrow.outcome !== 'received'))
      expect(step.text.map((fact) => fact.kind)).toContain('not-arrived');
  }
  const told = explainCorrection(correction, run.nodeLabels);
  if (figure !== undefined)
    expect(figure, run.context).toEqual({
      text: `${told.subject}: ${told.outcome}.`,
      picture: messages?.picture ?? picture,
      working: told.messages?.working ?? told.working,
      note: [told.key, told.messages?.note ?? []].flat().join(' '),
    });
  expectTrueArithmetic({
    steps: told.story.steps.map((step) => ({
      ...step,
      working: step.working?.map((line) => line.replace(/, [a-z]+$/, '')),
    })),
  });
}

/** The true error of each clock that runs. */
function errorsAt(run, atUs) {
  const running = run.nodeLabels.nodes.filter(
    ({ id, role }) => role !== 'ledger' && trueStateAt(run, id, atUs) === 'running',
  );
  return new Map(running.map(({ id }) => [id, errorAt(lineAt(run, id, atUs), atUs)]));
}

/** The rounds or readings of a convergence, from the first that was refused or moved a clock by half the limit. */
export function countRounds({ history }, { origin, fromUs, togetherUs, limits, starts }) {
  // The time in which the nodes start is no part of the convergence.
  const sinceUs = Math.max(fromUs, ...starts.map(({ atUs }) => atUs));
  const during = history.filter(({ trueUs }) => trueUs >= sinceUs && trueUs <= togetherUs);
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
  const { history, nodeLabels } = run;
  const { fromUs, samples, togetherUs, corrections, limits } = convergence;
  const { inSyncUs } = limits;
  const where = `the ${convergence.origin} at ${fromUs} in ${run.context}`;
  const spreadAt = (atUs) => spreadOf([...errorsAt(run, atUs).values()]);
  const firstUs = samples[0].atUs;
  // A node that stalls has no sample after its last report, and counts as running until the console notices it.
  const isReported = (id, atUs) => errorsAt(run, atUs).has(id) && trueStateAt(run, id, atUs + 100_000) !== 'paused';
  for (const { atUs, errorsUs } of samples)
    for (const [i, { id }] of nodeLabels.nodes.entries())
      if (errorsUs[i] !== null)
        expect(Math.abs(errorsUs[i] - errorAt(lineAt(run, id, atUs), atUs)), where).toBeLessThanOrEqual(1);
      else expect(isReported(id, atUs), `${id} at ${atUs} of ${where}`).toBe(false);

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
  const haveReturned = (ids, byUs) =>
    ids.every((id) =>
      run.states.some(
        ({ node, state, atUs }) => node === id && state === 'running' && atUs >= fromUs - 2e5 && atUs <= byUs,
      ),
    );
  const firstErrorsUs = nodeLabels.nodes.flatMap(({ id, role }) =>
    role === 'ledger' ? [] : history.find(({ kind, node }) => kind === 'clock.line' && node === id).errorUs,
  );
  /** Each end of a spread is rounded to a millisecond, and the spread to three digits. */
  const isSpread = (us, trueUs) => isNear(us, trueUs, 1_000 + trueUs / 200);
  const peakUs = Math.max(...samples.map(({ atUs }) => spreadAt(atUs)));
  const lastCut = history.findLast((e) => ['partition', 'heal'].includes(e.verb) && e.trueUs <= apartUs - 2e5);
  const moved =
    (holds) =>
    ({ us }) =>
      isSpread(us, peakUs) && holds();
  const were =
    (holds) =>
    ({ us, nodes }) =>
      isSpread(us, spreadAt(firstUs)) && holds(nodes);
  const spreads = {
    start: (spread) =>
      isSpread(spread.us, spreadOf(firstErrorsUs)) && (spread.peakUs === null || isSpread(spread.peakUs, peakUs)),
    drift: moved(() => true),
    stop: moved(() => switchAt(apartUs).sync === 'off'),
    partition: moved(() => lastCut?.verb === 'partition'),
    scramble: were(() => run.commands.some(({ verb, atUs }) => verb === 'scramble' && atUs === fromUs)),
    jumps: were((nodes) => nodes.length > 1 && areSame(nodes, stepped)),
    jump: were((nodes) => nodes.length === 1 && areSame(nodes, stepped)),
    restart: were((nodes) => haveReturned(nodes, firstUs)),
    restarts: ({ us, nodes }) => isSpread(us, peakUs) && haveReturned(nodes, samples.at(-1).atUs),
    heal: were(() => cutLinksAt(run, fromUs - 1).length > 0 && cutLinksAt(run, fromUs).length === 0),
    'fault-end': were(() =>
      run.commands.some((one) => one.links !== undefined && Math.abs(endOfFault(run, one) - fromUs) < 1e5),
    ),
    resumption: were(() => switchAt(fromUs - 1).sync === 'off' && switchAt(fromUs).sync === 'on'),
    thaw: were(() => happened(({ fault }) => fault === 'thaw').length > 0),
  };
  const next = run.journal.episodes.find((one) => one.kind === 'convergence' && one.id > convergence.id);
  function isTogether({ withinUs, hasLostClock }) {
    const hasStopped = [...errorsAt(run, togetherUs - 1e5).keys()].some((id) => !errorsAt(run, togetherUs).has(id));
    const wasApart = Math.max(...[1e5, 2e5].map((us) => spreadAt(Math.max(firstUs, togetherUs - us)))) > inSyncUs - 1;
    // A switch to a longer period can bring the clocks within their limit.
    const isFirst = spreadAt(togetherUs) <= inSyncUs + 1 && (wasApart || limitsAt(run, fromUs).inSyncUs < inSyncUs);
    return isFirst && withinUs === inSyncUs && (hasLostClock || !hasStopped);
  }
  function areCounted(rounds) {
    const counted = countRounds(run, convergence);
    if (rounds === null) return counted === undefined;
    const lateUs = rounds.us - (togetherUs - counted.firstUs);
    return counted.unit === rounds.unit && counted.count === rounds.count && lateUs > -1 && lateUs <= 1e5;
  }
  const endings = {
    together: (ending) => isTogether(ending) && areCounted(ending.rounds),
    open: () => next === undefined && spreadAt(samples.at(-1).atUs) > inSyncUs - 1,
    interrupted: () =>
      spreadAt(Math.floor((next.fromUs - 1) / 1e5) * 1e5) > inSyncUs - 1 || next.fromUs - firstUs < 1e5,
  };
  const checks = {
    convergence: ({ spread, ending }) =>
      spreads[spread.kind](spread) && (ending === null || endings[ending.kind](ending)),
  };

  const [chart, ...figures] = convergenceExplainer.figures(convergence, nodeLabels, 760);
  const [summary] = expectTrueStep(run, chart, checks, where);
  expect(convergenceExplainer.headline(convergence, nodeLabels), where).toBe(describeFact(summary, nodeLabels.nameOf));
  for (const { name, label } of chart.picture.lines.filter((line) => line.label !== undefined)) {
    const column = nodeLabels.nodes.findIndex((node) => node.name === name);
    const { id } = nodeLabels.nodes[column];
    if (!errorsAt(run, firstUs).has(id) && !convergence.starts.some(({ node }) => node === id)) {
      expect(label, `a clock that was down at ${where}`).toBe(name);
      continue;
    }
    if (label === name && !isReported(id, firstUs) && samples[0].errorsUs[column] === null) continue;
    const start = convergence.starts.find(({ node }) => node === id);
    const { atUs } = start ?? samples.find(({ errorsUs }) => errorsUs[column] !== null);
    const us = errorAt(lineAt(run, id, atUs), atUs);
    expect(isNear(amountIn(label.slice(name.length)), us, 500 + Math.abs(us) / 200), `${label} of ${where}`).toBe(true);
  }
  expect(figures, where).toHaveLength(corrections.length);
  for (const [i, correction] of corrections.entries()) expectTrueCorrection(run, correction, figures[i]);
  const { steps } = convergenceExplainer.story(convergence, nodeLabels, 1_300);
  const isOverTime = ({ picture }) => picture.kind === 'chart' && picture.dots === undefined;
  for (const step of steps.filter(isOverTime)) expectTrueStep(run, step, checks, where);
  expect(steps.filter((step) => !isOverTime(step))).toEqual(
    corrections.flatMap((one) => explainCorrection(one, nodeLabels).story.steps),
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
