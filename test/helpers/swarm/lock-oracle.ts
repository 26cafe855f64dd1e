/** Checks every arrow and every fact that tells the lock against the history. A fact without a check fails. */
import { expect } from 'vitest';
import { lockExplainers } from '../../../shared/monitor/steps/lock/explainers.ts';
import { arrowChecks, expectTrueStep } from './fact-oracle.ts';
import { arrowsIn, expectRecordedArrows, trueStateAt } from './journal-run.ts';

const timesOf = (events) => events.map(({ trueUs }) => trueUs);
const nodesOf = (some) => some.map(({ node }) => node);
const isBetween = (from, past, to) => (from < to ? from < past && past < to : past > from || past < to);
/** For checks that assert, and so are true if they return. */
const asserting = (checks) =>
  Object.fromEntries(Object.entries(checks).map(([kind, check]) => [kind, (fact) => [check(fact)]]));
const sorted = (ids) => [...new Set(ids)].sort((a, b) => a - b);
const isLockMessage = ({ message }) =>
  !/^(berkeley|cristian|marzullo|ntp|bully|ring|chang|timed|hirschberg|election|ledger|node)/.test(message.kind);

/** Each request, with the times of its entry and of its end. */
function trueEntriesIn({ history }) {
  const entries = [];
  const open = new Map();
  const generations = new Map();
  for (const event of history) {
    const { kind, node, trueUs } = event;
    const entry = open.get(node);
    const isNewLock = kind === 'node.switched' && event.generation !== (generations.get(node) ?? 0);
    if (kind === 'node.switched' || kind === 'node.started') generations.set(node, event.generation);
    if (kind === 'mutex.requested') {
      entries.push({ node, requestUs: trueUs, enterUs: Infinity, endUs: Infinity, timestamp: event.timestamp });
      open.set(node, entries.at(-1));
    } else if (kind === 'mutex.entered') entry.enterUs = trueUs;
    else if (entry && (kind === 'mutex.exited' || kind === 'node.stopped')) {
      Object.assign(entry, { endUs: trueUs, isCutShort: kind === 'node.stopped' });
      open.delete(node);
    } else if (entry?.enterUs === Infinity && (kind === 'node.opened' || isNewLock)) {
      // A switch ends the wait, and the request then belongs to no lock.
      Object.assign(entry, { endUs: trueUs, isCancelled: true });
      open.delete(node);
    }
  }
  return entries;
}

/** The times of the faults that can hold the lock up. A stall, or a switch of another part, ends no episode. */
function faultTimesIn({ history, states }) {
  const isLinkFault = ({ kind, verb }) => kind === 'link.shaped' && verb !== 'heal';
  const stops = history.filter((event) => event.kind === 'node.stopped' || isLinkFault(event));
  const pauses = states.filter(({ state }) => state === 'paused').map(({ atUs }) => atUs);
  return {
    certain: timesOf(stops),
    others: [...pauses, ...timesOf(history.filter(({ kind }) => kind === 'node.switched'))],
  };
}

/** `run` is a `journalRun`. Returns a function that checks all that an explainer says of an episode. */
export function createLockOracle(run) {
  const { history, nodeLabels } = run;
  const entries = trueEntriesIn(run);
  const messages = run.messages.filter(isLockMessage);
  const faults = faultTimesIn(run);
  const idOf = (name) => nodeLabels.nodes.find((node) => node.name === name).id;
  const eventsOf = (kind, id) => history.filter((event) => event.kind === kind && event.node === id);
  const sentBy = (id, name) => messages.filter((one) => one.from === id && one.name === name);
  const insideAt = (atUs) => entries.filter(({ enterUs, endUs }) => enterUs <= atUs && atUs < endUs);
  const overlapsIn = (fromUs, toUs) =>
    entries.filter(({ enterUs }) => fromUs <= enterUs && enterUs <= toUs && insideAt(enterUs).length > 1);
  const trueEntryOf = ({ node, requestUs }) => entries.find((one) => one.node === node && one.requestUs === requestUs);
  const leadsAt = (id, atUs) =>
    history.findLast(
      ({ kind, node, trueUs }) =>
        node === id && trueUs <= atUs && /^(election.(elected|stepped)|node.started)/.test(kind),
    )?.leader === id;
  const electedTimes = (id) => timesOf(eventsOf('election.elected', id).filter(({ leader }) => leader === id));
  const isRenewal = (coordinator, atUs) =>
    messages.some(({ name, to, endUs }) => name === 'RENEW' && to === coordinator && endUs === atUs);

  function isTrueReclaim({ node, from, why, grantedUs, atUs }, event) {
    if (event.from !== from || (event.why === 'lapsed') !== (why === 'lease')) return false;
    const hasHappened = ({ trueUs }) => trueUs <= atUs;
    if (why === 'restart') return eventsOf('node.started', from).slice(1).some(hasHappened);
    if (why === 'suspicion')
      return eventsOf('heartbeat.suspected', node).some((e) => e.peer === from && hasHappened(e));
    const isBefore = ({ sentUs, lamport }) => sentUs < atUs || (sentUs === atUs && lamport <= event.lamport);
    const grant = sentBy(node, 'GRANT').findLast((one) => one.to === from && isBefore(one));
    return grantedUs === null || grantedUs === grant?.sentUs;
  }

  /** A member has asked for the lock or has granted it. It needs the one that is down, or one that needs its RELEASE. */
  function isTrueWait({ node: name, from }, { node: absent, waits, atUs }) {
    const id = idOf(name);
    const isWaiting = entries.some(
      (one) => one.node === id && one.requestUs <= atUs && atUs < Math.min(one.enterUs, one.endUs),
    );
    const hasGranted = sentBy(id, 'GRANT').some(({ to, sentUs }) => to === absent && sentUs <= atUs);
    const needsRelease = (other) =>
      waits.some((one) => one.node === other && one.message === 'RELEASE' && idOf(one.from[0]) === absent);
    if (from.every((other) => idOf(other) === absent)) return isWaiting || hasGranted || leadsAt(id, atUs);
    return isWaiting && from.every(needsRelease);
  }

  /** No token has been created since the lock began. */
  function isFirstToken(event) {
    const begin = history.findLast(({ kind, trueUs }) => kind === 'node.opened' && trueUs <= event.trueUs);
    const sinceUs = begin?.trueUs ?? 0;
    return history.find(({ kind, trueUs }) => kind === 'mutex.regenerated' && trueUs >= sinceUs) === event;
  }

  /** For each kind of step, the times at which it was true. */
  const stepTimes = {
    restarted: ({ node }) => timesOf(eventsOf('node.started', node).slice(1)),
    entered: ({ node }) => timesOf(eventsOf('mutex.entered', node)),
    leader: ({ node }) => electedTimes(node),
    coordinator({ node, graceUs }) {
      const grants = sentBy(node, 'GRANT').filter(({ sentUs }) => !insideAt(sentUs).length && !isRenewal(node, sentUs));
      return electedTimes(node).filter(
        (us) => !grants.some(({ sentUs }) => sentUs > us && sentUs < us + 0.99 * graceUs),
      );
    },
    undelivered: ({ node, to, message }) =>
      sentBy(node, message)
        .filter((one) => one.to === to && one.outcome !== 'received')
        .flatMap(({ sentUs }) =>
          trueStateAt(run, to, sentUs) === 'down'
            ? sentUs
            : timesOf(eventsOf('node.stopped', to)).filter((us) => us >= sentUs),
        ),
    reclaimed: (step) => timesOf(eventsOf('mutex.reclaimed', step.node).filter((event) => isTrueReclaim(step, event))),
    regenerated({ node, isFirst }) {
      const own = eventsOf('mutex.regenerated', node);
      return timesOf(own.filter((event) => (isFirst ? isFirstToken(event) : leadsAt(node, event.trueUs))));
    },
    skipped: ({ node, past, isOnRing }) =>
      isOnRing
        ? sentBy(node, 'TOKEN').flatMap(({ to, sentUs }) => (isBetween(node, past, to) ? sentUs : []))
        : timesOf(eventsOf('mutex.skipped', node).filter((event) => event.past === past)),
    lapsed: ({ node }) => timesOf(eventsOf('mutex.lapsed', node)),
    fenced: ({ node }) => timesOf(eventsOf('mutex.fenced', node)),
    waited: (step) =>
      trueStateAt(run, step.node, step.atUs) === 'down' && step.waits.every((wait) => isTrueWait(wait, step))
        ? [step.atUs]
        : [],
  };
  const expectStep = (step) => expect(stepTimes[step.kind](step), JSON.stringify(step)).toContain(step.atUs);

  /** The node has received a token, or has created one, since it last passed one on. */
  function expectToken(id, atUs) {
    const passes = messages.filter(({ name, outcome }) => name === 'TOKEN' && outcome === 'received');
    const isCreation = ({ kind, message }) =>
      kind === 'mutex.regenerated' || (kind === 'mutex.recovered' && /token$/.test(message.kind));
    const gotUs = Math.max(
      ...passes.filter(({ to, endUs }) => to === id && endUs <= atUs).map(({ endUs }) => endUs),
      ...timesOf(history.filter((event) => event.node === id && event.trueUs <= atUs && isCreation(event))),
    );
    const passedUs = passes.findLast(({ from, sentUs }) => from === id && sentUs < atUs)?.sentUs ?? -1;
    expect(gotUs, `node ${id} has the token at ${atUs}`).toBeGreaterThan(passedUs);
  }

  /** The messages of an entry must have been delivered between its request and its exit, and concern its node. */
  function checkCost({ node, requestUs, endUs }, { names, lost }) {
    const during = messages.filter(
      (one) =>
        one.sentUs <= endUs + 1_000 && (one.sentUs >= requestUs || (one.name === 'TOKEN' && one.endUs >= requestUs)),
    );
    const delivered = during.filter(({ outcome }) => outcome === 'received');
    const countOf = (name) => names.filter((one) => one === name).length;
    for (const name of names)
      expect(countOf(name)).toBeLessThanOrEqual(delivered.filter((m) => m.name === name).length);
    const asked = delivered.filter(
      ({ name, from, sentUs }) => name === 'REQUEST' && from === node && sentUs === requestUs,
    );
    expect(countOf('REQUEST')).toBeGreaterThanOrEqual(asked.length);
    expect(lost).toBeLessThanOrEqual(during.length - delivered.length);
  }

  function checkCrashed({ node, how, phase, role, hadToken }, fromUs) {
    if (how === 'still-down') return expect(trueStateAt(run, node, fromUs)).toBe('down');
    const stop = eventsOf('node.stopped', node).find(({ trueUs }) => trueUs === fromUs);
    expect(stop.how).toBe(how === 'stopped' ? 'left' : 'crashed');
    expect(leadsAt(node, fromUs - 1)).toBe(role !== 'follower');
    const cut = entries.find((one) => one.node === node && one.endUs === fromUs && one.isCutShort);
    expect(phase).toBe(cut === undefined ? 'idle' : cut.enterUs < Infinity ? 'held' : 'wanted');
    if (hadToken && phase === 'idle') expectToken(node, fromUs);
  }

  const nextFaultUs = (afterUs) => Math.min(...faults.certain.filter((us) => us > afterUs));

  function checkOutcome({ kind, node, afterUs }, { fromUs }) {
    if (kind === 'interrupted') {
      expect([...faults.certain, ...faults.others]).toContain(fromUs + afterUs);
      return expect(fromUs + afterUs).toBeLessThanOrEqual(nextFaultUs(fromUs));
    }
    expect(stepTimes.entered({ node })).toContain(fromUs + afterUs);
    const earlier = entries.filter(({ enterUs }) => fromUs < enterUs && enterUs < fromUs + afterUs);
    expect(earlier.length > 0).toBe(kind === 'recovered');
  }

  /** The checks of a headline, of the notes and of the working. `picture` is that of their step. */
  function checksOf(episode, picture) {
    const { fromUs, toUs, span, subject, steps } = episode;
    const own = subject && trueEntryOf(subject);
    return asserting({
      crash(fact) {
        checkCrashed(fact, fromUs);
        const waited = steps.find(({ kind }) => kind === 'waited');
        expect(fact.waiters).toEqual([...new Set(nodesOf(waited?.waits ?? []))]);
        if (fact.outcome !== undefined) checkOutcome(fact.outcome, episode);
        expect(toUs).toBeLessThanOrEqual(nextFaultUs(fromUs));
      },
      crowd({ count, order }) {
        const first = entries.filter(({ requestUs, endUs }) => requestUs <= fromUs && fromUs < endUs);
        const joined = episode.own.filter(({ requestUs }) => requestUs > fromUs);
        expect(nodesOf(episode.own).toSorted()).toEqual(nodesOf([...first, ...joined]).toSorted());
        expect(episode.own).toHaveLength(count);
        const entered = episode.own.map(trueEntryOf).filter(({ enterUs }) => enterUs < Infinity);
        expect(order).toEqual(nodesOf(entered.sort((a, b) => a.enterUs - b.enterUs)));
      },
      overlap({ nodes, count, isPartitioned }) {
        expect(sorted(nodes)).toEqual(sorted(nodesOf(insideAt(fromUs))));
        expect(overlapsIn(fromUs, toUs)).toHaveLength(count);
        const last = history.findLast(
          ({ kind, verb, trueUs }) => kind === 'link.shaped' && /partition|heal/.test(verb) && trueUs <= fromUs,
        );
        expect(isPartitioned).toBe(last?.verb === 'partition');
        expect(toUs).toBeLessThanOrEqual(nextFaultUs(fromUs));
      },
      'still-waiting': ({ node }) => expect([node, own.enterUs > span[1]]).toEqual([own.node, true]),
      'entered-beside'({ node, others }) {
        const rivals = entries.filter(
          (one) => one !== own && one.enterUs < own.endUs && own.enterUs < one.endUs && one.enterUs <= span[1],
        );
        expect([node, sorted(others)]).toEqual([own.node, sorted(nodesOf(rivals))]);
      },
      entered({ node, waitUs, end, cost }) {
        expect([node, waitUs]).toEqual([own.node, own.enterUs - own.requestUs]);
        expect(overlapsIn(own.enterUs, Math.min(own.endUs - 1, span[1]))).toEqual([]);
        expect(end).toBe(own.endUs > span[1] ? 'inside' : own.isCutShort ? 'crashed' : 'left');
        if (cost !== undefined) checkCost(own, cost);
      },

      'lock-step'({ step }) {
        expectStep(step);
        expect(span[0] <= step.atUs && step.atUs <= span[1]).toBe(true);
      },
      'step-after-crash'({ step, afterUs }) {
        expectStep(step);
        expect(afterUs).toBe(step.atUs - fromUs);
        if (step.kind !== 'entered') return;
        // The entry before it in the history came before the crash, or before another step.
        const recoveries = steps.filter(({ kind, atUs }) => atUs <= step.atUs && /^(re|coord)/.test(kind));
        const sinceUs = Math.max(fromUs, ...recoveries.map(({ atUs }) => atUs));
        expect(entries.filter(({ enterUs }) => enterUs > sinceUs && enterUs < step.atUs)).toEqual([]);
      },
      'lock-messages'({ names }) {
        const isCounted = ({ name, from, to, outcome, sentUs, endUs }) =>
          outcome === 'received' && from !== to && sentUs <= span[1] && (name === 'TOKEN' ? endUs : sentUs) >= span[0];
        expect(names).toEqual(messages.filter(isCounted).map(({ name }) => name));
      },
      resent({ node, name, peer }) {
        const sent = sentBy(node, name).filter(({ sentUs }) => sentUs >= subject.requestUs && sentUs <= span[1]);
        expect(new Set(sent.map(({ sentUs }) => sentUs)).size).toBeGreaterThan(1);
        expect(eventsOf('node.stopped', peer)[0].trueUs).toBeLessThan(sent.at(-1).sentUs);
      },
      'lock-rule': ({ algorithm }) => expect(algorithm).toBe(episode.algorithm),
      'is-coordinator': () => expect(leadsAt(subject.node, subject.enterUs)).toBe(true),
      'messages-unknown': () => expect(span[0]).toBeLessThan(run.messages[0].sentUs),
      'grey-messages-key': () => expect(picture.arrows.some(({ isFaint }) => isFaint)).toBe(true),
    });
  }

  /** These are about the drawing, and say nothing of the run. The captions are checked with `timestamp-base`. */
  const keys = ['diagram-part', 'later-steps-hidden', 'other-messages-hidden', 'timestamp-key', 'timestamp-base'];
  const keyChecks = Object.fromEntries(keys.map((kind) => [kind, () => true]));
  const expectFacts = (step, episode, more = {}) =>
    expectTrueStep(run, step, { ...keyChecks, ...checksOf(episode, step.picture), ...more }, step.text);

  /** A message to a paused node is as it was when the record was last read. */
  function checkArrows(picture, episode, knownUs) {
    return arrowsIn(picture).map((arrow) => {
      const isOpen = arrow.outcome === 'late' && (episode.isShortened || knownUs > episode.span[1] + 10e6);
      return expectRecordedArrows(run, { arrows: [arrow] }, isOpen ? episode.span[1] : knownUs)[0];
    });
  }

  /** Reads the steps in order. Each takes the next things that its nodes did, and together they take all. */
  function checkSteps(steps, episode, knownUs) {
    const [fromUs, toUs] = episode.span;
    const isInSpan = (us) => fromUs <= us && us <= toUs;
    const todo = entries
      .flatMap((entry) => [
        { what: 'ask', atUs: entry.requestUs, entry },
        { what: 'enter', atUs: entry.enterUs, entry },
        ...(entry.isCutShort ? [] : [{ what: 'leave', atUs: entry.endUs, entry }]),
      ])
      .filter(({ atUs }) => isInSpan(atUs));
    const open = new Map(
      entries
        .filter(({ requestUs, endUs }) => requestUs < fromUs && endUs >= fromUs)
        .map((entry) => [entry.node, { entry, isInside: entry.enterUs < fromUs }]),
    );
    const nodesThat = (isInside) => sorted([...open].filter(([, one]) => one.isInside === isInside).map(([id]) => id));
    const base = steps[1].facts.note.find(({ kind }) => kind === 'timestamp-base')?.base ?? 0;
    const stampOf = (id) => open.get(id).entry.timestamp - base;

    function take(what, node) {
      const [next] = todo.splice(
        todo.findIndex(({ entry }) => entry.node === node),
        1,
      );
      expect([next.what, next.entry.node]).toEqual([what, node]);
      if (what === 'leave') open.delete(node);
      else open.set(node, { entry: next.entry, isInside: what === 'enter' });
      return next.atUs;
    }
    const expectState = (node, state) =>
      expect(
        run.states.some((s) => s.node === node && s.state === state && s.atUs >= fromUs - 1e6 && s.atUs <= toUs + 1e6),
      ).toBe(true);
    /** Only entries and exits return their times, because only they must be told in order. */
    const nodeSteps = {
      asks: (node) => void take('ask', node),
      enters: (node) => take('enter', node),
      'enters-at-once': (node) => void expect(take('ask', node)).toBe(take('enter', node)),
      leaves: (node) => take('leave', node),
      'goes-down'(node) {
        expect(timesOf(eventsOf('node.stopped', node)).some(isInSpan)).toBe(true);
        open.delete(node);
      },
      'is-paused': (node) => void expectState(node, 'paused'),
      'becomes-unreachable': (node) => void expectState(node, 'paused'),
      'responds-again': (node) => void expectState(node, 'running'),
      'starts-up': (node) => void expectState(node, 'running'),
    };
    let lastTurnUs = 0;
    function checkNodeStep({ nodes, step }) {
      const times = sorted(nodes).map(nodeSteps[step.kind]).filter(Boolean);
      expect(Math.min(...times), `order of ${step.kind} by ${nodes}`).toBeGreaterThanOrEqual(lastTurnUs);
      lastTurnUs = Math.max(lastTurnUs, ...times);
    }
    const stateChecks = asserting({
      'lock-at-first': ({ inside, waiting }) =>
        expect([sorted(inside), sorted(waiting)]).toEqual([nodesThat(true), nodesThat(false)]),
      'has-token'({ node }) {
        const pass = sentBy(node, 'TOKEN').find(({ sentUs, endUs }) => sentUs < fromUs && endUs >= fromUs);
        expectToken(node, pass?.sentUs ?? fromUs);
      },
      'node-step': checkNodeStep,
      'holders-now': ({ nodes }) => expect(sorted(nodes)).toEqual(nodesThat(true)),
      'nobody-enters'({ us }) {
        const endUs = episode.fromUs + us;
        expect(entries.filter(({ enterUs }) => episode.fromUs < enterUs && enterUs < endUs)).toEqual([]);
        expect(timesOf(history)).toContain(endUs);
      },
      timestamps: ({ requests }) =>
        expect(requests.map(({ node, timestamp }) => [node, timestamp]).sort()).toEqual(
          [...open.keys()].map((id) => [id, stampOf(id)]).sort(),
        ),
    });

    expectFacts(steps[0], episode, stateChecks);
    const told = new Set();
    for (const step of steps.slice(1, -1)) {
      const { picture, facts } = step;
      if (facts.text[0].kind === 'nobody-enters') {
        expectFacts(step, episode, stateChecks);
        continue;
      }
      const group = picture.kind === 'ring' ? picture : picture.groups[picture.count - 1];
      const sends = facts.text.find(({ kind }) => kind === 'sends');
      const arrows = group.arrows.map((arrow) => ({ ...arrow, label: arrow.label || sends.name }));
      const sent = checkArrows({ arrows }, episode, knownUs);
      expect(new Set(sent.map(({ name }) => name))).toEqual(new Set(sends && [sends.name]));
      for (const message of sent) told.add(message);
      if (sends?.after) checkNodeStep({ nodes: sends.links.map(({ from }) => from), step: sends.after });
      expectFacts(step, episode, { ...stateChecks, ...arrowChecks(arrows) });

      const ofKind = (kind) => facts.text.filter((fact) => fact.kind === kind);
      const missing = arrows.filter(({ outcome }) => outcome !== 'received');
      expect(ofKind('not-arrived').flatMap(({ receivers }) => receivers)).toHaveLength(missing.length);
      if (ofKind('node-step').some((fact) => fact.step.kind.startsWith('enters')))
        expect(ofKind('holders-now')).toHaveLength(Number(nodesThat(true).length > 1));
      for (const { id, caption } of picture.nodes ?? []) {
        expect([/holder/.test(caption), /waiting/.test(caption)], caption).toEqual([
          nodesThat(true).includes(id),
          nodesThat(false).includes(id),
        ]);
        if (caption.includes('(')) expect(caption).toContain(`(${stampOf(id)}, ${id})`);
      }
      for (const { id } of picture.queue?.nodes ?? []) expect(nodesThat(false)).toContain(id);
    }
    if (expectFacts(steps.at(-1), episode)[0].kind === 'later-steps-hidden') return;
    expect(todo).toEqual([]);
    const isDue = ({ from, to, sentUs, outcome, endUs }) =>
      from !== to && isInSpan(sentUs) && outcome === 'received' && endUs < knownUs;
    expect(messages.filter((one) => isDue(one) && !told.has(one))).toEqual([]);
  }

  function checkEpisode(explainer, episode, knownUs, width) {
    const figures = explainer.figures(episode, nodeLabels, width);
    expect(figures[0].text).toBe(`${explainer.headline(episode, nodeLabels)}.`);
    for (const figure of figures) {
      expectFacts(figure, episode);
      checkArrows(figure.picture, episode, knownUs);
    }
    const { steps } = explainer.story(episode, nodeLabels, width);
    checkSteps(steps, episode, knownUs);
    expect(steps.at(-1).facts.text.at(-1)).toEqual(figures[0].facts.text[0]);
    return figures;
  }

  return (explainer, episode, knownUs, width) => {
    try {
      return checkEpisode(explainer, episode, knownUs, width);
    } catch (error) {
      error.message += `\nfor the ${episode.kind} of ${episode.span} in ${run.context}`;
      throw error;
    }
  };
}

/** Checks every episode of the lock, and that none is missing. Returns their figures. */
export function expectTrueLockEpisodes(run, knownUs, width = 760) {
  const check = createLockOracle(run);
  const episodes = run.journal.episodes.filter(({ kind }) => kind in lockExplainers);
  const figures = episodes.flatMap((episode) => {
    expect(JSON.parse(JSON.stringify(episode))).toEqual(episode);
    return check(lockExplainers[episode.kind], episode, knownUs, width);
  });
  const { crashes, overlaps } = findDueEpisodes(run);
  expect(episodes, run.context).toEqual(expect.arrayContaining(crashes.map((one) => expect.objectContaining(one))));
  expect(
    episodes.reduce((sum, { kind, count }) => sum + (kind === 'overlap' ? count : 0), 0),
    run.context,
  ).toBe(overlaps);
  return figures;
}

/** What the journal must not lack: the stops that cut an entry short, and the entries beside another holder. */
function findDueEpisodes(run) {
  const entries = trueEntriesIn(run);
  const isBeside = (one) =>
    entries.some((other) => other !== one && other.enterUs <= one.enterUs && one.enterUs < other.endUs);
  return {
    crashes: entries.filter(({ isCutShort }) => isCutShort).map(({ node, endUs }) => ({ node, fromUs: endUs })),
    overlaps: entries.filter((one) => one.enterUs < Infinity && isBeside(one)).length,
  };
}
