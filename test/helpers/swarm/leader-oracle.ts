/** Checks all that is told of an election, a partition or a switch of a `journalRun` against its history. */
import { expect } from 'vitest';
import { decodeReason } from '../../../shared/core/reasons.ts';
import { titleOf } from '../../../shared/monitor/sentences/algorithms.ts';
import { tellerOf } from '../../../shared/monitor/steps/tell.ts';
import { describeReason } from '../../../shared/runtime/sentences/reasons.ts';
import { plain } from '../sim/stories.ts';
import { areSame, changeRules, cutRules, expectTrue, idsIn, spanOf, trueCutsAt } from './change-oracle.ts';
import { expectRecordedArrows, microsecondsOf, trueStateAt } from './journal-run.ts';

const membersOf = ({ cast }) => cast.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
const leadKinds = ['election.elected', 'election.stepped-down', 'node.started'];

/** The running members that believe that they lead, after the events of `atUs`. */
const trueLeadersAt = (run, atUs) =>
  membersOf(run).filter((node) => {
    const last = run.history.findLast((e) => e.node === node && e.trueUs <= atUs && leadKinds.includes(e.kind));
    return last?.leader === node && trueStateAt(run, node, atUs) === 'running';
  });

/** The console notices a pause, and its end, with its next snapshot. */
const aroundPauses = (run, atUs) =>
  run.states.some(({ state }) => state === 'paused') ? [atUs, atUs - 110_000, atUs + 110_000] : [atUs];

function leaderRules(run, opening, atUs) {
  const are = (ids) => aroundPauses(run, atUs).some((us) => areSame(ids, trueLeadersAt(run, us)));
  return [
    [new RegExp(`^${opening}, there is no leader$`), () => are([])],
    [new RegExp(`^${opening}, (.+) (?:is the only leader|lead at the same time)$`), (names) => are(idsIn(run, names))],
  ];
}

/** The sentences about the marks of one group. */
function markRules(run, marks, episode) {
  const all =
    (isTrue) =>
    (names, ...rest) =>
      areSame(
        idsIn(run, names),
        marks.map(({ node }) => node),
      ) && marks.every((mark) => isTrue(mark, ...rest));
  const recorded = (kind, isIt = () => true) =>
    all(({ node, atUs }, ...rest) =>
      run.history.some((e) => e.kind === kind && e.node === node && e.trueUs === atUs && isIt(e, ...rest)),
    );
  const enters = (state, withinUs = 0) =>
    all(({ node, atUs }) =>
      run.states.some((one) => one.node === node && one.state === state && Math.abs(one.atUs - atUs) <= withinUs),
    );
  const idOf = (name) => idsIn(run, name)[0];
  function hasWaited({ node, atUs }, length, request, reply) {
    const sent = run.messages.filter(({ from, name, sentUs }) => from === node && name === request && sentUs < atUs);
    const steps = run.history.filter(
      (e) => e.node === node && ['election.started', 'heartbeat.suspected'].includes(e.kind),
    );
    const timesUs = request ? sent.map(({ sentUs }) => sentUs) : steps.map(({ trueUs }) => trueUs);
    const sinceUs = timesUs.findLast((us) => spanOf(atUs - us) === length);
    const isAnswer = ({ to, name, outcome, endUs, sentUs }) =>
      to === node &&
      name === reply &&
      outcome === 'received' &&
      sentUs >= episode.fromUs &&
      sinceUs < endUs &&
      endUs <= atUs;
    return sinceUs !== undefined && !run.messages.some(isAnswer);
  }
  return [
    [/^(.+) (?:goes|go) down$/, enters('down')],
    [/^(.+) (?:is paused|are paused|becomes? unreachable)$/, enters('paused', 110_000)],
    [/^(.+) responds? again$/, enters('running', 110_000)],
    [/^(.+) starts? up$/, recorded('node.started')],
    [/^(.+) gets? no heartbeat from the leader$/, recorded('heartbeat.suspected', ({ why }) => why === 'missed')],
    [/^(.+) cannot connect to the leader$/, recorded('heartbeat.suspected', ({ why }) => why === 'unreachable')],
    [
      /^(.+) (?:has|have) a higher id than (\w+)$/,
      recorded('election.started', (e, name) => decodeReason(e.why).peer === idOf(name) && e.node > idOf(name)),
    ],
    [
      /^(.+) (?:has|have) no leader$/,
      recorded('election.started', ({ why }) => decodeReason(why).kind === 'no-leader'),
    ],
    [/^(.+) starts? an election$/, recorded('election.started')],
    [
      /^(.+) gets? a message from an earlier election$/,
      recorded(
        'message.received',
        (e) =>
          e.trueUs - e.delayUs <= episode.fromUs ||
          run.messages.some((m) => m.endUs === e.trueUs && m.sentUs <= episode.fromUs),
      ),
    ],
    [/^(.+) (?:has|have) waited ([\d.]+ m?s)(?: since sending (\w+))?(?:: no (\w+))?$/, all(hasWaited)],
    [/^(.+) suspects? (\w+)$/, recorded('heartbeat.suspected', ({ peer }, name) => peer === idOf(name))],
    [/^(.+) steps? down$/, recorded('election.stepped-down')],
    [
      /^(.+) becomes? the leader \(term (\d+)\)$/,
      recorded('election.elected', (e, term) => e.leader === e.node && e.term.number === +term),
    ],
    [/^(.+) follows? (\w+)$/, recorded('election.elected', ({ leader }, name) => leader === idOf(name))],
    [/^(.+) switch(?:es)?$/, recorded('node.switched')],
    [/^(.+) opens? the new lock$/, recorded('node.opened')],
  ];
}

const outcomePatterns = {
  'lost undefined': /^(is|are) lost$/,
  'lost cut': /^(is|are) blocked by the partition$/,
  'lost receiver-down': /^(does|do) not arrive, because (\w+ is|they are) down$/,
  'lost sender-down': /^(is|are) lost, because (its|their) sender goes down$/,
  'lost undelivered': /^cannot be delivered$/,
  'late paused': /^waits?, because (\w+ is|they are) paused$/,
  'late undefined': /^(is|are) still on (its|their) way$/,
};

/** The sentences about arrows that are known to be true. */
function arrowRules(run, arrows) {
  const links = arrows.map(({ from, to }) => `${from} ${to}`);
  const linksOf = (senders, receivers) =>
    idsIn(run, senders).flatMap((from) => idsIn(run, receivers).map((to) => `${from} ${to}`));
  const haveLabel = (text) => arrows.every(({ label }) => label === text);
  function haveFate(count, receivers, predicate) {
    const same = arrows.filter(({ outcome, reason }) => outcomePatterns[`${outcome} ${reason}`]?.test(predicate));
    return (
      areSame(
        idsIn(run, receivers),
        same.map(({ to }) => to),
      ) && same.length === Number(count ?? same.length)
    );
  }
  return [
    [/^(?:The|(\d+)) messages? to (.+?) ((?:is|are|does|do|cannot|waits?)\b.*)$/, haveFate],
    [
      /^(.+) send (\d+) (.+) messages$/,
      (names, n, label) =>
        areSame(
          idsIn(run, names),
          arrows.map(({ from }) => from),
        ) &&
        arrows.length === +n &&
        haveLabel(label),
    ],
    [
      /^(.+?) sends? (.+?) to (.+)$/,
      (names, label, rest) =>
        haveLabel(label) &&
        areSame(
          links,
          `${names} to ${rest}`.split('; ').flatMap((part) => linksOf(...part.split(' to '))),
        ),
    ],
  ];
}

/** The sentences about a list on a ring. `messages` are those of the picture. */
function ringRules(run, messages, arrows) {
  const idOf = (name) => idsIn(run, name)[0];
  const last = messages.at(-1);
  const list = last?.message.list ?? [];
  function areSkipped(text = '') {
    const members = membersOf(run);
    const onward = [...members.filter((id) => id > last.from), ...members.filter((id) => id <= last.from)];
    const states = { down: ['down', 'starting'], paused: ['paused'], unreachable: ['paused'] };
    const isInState = ([, name, state]) =>
      aroundPauses(run, last.sentUs).some((us) => states[state].includes(trueStateAt(run, idOf(name), us)));
    const skipped = text === '' ? [] : idsIn(run, text.replaceAll(/ \(\w+\)/g, ''));
    return (
      areSame(skipped, onward.slice(0, onward.indexOf(last.to))) &&
      [...text.matchAll(/(\w+) \((\w+)\)/g)].every(isInState)
    );
  }
  return [
    [
      /^(\w+) (starts a list with its id|adds its id)?(?:, | and )?(?:skips (.+) and )?sends ELECTION \[(.+)\] to (\w+)$/,
      (from, growth, skipped, ids, to) =>
        last.from === idOf(from) &&
        last.to === idOf(to) &&
        list.join(', ') === ids &&
        areSkipped(skipped) &&
        (!growth || (list.at(-1) === last.from && growth.startsWith('starts') === (list.length === 1))),
    ],
    [
      /^The list is back at (\w+), which started it$/,
      (name) => last.outcome === 'received' && last.to === idOf(name) && list[0] === last.to,
    ],
    [/^(\w+) has the highest id on it$/, (name) => Math.max(...list) === idOf(name)],
    [
      /^(\w+) sends COORDINATOR with id (\d+) around the ring$/,
      (name, id) =>
        messages.some((one) => one.from === idOf(name)) && Math.max(...list) === +id && last.name === 'COORDINATOR',
    ],
    [
      /^It passes (.+)$/,
      (names) =>
        areSame(
          idsIn(run, names),
          messages.filter(({ outcome }) => outcome === 'received').map(({ to }) => to),
        ),
    ],
    arrowRules(
      run,
      arrows.filter(({ sentUs, to }) => sentUs === last?.sentUs && to === last.to),
    )[0],
  ];
}

const healAfter = (run, fromUs) =>
  run.edits
    .filter((line) => line.endsWith(' heal'))
    .map((line) => microsecondsOf(line.split(' ')[0]))
    .find((us) => us > fromUs);

/** The messages of an election are those of any election algorithm that were sent while it lasted. */
const messagesOf = (run, { fromUs, toUs }) =>
  run.messages.filter(
    ({ message, sentUs }) =>
      /^(bully|ring|chang-roberts|hirschberg-sinclair|timed)\./.test(message.kind) &&
      fromUs <= sentUs &&
      sentUs <= toUs,
  );

function electionRules(run, election) {
  const { fromUs, toUs, durationUs, partition, cause } = election;
  const untilUs = Math.min(toUs, (nextStartOf(run, election)?.trueUs ?? Infinity) - 1);
  const sent = messagesOf(run, election);
  const delivered = sent.filter(({ outcome, endUs }) => outcome === 'received' && endUs <= toUs).length;
  const during = (kind) => run.history.filter((e) => e.kind === kind && fromUs <= e.trueUs && e.trueUs <= untilUs);
  const results = during('election.elected').filter(({ node }) => membersOf(run).includes(node));
  const lasted = (text) =>
    results.length > 0 ? text === spanOf(results.at(-1).trueUs - fromUs) : text === spanOf(election.durationUs);
  const ownResult = (id) =>
    run.history.findLast((e) => e.kind === 'election.elected' && e.node === id && e.leader === id && e.trueUs <= toUs);
  const haveWon = (names) =>
    names === 'no node' ? results.every(({ node, leader }) => node !== leader) : idsIn(run, names).every(ownResult);
  // An election that a partition has caused can begin just after the heal.
  const lastCutUs = (partition?.healedUs ?? Infinity) - 1;
  const cutUs = partition === null ? cause?.fromUs : Math.min(lastCutUs, Math.max(fromUs, partition.fromUs));
  const aftermathUs = run.journal.episodes.find(({ id }) => id === partition?.id)?.toUs;
  const [first] = during('election.started');
  return [
    [
      /^An election is running$|^It has not ended yet$|^The election had not ended at this point$/,
      () => !election.isOver,
    ],
    [
      /^In the end, (.+) won the (.+) election(?: \(terms? (.+)\))?$/,
      (names, title, terms) =>
        haveWon(names) &&
        title === titleOf(election.algorithm) &&
        (names === 'no node' ||
          areSame(
            terms.split(/, | and /).map(Number),
            idsIn(run, names).map((id) => ownResult(id).term.number),
          )),
    ],
    [/^(.+) won(?: in (.+))?$/, (names, time) => haveWon(names) && (!time || lasted(time))],
    [/^it took (.+) and (\d+) messages?$/, (time, n) => lasted(time) && +n === sent.length],
    [/^(\d+) of these (?:was|were) delivered$/, (n) => +n === delivered],
    [/^(\d+) messages? delivered$/, (n) => +n === sent.length && +n === delivered],
    [/^(\d+) messages? sent, (\d+) delivered$/, (n, m) => +n === sent.length && +m === delivered],
    [
      /^(\w+) started the election: (.+)$/,
      (name, why) =>
        idsIn(run, name)[0] === first.node && why === describeReason(decodeReason(first.why), run.cast.nameOf),
    ],
    [
      /^(.+) still led( across the partition)?$/,
      (names, across) =>
        idsIn(run, names).every(
          (id) =>
            aroundPauses(run, fromUs + durationUs).some((us) => trueLeadersAt(run, us).includes(id)) &&
            (!across || trueCutsAt(run, cutUs).some((link) => link.startsWith(`${id} `))),
        ),
    ],
    [/^the network was partitioned$/, () => trueCutsAt(run, cutUs).length > 0],
    [/^The partition ended (.+) after this election began$/, (time) => time === spanOf(healAfter(run, cutUs) - fromUs)],
    ...leaderRules(run, 'After that', aftermathUs),
    // An election can outlast the partition that caused it, and run into another. Only the first is described.
    ...(cutUs <= fromUs ? cutRules(run, cutUs) : []),
    ...(cause === null ? [] : changeRules(run, cause)),
  ];
}

function partitionRules(run, { fromUs, toUs, rivals }, text) {
  const next = run.journal.episodes.find((one) => one.kind === 'partition' && one.fromUs > fromUs)?.fromUs ?? Infinity;
  const healedUs = healAfter(run, fromUs) <= next ? healAfter(run, fromUs) : undefined;
  const lastUs = healedUs === undefined ? toUs : healedUs - 1;
  return [
    [/^[Tt]he partition ended after (.+)$/, (time) => time === spanOf(healedUs - fromUs)],
    // `expectTruePartition` checks these facts.
    [
      /^(.+) led at the same time(?: for (.+))?$/,
      (names, time) =>
        areSame(idsIn(run, names), rivals.nodes) && time === (rivals.forUs === null ? undefined : spanOf(rivals.forUs)),
    ],
    ...leaderRules(run, 'At that moment', (text.startsWith('The partition ended') ? healedUs : fromUs) - 1),
    ...leaderRules(run, healedUs === undefined ? 'With the links still cut' : 'At the end of the partition', lastUs),
    ...leaderRules(run, 'After that', toUs),
    ...cutRules(run, fromUs),
  ];
}

function switchRules(run, { fromUs, toUs, cause, setup }) {
  const hasSwitched = (node) =>
    run.history.some(
      (e) =>
        e.kind === 'node.switched' &&
        e.node === node &&
        fromUs <= e.trueUs &&
        e.trueUs <= toUs &&
        ['number', 'election', 'clock', 'mutex'].every((key) => e[key] === setup[key]),
    );
  return [
    [
      /^(.+) did not switch at that time$/,
      (names) =>
        areSame(
          idsIn(run, names),
          membersOf(run).filter((node) => !hasSwitched(node)),
        ),
    ],
    ...changeRules(run, cause),
  ];
}

/** `sent: 10 ELECTION + 6 OK = 16 messages`, and the like. */
function workingRules(run, episode, drawn, shown) {
  const sent = messagesOf(run, episode);
  const deliveredOf = (some) => some.filter(({ outcome, endUs }) => outcome === 'received' && endUs <= episode.toUs);
  const ofList = sent.filter(({ message }) => message.initiator === shown[0]?.message.initiator);
  function counts(label, terms = '', total) {
    const some = { delivered: deliveredOf(sent), 'this list': deliveredOf(ofList) }[label] ?? sent;
    const byName = [...Map.groupBy(some, ({ name }) => name)].map(([name, { length }]) => `${length} ${name}`);
    return +total === some.length && byName.join(' + ') === terms;
  }
  const lists = [...Map.groupBy(deliveredOf(sent), ({ message }) => message.list?.[0]).values()].map(
    ({ length }) => length,
  );
  const haveLists = (n, each, total) =>
    +n === lists.length && +total === deliveredOf(sent).length && each === lists.join(' + ');
  return [
    [
      /^max\((.+)\) = (\d+)$/,
      (ids, id) => ids === drawn.at(-1).message.list.join(', ') && +id === Math.max(...drawn.at(-1).message.list),
    ],
    [
      /^(\d+) initiators × (\d+) = (\d+) messages$/,
      (n, each, total) => haveLists(n, Array(+n).fill(each).join(' + '), total),
    ],
    [/^(\d+) initiators: (.+) = (\d+) messages$/, haveLists],
    [/^(?:(sent|delivered|this list): )?(?:(.+) = )?(\d+) messages?$/, counts],
    [/^(?:(sent|delivered|this list): )?((\d+) \S+) messages?$/, counts],
  ];
}

function noteRules(run, episode, drawn) {
  const initiators = new Set(messagesOf(run, episode).flatMap(({ message }) => message.list?.[0] ?? []));
  return [
    [
      /^Showing only messages to and from (.+)$/,
      (names) => drawn.every(({ from, to }) => idsIn(run, names).some((id) => id === from || id === to)),
    ],
    [/^(\d+) nodes each sent a list$/, (n) => +n === initiators.size],
    [/^Only (\w+)’s is shown$/, (name) => drawn.every(({ message }) => message.list[0] === idsIn(run, name)[0])],
    [/^Showing the first (\d+) messages$/, (n) => drawn.length === +n],
  ];
}

const rulesByKind = { election: electionRules, partition: partitionRules, switch: switchRules };
export const isLeaderEpisode = ({ kind }) => kind in rulesByKind;
const sentencesIn = (text = '') =>
  plain(text)
    .split(/\.(?: |$)/)
    .filter(Boolean);
/** The sides of a partition, and the senders of a step, are separated by semicolons too. */
const clausesIn = (sentence) => sentence.split(/; (?=\d|it |the |only |[^;]* led)/);

/** A line between the lanes lies only between nodes that were cut off from each other. */
function expectTrueCut(run, episode, { lanes }, context) {
  const cuts = trueCutsAt(run, episode.partition?.fromUs ?? episode.fromUs);
  for (const [i, { id, isCutBelow }] of lanes.slice(0, -1).entries())
    if (isCutBelow)
      expect(cuts.includes(`${id} ${lanes[i + 1].id}`) || cuts.includes(`${lanes[i + 1].id} ${id}`), context).toBe(
        true,
      );
}

/** Returns all sentences. */
export function expectTrueTelling(whole, episode) {
  const run = upToNextElection(whole, episode);
  const context = `the ${episode.kind} at ${episode.fromUs} of ${run.context}`;
  const teller = tellerOf(episode);
  const figures = teller.figures(episode, run.cast, 700);
  const headline = teller.headline(episode, run.cast);
  const all = [{ text: headline }, ...figures, ...teller.story(episode, run.cast, 1_200).steps];
  const shown = expectRecordedArrows(run, figures[0].picture);
  for (const step of all) {
    const { text, picture = {}, working = [], note } = step;
    const drawn = expectRecordedArrows(run, picture);
    const group = picture.groups?.[picture.count - 1];
    const rules = [
      ...(group?.kind === 'send' ? arrowRules(run, group.arrows) : group ? markRules(run, group.marks, episode) : []),
      ...(picture.kind === 'ring'
        ? ringRules(
            run,
            drawn.toSorted((a, b) => a.sentUs - b.sentUs),
            picture.arrows,
          )
        : []),
      ...rulesByKind[episode.kind](run, episode, text),
      ...(picture.kind === 'ring' ? markRulesOnRing(run, episode, figures[0].picture) : []),
    ];
    for (const clause of sentencesIn(text).flatMap(clausesIn)) expectTrue(clause, rules, context);
    for (const line of working) expectTrue(line, workingRules(run, episode, drawn, shown), context);
    for (const sentence of sentencesIn(note)) expectTrue(sentence, noteRules(run, episode, drawn), context);
    if (picture.diagram) expectTrueCut(run, episode, picture.diagram, context);
    if (figures.includes(step) && episode.kind === 'election' && !note)
      expect(drawn, context).toHaveLength(messagesOf(run, episode).length);
  }
  if (episode.kind === 'election' && episode.isOver && episode.winners.length > 0)
    for (const id of trueLeadersAt(run, episode.fromUs + episode.durationUs))
      expect(headline, context).toContain(run.cast.nameOf(id));
  return all.flatMap(({ text }) => sentencesIn(text));
}

/** The start of the next election. It can be in the same instant as the last arrival of this one. */
const nextStartOf = (run, { fromUs }) => {
  const next = run.journal.episodes.find((one) => one.kind === 'election' && one.fromUs > fromUs);
  return run.history.find(({ kind, trueUs }) => kind === 'election.started' && trueUs === next?.fromUs);
};

/** What becomes of a message after the next election has started is no part of this one. */
function upToNextElection(run, episode) {
  const { seq = Infinity, trueUs = Infinity } = nextStartOf(run, episode) ?? {};
  const messages = run.messages
    .filter(({ sentUs }) => sentUs < trueUs)
    .map((one) => (one.end?.seq > seq ? { ...one, outcome: 'flying', endUs: Infinity } : one));
  return { ...run, messages };
}

/** A ring has no marks, so a sentence about some nodes must be true of their marks in the diagram. */
function markRulesOnRing(run, episode, { diagram }) {
  return markRules(run, [], episode).map(([pattern], i) => [
    pattern,
    (names, ...rest) =>
      idsIn(run, names).every((id) =>
        diagram.marks.some(
          (mark) => mark.node === id && markRules(run, [mark], episode)[i][1](run.cast.nameOf(id), ...rest),
        ),
      ),
  ]);
}
