/**
 * Reads the clocks' steps as a student with a calculator does: only their text and the labels of their pictures. Each
 * number must be a given, which the history confirms, or follow to its last digit from numbers that were printed before.
 * Any other number fails. Amounts are in microseconds.
 */
import { expect } from 'vitest';
import { explainCorrection } from '../../../shared/monitor/steps/clocks/explain.ts';
import { convergenceExplainer } from '../../../shared/monitor/steps/clocks/explainer.ts';
import { errorAt, pendingAt, targetErrorAt } from '../../../shared/runtime/oracle.ts';
import { countRounds } from '../swarm/clock-oracle.ts';
import { plain } from './stories.ts';

const units = { ms: 1e3, s: 1e6, min: 60e6, h: 3_600e6 };
const number = '[+−]?\\d+(?:\\.\\d+)?';
/** In a pattern, `#` is an amount with its units, `@` a term of a calculation, and `%` a count. */
const placeholders = {
  '#': `(${number} (?:ms|s|min|h)\\b(?: \\d+ (?:s|min)\\b)?)`,
  '@': `\\(?(${number})\\)?`,
  '%': '(\\d+)',
};

function amountOf(text) {
  const parts = [...text.matchAll(/([\d.]+) (ms|s|min|h)/g)];
  const us = parts.reduce((sum, [, count, unit]) => sum + Math.round(count * units[unit]), 0);
  return text.startsWith('−') ? 0 - us : us;
}
const termOf = (text, unit = 'ms') => amountOf(`${text} ${unit}`);
const termsIn = (text, unit) => text.match(new RegExp(number, 'g')).map((term) => termOf(term, unit));
const roundTo = (us, unitUs) => Math.sign(us) * Math.round(Math.abs(us) / unitUs) * unitUs;
const isNear = (us, recordedUs, toleranceUs) => Math.abs(us - recordedUs) <= toleranceUs + 1e-6;
const sumOf = (terms) => terms.reduce((sum, term) => sum + term, 0);
const sorted = (terms) => terms.toSorted((a, b) => a - b);
const meanOf = (terms) => sumOf(terms) / terms.length;
const averages = {
  mean: meanOf,
  median: (terms) => meanOf(sorted(terms).slice((terms.length - 1) >> 1, (terms.length >> 1) + 1)),
  'trimmed mean': (terms) => meanOf(sorted(terms).slice(1, -1)),
};
/** The last digit of a rounded duration: it has three, or from one minute on two units. */
const lastDigitOf = (us) =>
  Math.abs(us) >= 60e6
    ? Math.abs(us) < 3_600e6
      ? 1e6
      : 60e6
    : Math.max(10, 10 ** (`${Math.round(Math.abs(us))}`.length - 3));

const lineAt = ({ history }, id, atUs) =>
  history.findLast(({ kind, node, trueUs }) => kind === 'clock.line' && node === id && trueUs <= atUs);

function labelsOf(picture) {
  if (picture === undefined) return [];
  if (picture.kind === 'offsets')
    return [...picture.rows.map(({ label, text }) => `${label} ${text}`), picture.mean?.text, picture.heading];
  if (picture.kind === 'chart') {
    const lines = picture.lines.map(({ name, label }) => (picture.dots ? `the line is at ${name}` : label));
    // The ticks of an axis are a scale, and a mark repeats the user's command.
    return [...lines, picture.title];
  }
  const { lanes, arrows, marks } = picture.diagram ?? picture;
  const shown = picture.groups?.slice(0, picture.count).flatMap((group) => group.marks) ?? marks;
  const nameOf = (id) => lanes.find((lane) => lane.id === id).name;
  return [
    ...[...lanes, ...arrows].map(({ label }) => label),
    ...shown
      .filter(({ atUs }) => atUs <= (picture.untilUs ?? atUs))
      .map(({ node, text, effect }) => (effect === undefined ? text : `${nameOf(node)} moves by ${effect}`)),
  ];
}

/** `rules` maps a pattern to a check of its numbers. Returns how many patterns it has checked. */
function read(run, steps, rules) {
  const patterns = Object.entries(rules).map(([source, check]) => [
    new RegExp(
      source.replaceAll(/[#@%]/g, (sign) => placeholders[sign]),
      'g',
    ),
    check,
  ]);
  let count = 0;
  for (const { picture, working = [], text, note } of steps) {
    // A diagram has the results of the calculations below it.
    const { givens = [], results = [] } = Object.groupBy(labelsOf(picture), (label) =>
      /moves by/.test(label) ? 'results' : 'givens',
    );
    const printed = [...givens, ...working, ...results, text, note].filter(Boolean).map(plain);
    const where = `in ${JSON.stringify(printed)} of ${run.context}`;
    for (let line of printed) {
      for (const [pattern, check] of patterns)
        line = line.replace(pattern, (match, ...groups) => {
          if (!check(...groups.slice(0, -2))) expect.fail(`"${match}" does not follow ${where}`);
          count += 1;
          return '';
        });
      // A digit after a letter belongs to a name, such as T0.
      if (/(?<![A-Za-z\d])\d/.test(line.replaceAll('RTT / 2', ''))) expect.fail(`"${line}" has no source ${where}`);
    }
  }
  return count;
}

/** The student's notes. A quantity that is printed again must have the same value. */
function createNotes() {
  const notes = {};
  const note = (name, us) => {
    notes[name] ??= us;
    return notes[name] === us;
  };
  return { notes, note };
}

/** The offset of a reply's clock by the textbook's formula, with the receiver's unfinished slew counted as done. */
function offsetFrom(run, { message, to, endUs, end }) {
  const request = run.messages.findLast(
    (one) => one.from === to && one.to === end.from && one.endUs <= endUs && isRequestOf(one.message, message),
  );
  const line = lineAt(run, to, endUs - 1);
  const boundUs = (endUs - request.sentUs) / 2;
  return {
    us: message.clock + boundUs - end.clockUs - pendingAt(line, endUs),
    boundUs,
    endUs,
    gainPpm: message.frequency - line.frequencyPpm,
  };
}
const isRequestOf = (request, reply) =>
  reply.kind === 'cristian.reply'
    ? request.kind === 'cristian.request' && request.attempt === reply.attempt
    : request.kind === 'berkeley.poll' && request.round === reply.round && request.probe === reply.probe;

/** The rules of a fitted line that gives `us`. Its newest dot must be where the formula puts a recent exchange. */
function fitRules(run, event, steps, { notes, note }, resultOf, unitUs) {
  const lines = run.history.filter(
    (e) => e.kind === 'clock.fitted' && e.node === event.node && e.trueUs === event.trueUs,
  );
  const chart = steps.find(({ picture }) => picture?.dots)?.picture;
  const line = lines.find(({ of }) => event.of === of || chart?.title.startsWith(`${run.nodeLabels.nameOf(of)}’s`));
  if (steps.length > 1)
    expect(chart !== undefined, `a line at ${event.trueUs} of ${run.context}`).toBe(lines.length > 0);
  if (chart !== undefined) {
    const replies = run.messages.filter(
      ({ name, from, to, endUs, outcome }) =>
        /REPLY|REPORT/.test(name) &&
        from === line.of &&
        to === event.node &&
        outcome === 'received' &&
        endUs <= event.trueUs,
    );
    const dot = chart.dots.at(-1);
    const offsets = replies.slice(-12).map((reply) => offsetFrom(run, reply));
    // The clocks also drift apart during the exchange.
    const maxDrift = Math.max(1e-3, (2.1 * run.clockSettings.berkeley.rho) / 1e6);
    // A dot allows for the drift until the decision, at the line's rate and with both rate corrections.
    const isIt = ({ us, boundUs, endUs, gainPpm }) =>
      isNear(dot.boundUs, boundUs, 5 + boundUs * maxDrift) &&
      isNear(dot.us, us + ((event.trueUs - endUs) * (line.rate + gainPpm)) / 1e6, 500 + boundUs * maxDrift);
    expect(offsets.some(isIt), `${JSON.stringify([dot, offsets])} at ${event.trueUs} of ${run.context}`).toBe(true);
    expect(chart.lines[0].points.map(({ us }) => us)).toEqual([resultOf(line.of), resultOf(line.of)]);
  }
  return {
    'the line is at #': (text) =>
      isNear(amountOf(text), resultOf(line.of), unitUs / 2) && note(run.nodeLabels.nameOf(line.of), amountOf(text)),
    'its last % exchanges': (count) => Number(count) === line.exchanges,
    'The picture has % dots': (count) => Number(count) === chart.dots.length,
    '(?:The line gives [^:]*:|moves the line to) #': (text) => amountOf(text) === notes[run.nodeLabels.nameOf(line.of)],
  };
}

function roundRules(run, event, steps) {
  const student = createNotes();
  const { notes, note } = student;
  const { nameOf } = run.nodeLabels;
  const leader = nameOf(event.node);
  const samples = run.history.filter(
    (e) => e.kind === 'berkeley.sampled' && e.node === event.node && e.trueUs === event.trueUs,
  );
  const offsets = new Map([[leader, 0], ...samples.map(({ of, offset }) => [nameOf(of), offset])]);
  const sizeUs = Math.max(...[...offsets.values()].map((us) => Math.abs(event.average - us)));
  const [unitUs, unit] = sizeUs >= 10e6 ? [10_000, 's'] : [sizeUs > 10_000 ? 1_000 : 10, 'ms'];
  const names = [...offsets.keys()].join('|');
  const rule = '(mean|median|trimmed mean)';
  const others = () =>
    [...offsets.keys()].filter((name) => name !== leader && name in notes).map((name) => notes[name]);
  /** The offsets that the picture does not call left out. */
  const terms = () =>
    event.counted.map(({ of }) => (of === event.node ? (notes.vote ?? notes[leader]) : notes[nameOf(of)]));
  const averageOf = (name, values) => roundTo(averages[name](values), unitUs);
  const isResult = (name, values, sign, text) =>
    amountOf(text) === averageOf(name, values) && (sign === '=') === (amountOf(text) === averages[name](values));
  const isVote = (us) =>
    isNear(us, event.counted.find(({ of }) => of === event.node).offset, unitUs) && note('vote', us);
  const isAverage = (name, us) =>
    us === averageOf(name, terms()) && isNear(us, event.average, unitUs) && note('average', us);
  /** The exchanges with a member in this round, by the leader's clock, with times that count from each poll. */
  function exchangesWith(name) {
    const isOwn = (m) => m.message.round === event.round && m.sentUs < event.trueUs && m.sentUs > event.trueUs - 5e6;
    const polls = run.messages.filter(
      (m) => m.name === 'POLL' && m.from === event.node && nameOf(m.to) === name && isOwn(m),
    );
    const targetAt = (atUs) => atUs + targetErrorAt(lineAt(run, event.node, atUs - 1), atUs);
    const exchanges = polls.map((poll) => {
      const report = run.messages.find(
        (m) =>
          m.name === 'REPORT' &&
          m.from === poll.to &&
          m.sentUs === poll.endUs &&
          m.message.probe === poll.message.probe,
      );
      if (report?.outcome !== 'received' || report.endUs > event.trueUs) return { ownUs: Infinity };
      return {
        reportedUs: report.message.clock - targetAt(poll.sentUs),
        ownUs: targetAt(report.endUs) - targetAt(poll.sentUs),
      };
    });
    return exchanges.sort((a, b) => a.ownUs - b.ownUs);
  }
  const isCounted = (values) => `${sorted(values)}` === `${sorted(terms())}`;
  return {
    ...fitRules(run, event, steps, student, (id) => offsets.get(nameOf(id)), unitUs),
    [`^(${names}) #(?: \\(#\\))?(, left out)?(?:, counts as #)?$`]: (name, text, long, _, vote) =>
      isNear(amountOf(text), offsets.get(name), unitUs / 2) &&
      note(name, amountOf(text)) &&
      (long === undefined || amountOf(long) === roundTo(Math.abs(amountOf(text)), lastDigitOf(amountOf(text)))) &&
      (vote === undefined || isVote(amountOf(vote))),
    '^group’s time = median of (.*) ([=≈]) #$': (list, sign, text) =>
      termsIn(list, unit).every((us) => others().includes(us)) &&
      isResult('median', termsIn(list, unit), sign, text) &&
      isVote(amountOf(text)),
    'the group’s time, #, not as 0': (text) => amountOf(text) === notes.vote,
    'Its own offset is 0': () => notes.vote === undefined,
    [`^${rule} #$`]: (name, text) => isAverage(name, amountOf(text)),
    '^mean = \\((.*)\\) / % = @ / % ([=≈]) #$': (list, count, sum, again, sign, text) => {
      const values = termsIn(list, unit);
      const isSum = termOf(sum, unit) === sumOf(values) && [count, again].every((n) => Number(n) === values.length);
      return isCounted(values) && isSum && isResult('mean', values, sign, text) && isAverage('mean', amountOf(text));
    },
    [`^${rule} of (.*) ([=≈]) #$`]: (name, list, sign, text) =>
      isCounted(termsIn(list, unit)) &&
      isResult(name, termsIn(list, unit), sign, text) &&
      isAverage(name, amountOf(text)),
    [`^(${names}): @ \\+ @ / 2 − @(?: = #)?(?: ≈ #)?$`]: (name, reported, roundTrip, own, exact, rounded = exact) => {
      const [shortest] = exchangesWith(name);
      const us = termOf(reported) + termOf(roundTrip) / 2 - termOf(own);
      const areRecorded =
        isNear(termOf(reported), shortest.reportedUs, 25) &&
        [roundTrip, own].every((text) => isNear(termOf(text), shortest.ownUs, 15));
      return (
        areRecorded &&
        (exact === undefined || amountOf(exact) === us) &&
        amountOf(rounded) === roundTo(us, unitUs) &&
        note(name, amountOf(rounded))
      );
    },
    '(\\w+) % times': (name, count) => exchangesWith(name).length === Number(count),
    [`^(${names}): @ − @ = #`]: (name, first, second, text) =>
      termOf(first, unit) === notes.average &&
      termOf(second, unit) === notes[name] &&
      amountOf(text) === notes.average - notes[name],
    [`^(${names}) moves by #$`]: (name, text) => amountOf(text) === notes.average - notes[name],
    '[Rr]ound %': (count) => Number(count) === event.round,
    [`${rule} of (?:the other )?%(?: members?)?`]: (_, count) => Number(count) === event.counted.length,
    // `test/helpers/swarm/clock-oracle.ts` compares these counts with the nodes and the arrows that they stand for.
    '% (?:members|messages?)': (count) => Number(count) < run.nodeLabels.nodes.length,
  };
}

function exchangeRules(run, event, steps) {
  const student = createNotes();
  const { notes, note } = student;
  const samples = run.history.filter(
    (e) => e.kind === 'cristian.sampled' && e.node === event.node && e.trueUs <= event.trueUs,
  );
  const { marks } = steps[0].picture;
  const sample = samples.findLast(({ trueUs }) => trueUs === marks[2].atUs);
  const recorded = { T0: sample.clockUs - sample.roundTrip, Ts: sample.server, T1: sample.clockUs };
  const result = () => notes.adjustment - (notes.slew ?? 0);
  return {
    ...fitRules(run, event, steps, student, () => event.by, 10),
    // The three readings count from one whole second.
    '^(T0|Ts|T1) = #$': (name, text) => {
      const originUs = roundTo(recorded[name] - amountOf(text), 1e6);
      return (
        note('origin', originUs) && isNear(originUs + amountOf(text), recorded[name], 15) && note(name, amountOf(text))
      );
    },
    '^RTT = T1 − T0 = @ − @ = #$': (t1, t0, text) =>
      termOf(t1) === notes.T1 &&
      termOf(t0) === notes.T0 &&
      note('RTT', notes.T1 - notes.T0) &&
      amountOf(text) === notes.RTT,
    '^new time = Ts \\+ RTT / 2 = @ \\+ @ / 2 = #$': (ts, roundTrip, text) =>
      termOf(ts) === notes.Ts &&
      termOf(roundTrip) === notes.RTT &&
      note('time', notes.Ts + notes.RTT / 2) &&
      amountOf(text) === notes.time,
    '±RTT / 2 = ±#': (text) => amountOf(text) === notes.RTT / 2,
    '= new time − T1 = @ − @ = #$': (time, t1, text) =>
      termOf(time) === notes.time &&
      termOf(t1) === notes.T1 &&
      note('adjustment', notes.time - notes.T1) &&
      amountOf(text) === notes.adjustment,
    'unfinished slew = @ − @ = #$': (adjustment, slew, text) =>
      termOf(adjustment) === notes.adjustment &&
      isNear(termOf(slew), pendingAt(lineAt(run, event.node, sample.trueUs - 1), sample.trueUs), 2_500) &&
      note('slew', termOf(slew)) &&
      amountOf(text) === result(),
    'appeared to be #(?: \\(#\\))? (ahead of|behind)': (text, long, side) =>
      amountOf(text) === (side === 'behind' ? notes.adjustment : -notes.adjustment) &&
      (long === undefined || amountOf(long) === roundTo(amountOf(text), lastDigitOf(amountOf(text)))),
    // Only a sentence that sets the formula aside may have another result.
    'combines its % exchanges\\.(?: It adjusted its clock by #)?': (count, text) =>
      Number(count) === event.samples && (text === undefined || isNear(amountOf(text), event.by, 5)),
    'adjusted its clock by #': (text) =>
      amountOf(text) === result() && isNear(result(), event.by, 20 + notes.RTT / 1_000),
    'of % exchanges': (count) => Number(count) === event.samples,
  };
}

/** A selection, an adoption and a program's adjustment have no formula, so all their numbers are givens. */
function givenRules(run, event) {
  const { truechimers = [], falsetickers = [] } = event;
  const sampleOf = (name) =>
    run.history.findLast(
      (e) =>
        e.kind === 'marzullo.sampled' &&
        e.node === event.node &&
        e.trueUs <= event.trueUs &&
        run.nodeLabels.nameOf(e.of) === name,
    );
  return {
    '^(\\w+):? # ±#': (name, offset, bound) =>
      isNear(amountOf(offset), sampleOf(name).offset, 5) && isNear(amountOf(bound), sampleOf(name).error, 5),
    '(?:^|its clock by )#': (text) => isNear(amountOf(text), event.by, 5),
    '% of % servers': (followed, all) =>
      Number(followed) === truechimers.length && Number(all) === truechimers.length + falsetickers.length,
    '% (?:members|messages?)': (count) => Number(count) < run.nodeLabels.nodes.length,
  };
}

function rulesOf(run, correction, steps) {
  const { kind, node, trueUs } = correction.event;
  const event = run.history.find((e) => e.kind === kind && e.node === node && e.trueUs === trueUs);
  return ({ round: roundRules, exchange: exchangeRules }[correction.kind] ?? givenRules)(run, event, steps);
}

/** Reads a correction in Step through, and then, with empty notes, as the Clocks view has it. */
export function recalculateCorrection(run, correction) {
  if (correction.kind === 'refusal') return 0;
  const { subject, outcome, picture, working, key, story } = explainCorrection(correction, run.nodeLabels);
  const whole = [{ picture, working, text: `${subject}: ${outcome}`, note: key }];
  return sumOf([story.steps, whole].map((steps) => read(run, steps, rulesOf(run, correction, steps))));
}

function convergenceRules(run, convergence) {
  const { samples, starts, togetherUs, limits } = convergence;
  const labelsUs = [];
  const errorsAt = ({ atUs, errorsUs }) =>
    run.nodeLabels.nodes.flatMap(({ id }, i) => (errorsUs[i] === null ? [] : errorAt(lineAt(run, id, atUs), atUs)));
  const spreadAt = (sample) => Math.max(...errorsAt(sample)) - Math.min(...errorsAt(sample));
  return {
    '^(\\w+) was #$': (name, text) => {
      const column = run.nodeLabels.nodes.findIndex((node) => node.name === name);
      const { id } = run.nodeLabels.nodes[column];
      const { atUs } =
        starts.find(({ node }) => node === id) ?? samples.find(({ errorsUs }) => errorsUs[column] !== null);
      const us = errorAt(lineAt(run, id, atUs), atUs);
      labelsUs.push(amountOf(text));
      return isNear(amountOf(text), us, 501 + lastDigitOf(us) / 2);
    },
    'within #': (text) => amountOf(text) === limits.inSyncUs,
    'moved up to # apart': (text) => {
      const us = Math.max(...samples.map(spreadAt));
      return isNear(amountOf(text), us, 1_002 + lastDigitOf(us) / 2);
    },
    '# apart': (text) =>
      labelsUs.some((high) => labelsUs.some((low) => roundTo(high - low, lastDigitOf(high - low)) === amountOf(text))),
    'after % (?:round|reading)s? \\(#': (count, text) => {
      const counted = countRounds(run, convergence);
      return Number(count) === counted.count && isNear(amountOf(text), togetherUs - counted.firstUs, 1e5);
    },
  };
}

/** Reads the chart of a convergence, its corrections, and their figures in the report. */
export function recalculateConvergence(run, convergence) {
  const { corrections } = convergence;
  const [chart, ...figures] = convergenceExplainer.figures(convergence, run.nodeLabels, 760);
  return sumOf([
    read(run, [chart], convergenceRules(run, convergence)),
    ...corrections.map((correction) => recalculateCorrection(run, correction)),
    ...figures.map((figure, i) => read(run, [figure], rulesOf(run, corrections[i], [figure]))),
  ]);
}
