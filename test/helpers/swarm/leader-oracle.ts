/** Checks the facts and the pictures of an election, a partition or a switch of a `journalRun` against its history. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { decodeReason } from '../../../shared/core/reasons.ts';
import { describeFact } from '../../../shared/monitor/sentences/facts.ts';
import { headlineOf } from '../../../shared/monitor/steps/election/facts.ts';
import { summaryOf } from '../../../shared/monitor/steps/partition.ts';
import { explainerOf } from '../../../shared/monitor/steps/tell.ts';
import { cutLinksAt, healAfter } from './change-facts.ts';
import { areSame, arrowChecks, expectTrueFacts, expectTrueStep } from './fact-oracle.ts';
import { expectRecordedArrows, trueStateAt } from './journal-run.ts';

const membersOf = ({ nodeLabels }) => nodeLabels.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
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

const areLeaders = (run, ids, atUs) => aroundPauses(run, atUs).some((us) => areSame(ids, trueLeadersAt(run, us)));
const isReceived = ({ outcome }) => outcome === 'received';

/** Whether the history has this step of a node at the time of its mark. */
function isTrueMark(run, episode, { node, atUs }, step) {
  const recorded = (kind, isIt = () => true) =>
    run.history.some((e) => e.kind === kind && e.node === node && e.trueUs === atUs && isIt(e));
  const enters = (state, withinUs = 0) =>
    run.states.some((one) => one.node === node && one.state === state && Math.abs(one.atUs - atUs) <= withinUs);
  const sinceUs = atUs - step.us;
  const hasWaited = () =>
    step.request === undefined
      ? run.history.some(
          (e) =>
            e.node === node && e.trueUs === sinceUs && ['election.started', 'heartbeat.suspected'].includes(e.kind),
        )
      : run.messages.some(({ from, name, sentUs }) => from === node && name === step.request && sentUs === sinceUs);
  /** The replies that were sent before the end of the wait, and received after its beginning. */
  const replies = () =>
    messagesOf(run, episode).filter(
      (one) =>
        one.to === node && one.name === step.reply && isReceived(one) && one.sentUs < atUs && sinceUs < one.endUs,
    );
  const checks = {
    'goes-down': () => enters('down'),
    'is-paused': () => enters('paused', 110_000),
    'becomes-unreachable': () => enters('paused', 110_000),
    'responds-again': () => enters('running', 110_000),
    'starts-up': () => recorded('node.started'),
    'misses-heartbeat': () => recorded('heartbeat.suspected', ({ why }) => why === 'missed'),
    'cannot-connect': () => recorded('heartbeat.suspected', ({ why }) => why === 'unreachable'),
    'has-higher-id': () =>
      node > step.peer && recorded('election.started', ({ why }) => decodeReason(why).peer === step.peer),
    'has-no-leader': () => recorded('election.started', ({ why }) => decodeReason(why).kind === 'no-leader'),
    'starts-election': () => recorded('election.started'),
    'gets-late-message': () =>
      recorded(
        'message.received',
        (e) =>
          e.trueUs - e.delayUs <= episode.fromUs ||
          run.messages.some((m) => m.endUs === e.trueUs && m.sentUs <= episode.fromUs),
      ),
    waits: hasWaited,
    'gets-no-reply': () => hasWaited() && replies().length === 0,
    'gets-late-reply': () => hasWaited() && replies().length > 0 && replies().every(({ endUs }) => endUs > atUs),
    suspects: () => recorded('heartbeat.suspected', ({ peer }) => peer === step.peer),
    'steps-down': () => recorded('election.stepped-down'),
    wins: () => recorded('election.elected', ({ leader, term }) => leader === node && term.number === step.term),
    follows: () => recorded('election.elected', ({ leader }) => leader === step.peer),
    switches: () => recorded('node.switched'),
    'opens-lock': () => recorded('node.opened'),
  };
  return checks[step.kind]();
}

/** The nodes of one group have waited equally long only as far as their label says. */
const markChecks = (run, episode, marks) => ({
  'node-step': ({ nodes, step }) =>
    areSame(
      nodes,
      marks.map(({ node }) => node),
    ) &&
    isDeepStrictEqual(step, marks[0].does) &&
    marks.every((mark) => mark.text === marks[0].text && isTrueMark(run, episode, mark, { ...step, us: mark.does.us })),
});

/** The facts about a list on a ring. `messages` are those of the picture. A ring has no marks, so `marks` are the diagram's. */
function ringChecks(run, episode, messages, arrows, marks) {
  const last = messages.at(-1);
  const trueList = last?.message.list ?? [];
  const highest = Math.max(...trueList);
  function areSkipped(skipped) {
    const members = membersOf(run);
    const onward = [...members.filter((id) => id > last.from), ...members.filter((id) => id <= last.from)];
    const states = { down: ['down', 'starting'], paused: ['paused'], unreachable: ['paused'] };
    const isInState = ({ node, state }) =>
      state === undefined ||
      aroundPauses(run, last.sentUs).some((us) => states[state].includes(trueStateAt(run, node, us)));
    return (
      `${skipped.map(({ node }) => node)}` === `${onward.slice(0, onward.indexOf(last.to))}` && skipped.every(isInState)
    );
  }
  return {
    'list-sent': ({ from, to, name, list, hasGrown, skipped }) =>
      isDeepStrictEqual([from, to, name, list], [last.from, last.to, last.name, trueList]) &&
      areSkipped(skipped) &&
      (!hasGrown || list.at(-1) === from),
    'list-back': ({ node, winner }) =>
      isReceived(last) && last.to === node && trueList[0] === node && winner === highest,
    'list-maximum': ({ list, winner }) => isDeepStrictEqual(list, trueList) && winner === highest,
    announced: ({ node, name, winner }) =>
      messages.some(({ from }) => from === node) && name === last.name && winner === highest,
    'announcement-passes': ({ nodes }) =>
      areSame(
        nodes,
        messages.filter(isReceived).map(({ to }) => to),
      ),
    'not-arrived': arrowChecks(arrows.filter(({ sentUs, to }) => sentUs === last?.sentUs && to === last.to))[
      'not-arrived'
    ],
    'node-step': ({ nodes, step }) =>
      nodes.every((id) =>
        marks.some((mark) => mark.node === id && isTrueMark(run, episode, mark, { ...step, us: mark.does.us })),
      ),
  };
}

/** No election ends with a shorter silence. */
const minSilenceUs = 400_000;

/**
 * The messages of an election are those of any election algorithm that were sent while it lasted. What an overdue
 * message sets off after the silence at its end belongs to no election.
 */
function messagesOf(run, { fromUs, toUs, messages = [] }) {
  const all = run.messages.filter(
    ({ message, sentUs }) =>
      /^(bully|ring|chang-roberts|hirschberg-sinclair|timed)\./.test(message.kind) &&
      fromUs <= sentUs &&
      sentUs <= toUs,
  );
  const [counted, [next]] = [all.slice(0, messages.length), all.slice(messages.length)];
  const isOverdue = ({ to, endUs }) =>
    to === next.from && endUs === next.sentUs && endUs - counted.at(-1).sentUs > minSilenceUs;
  return next !== undefined && counted.some(isOverdue) ? counted : all;
}

/** `expectTrueChanges` checks the journal's changes. An episode may have an earlier state of its cause. */
const changeChecks = ({ journal }, { cause }) => ({
  change: ({ change }) =>
    change === cause &&
    journal.changes.some(
      ({ id, kind, events }) =>
        id === change.id &&
        kind === change.kind &&
        change.events.every((one) => events.some((e) => isDeepStrictEqual(e, one))),
    ),
});

/** `drawn` are the messages of the step's picture, and `shown` those of the whole diagram. */
function electionChecks(run, election, drawn = [], shown = []) {
  const { fromUs, toUs, partition, cause } = election;
  const untilUs = Math.min(toUs, (nextStartOf(run, election)?.trueUs ?? Infinity) - 1);
  const sent = messagesOf(run, election);
  const deliveredOf = (some) => some.filter((one) => isReceived(one) && one.endUs <= toUs);
  const delivered = deliveredOf(sent);
  const during = (kind) => run.history.filter((e) => e.kind === kind && fromUs <= e.trueUs && e.trueUs <= untilUs);
  const results = during('election.elected').filter(({ node }) => membersOf(run).includes(node));
  const decidedUs = results.at(-1)?.trueUs ?? fromUs + election.durationUs;
  const ownResult = (id) =>
    run.history.findLast((e) => e.kind === 'election.elected' && e.node === id && e.leader === id && e.trueUs <= toUs);
  // An election that a partition has caused can begin just after the heal.
  const lastCutUs = (partition?.healedUs ?? Infinity) - 1;
  const cutUs = partition === null ? cause?.fromUs : Math.min(lastCutUs, Math.max(fromUs, partition.fromUs));
  const trueCuts = cutLinksAt(run, cutUs);
  const aftermathUs = run.journal.episodes.find(({ id }) => id === partition?.id)?.toUs;
  const [first] = during('election.started');
  const isRival = (id, isPartitioned) =>
    aroundPauses(run, decidedUs).some((us) => trueLeadersAt(run, us).includes(id)) &&
    (!isPartitioned || trueCuts.some((link) => link.startsWith(`${id} `)));
  const initiatorOf = ({ message }) => message.list?.[0];
  const sums = {
    all: sent.length === delivered.length ? sent : [],
    sent,
    delivered,
    list: delivered.filter(({ message }) => message.initiator === shown[0]?.message.initiator),
  };
  return {
    ...changeChecks(run, election),
    cuts: ({ cuts }) => cuts.every(({ from, to }) => to.every((id) => trueCuts.includes(`${from} ${id}`))),
    'election-running': () => !election.isOver,
    'election-unfinished': () => !election.isOver,
    'election-start': ({ node, reason }) => node === first.node && isDeepStrictEqual(reason, decodeReason(first.why)),
    'election-result': (fact) =>
      (fact.winners.length === 0
        ? results.every(({ node, leader }) => node !== leader)
        : fact.winners.every(ownResult)) &&
      fact.terms.every((term, i) => term === ownResult(fact.winners[i]).term.number) &&
      (fact.durationUs === null || fact.durationUs === decidedUs - fromUs) &&
      fact.sent === sent.length &&
      fact.delivered === delivered.length &&
      !fact.isPartial &&
      fact.rivals.every((id) => isRival(id, fact.isPartitioned)) &&
      (!fact.isPartitioned || trueCuts.length > 0) &&
      // No winner and no leader is left out.
      fact.earlier.every((id) => results.some(({ node, leader }) => node === id && leader === id)) &&
      results.every(
        ({ node, leader }) => node !== leader || [fact.winners, fact.rivals, fact.earlier].flat().includes(node),
      ) &&
      (!election.isOver ||
        fact.winners.length === 0 ||
        trueLeadersAt(run, decidedUs).every((id) => [...fact.winners, ...fact.rivals].includes(id))),
    'partition-end': ({ afterUs }) => afterUs === healAfter(run, cutUs) - fromUs,
    leaders: ({ moment, leaders }) => moment === 'afterwards' && areLeaders(run, leaders, aftermathUs),
    'message-sum': ({ of, names }) =>
      isDeepStrictEqual(
        names,
        sums[of].map(({ name }) => name),
      ),
    'list-sum': ({ counts }) =>
      isDeepStrictEqual(
        counts,
        [...Map.groupBy(delivered, initiatorOf).values()].map(({ length }) => length),
      ),
    'winners-shown': ({ winners }) => drawn.every(({ from, to }) => winners.includes(from) || winners.includes(to)),
    'one-list-shown': ({ lists, initiator }) =>
      lists === new Set(sent.flatMap((one) => initiatorOf(one) ?? [])).size &&
      drawn.every((one) => initiatorOf(one) === initiator),
    'first-shown': ({ count }) => drawn.length === count,
  };
}

/** `expectTruePartition` checks the episode's cuts, its end and its rivals. */
function partitionChecks(run, { fromUs, toUs, healedUs, cuts, rivals, events }) {
  const lastedUs = healedUs === null ? null : healedUs - fromUs;
  const timesUs = {
    beginning: fromUs - 1,
    ...(healedUs === null ? { 'still-cut': toUs } : { end: healedUs - 1, heal: healedUs - 1, afterwards: toUs }),
  };
  return {
    partition: (fact) => fact.cuts === cuts && fact.rivals === rivals && fact.lastedUs === lastedUs && !fact.isRest,
    cuts: (fact) => fact.cuts === cuts && !fact.isRest,
    rivals: ({ nodes, forUs }) => nodes === rivals.nodes && forUs === rivals.forUs,
    leaders: ({ moment, leaders }) => moment in timesUs && areLeaders(run, leaders, timesUs[moment]),
    'later-steps-omitted': () =>
      run.history.some(
        ({ kind, trueUs }) => leadKinds.includes(kind) && events.at(-1).trueUs <= trueUs && trueUs <= toUs,
      ),
    'partition-length': (fact) => fact.lastedUs === lastedUs,
  };
}

function switchChecks(run, episode) {
  const { fromUs, toUs, setup } = episode;
  const hasSwitched = (node) =>
    run.history.some(
      (e) =>
        e.kind === 'node.switched' &&
        e.node === node &&
        fromUs <= e.trueUs &&
        e.trueUs <= toUs &&
        ['number', 'election', 'clock', 'mutex'].every((key) => e[key] === setup[key]),
    );
  return {
    ...changeChecks(run, episode),
    'not-switched': ({ nodes }) =>
      areSame(
        nodes,
        membersOf(run).filter((node) => !hasSwitched(node)),
      ),
  };
}

const checksByKind = { election: electionChecks, partition: partitionChecks, switch: switchChecks };
const headlines = {
  election: headlineOf,
  partition: summaryOf,
  switch: ({ cause }) => ({ kind: 'change', change: cause }),
};
export const isLeaderEpisode = ({ kind }) => kind in checksByKind;

/** A line between the lanes lies only between nodes that were cut off from each other. */
function expectTrueCut(run, episode, { lanes }, context) {
  const cuts = cutLinksAt(run, episode.partition?.fromUs ?? episode.fromUs);
  for (const [i, { id, isCutBelow }] of lanes.slice(0, -1).entries())
    if (isCutBelow)
      expect(cuts.includes(`${id} ${lanes[i + 1].id}`) || cuts.includes(`${lanes[i + 1].id} ${id}`), context).toBe(
        true,
      );
}

/** Returns all facts. */
export function expectTrueTelling(whole, episode) {
  const run = upToNextElection(whole, episode);
  const context = `the ${episode.kind} at ${episode.fromUs} of ${run.context}`;
  const explainer = explainerOf(episode);
  const figures = explainer.figures(episode, run.nodeLabels, 700);
  const headline = explainer.headline(episode, run.nodeLabels);
  const diagram = figures[0]?.picture ?? {};
  // An election is not followed beyond a switch to another algorithm.
  const isCut = (e) => e.kind === 'node.switched' && e.trueUs > episode.fromUs && e.election !== episode.algorithm;
  const knownUs = episode.kind === 'election' ? run.history.find(isCut)?.trueUs : undefined;
  const shown = expectRecordedArrows(run, diagram, knownUs);
  const facts = [headlines[episode.kind](episode)];
  expectTrueFacts(facts, checksByKind[episode.kind](run, episode), context);
  expect(headline, context).toBe(describeFact(facts[0], run.nodeLabels.nameOf));
  for (const step of [...figures, ...explainer.story(episode, run.nodeLabels, 1_200).steps]) {
    const { picture } = step;
    const drawn = expectRecordedArrows(run, picture, knownUs);
    const inOrder = drawn.toSorted((a, b) => a.sentUs - b.sentUs);
    const group = picture.groups?.[picture.count - 1];
    const checks = {
      ...checksByKind[episode.kind](run, episode, drawn, shown),
      ...(group && (group.kind === 'send' ? arrowChecks(group.arrows) : markChecks(run, episode, group.marks))),
      ...(picture.kind === 'ring' && ringChecks(run, episode, inOrder, picture.arrows, diagram.diagram.marks)),
    };
    facts.push(...expectTrueStep(run, step, checks, context));
    if (picture.diagram) expectTrueCut(run, episode, picture.diagram, context);
    if (figures.includes(step) && episode.kind === 'election' && !step.note)
      expect(drawn, context).toHaveLength(messagesOf(run, episode).length);
  }
  return facts;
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
