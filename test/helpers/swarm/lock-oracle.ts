/** Checks every arrow and every sentence that tells the lock against the history. An unknown sentence fails. */
import { expect } from 'vitest';
import { describeDuration } from '../../../shared/core/text/duration.ts';
import { describeRule } from '../../../shared/monitor/sentences/algorithms.ts';
import { arrowsIn, expectRecordedArrows, trueStateAt } from './journal-run.ts';

const plain = (text) => text.replaceAll('\u00a0', ' ');
const sentencesOf = (text = '') =>
  plain(text)
    .split(/(?<=\.) /)
    .filter(Boolean);
const sorted = (ids) => [...new Set(ids)].sort((a, b) => a - b);
const isLockMessage = ({ message }) =>
  !/^(berkeley|cristian|marzullo|ntp|bully|ring|chang|election|ledger)/.test(message.kind);

/** Each request, with the times of its entry and of its end. */
function trueEntriesIn({ history }) {
  const entries = [];
  const open = new Map();
  for (const event of history) {
    const { kind, node, trueUs } = event;
    const entry = open.get(node);
    if (kind === 'mutex.requested') {
      entries.push({ node, requestUs: trueUs, enterUs: Infinity, endUs: Infinity, timestamp: event.timestamp });
      open.set(node, entries.at(-1));
    } else if (kind === 'mutex.entered') entry.enterUs = trueUs;
    else if (entry && (kind === 'mutex.exited' || kind === 'node.stopped')) {
      Object.assign(entry, { endUs: trueUs, isCutShort: kind === 'node.stopped' });
      open.delete(node);
    }
  }
  return entries;
}

/** `run` is a `journalRun` without a switch. Returns a function that checks all that a teller says of an episode. */
export function createLockOracle(run) {
  const { history, cast } = run;
  const entries = trueEntriesIn(run);
  const messages = run.messages.filter(isLockMessage);
  const idOf = (name) => cast.nodes.find((node) => node.name === name)?.id ?? Number(name);
  const idsOf = (names) => names.split(/, | and /).map(idOf);
  const eventsOf = (kind, name) => history.filter((event) => event.kind === kind && event.node === idOf(name));
  const insideAt = (atUs) => entries.filter(({ enterUs, endUs }) => enterUs <= atUs && atUs < endUs);
  const leadsAt = (id, atUs) =>
    history.findLast(
      ({ kind, node, trueUs }) =>
        node === id && trueUs <= atUs && /^(election.(elected|stepped)|node.started)/.test(kind),
    )?.leader === id;

  /** The sentences about a recovery. Each rule returns the times at which its sentence was true. */
  const timesOf = (events) => events.map(({ trueUs }) => trueUs);
  const electedTimes = (name) =>
    timesOf(eventsOf('election.elected', name).filter(({ leader }) => leader === idOf(name)));
  const recoveryRules = [
    [/^(\w+) restarted\.$/, (name) => timesOf(eventsOf('node.started', name).slice(1))],
    [/^(\w+) got the lock next\.$/, (name) => timesOf(eventsOf('mutex.entered', name))],
    [/^(\w+) became the leader and asked who has the TOKEN\.$/, electedTimes],
    [
      /^(\w+) was elected and took over\. A new coordinator grants nothing for (\S+) s, because a node may still be inside\.$/,
      (name, seconds) =>
        electedTimes(name).filter(
          (atUs) =>
            !messages.some(
              ({ from, name: kind, sentUs }) =>
                from === idOf(name) &&
                kind === 'GRANT' &&
                sentUs > atUs &&
                sentUs < atUs + 0.99e6 * seconds &&
                !insideAt(sentUs).length &&
                !isRenewal(from, sentUs),
            ),
        ),
    ],
    [
      /^(?:The (TOKEN)|A (GRANT)) from (\w+) went to (\w+), which was down\.$/,
      (token, grant, from, to) =>
        messages
          .filter(
            (one) =>
              one.name === (token ?? grant) &&
              one.from === idOf(from) &&
              one.to === idOf(to) &&
              one.outcome !== 'received',
          )
          .flatMap(({ sentUs }) =>
            trueStateAt(run, idOf(to), sentUs) === 'down'
              ? sentUs
              : timesOf(eventsOf('node.stopped', to)).filter((us) => us >= sentUs),
          ),
    ],
    [
      /^(\w+) took the lock back from (\w+)(?:, (.+) after the last GRANT)?: (its lease had expired|it had restarted|it seemed to be down)\.$/,
      (name, holder, after, why) =>
        timesOf(
          eventsOf('mutex.reclaimed', name).filter((event) => {
            const grant = messages.findLast(
              (one) =>
                one.name === 'GRANT' && one.from === event.node && one.to === event.from && one.sentUs < event.trueUs,
            );
            if (event.from !== idOf(holder) || (event.why === 'lapsed') !== why.includes('lease')) return false;
            if (why.includes('restarted'))
              return eventsOf('node.started', holder)
                .slice(1)
                .some(({ trueUs }) => trueUs <= event.trueUs);
            if (why.includes('down'))
              return eventsOf('heartbeat.suspected', name).some(
                ({ peer, trueUs }) => peer === event.from && trueUs <= event.trueUs,
              );
            return after === undefined || after === describeDuration(event.trueUs - grant?.sentUs, 100_000);
          }),
        ),
    ],
    [
      /^The lock started without a TOKEN, so (\w+) created the first one\.$/,
      (name) =>
        timesOf(
          history
            .filter(({ kind }) => kind === 'mutex.regenerated')
            .slice(0, 1)
            .filter(({ node }) => node === idOf(name)),
        ),
    ],
    [
      /^The leader, (\w+), asked who had the TOKEN\. No node that replied had it, so \1 created a new one\.$/,
      (name) => timesOf(eventsOf('mutex.regenerated', name)).filter((atUs) => leadsAt(idOf(name), atUs)),
    ],
    [
      /^(\w+) skipped (\w+) and passed the TOKEN to the next node\.$/,
      (name, past) =>
        messages
          .filter(
            ({ name: kind, from, to }) => kind === 'TOKEN' && from === idOf(name) && isBetween(from, idOf(past), to),
          )
          .map(({ sentUs }) => sentUs),
    ],
    [
      /^(\w+) stopped waiting for (\w+), which it suspected\.$/,
      (name, past) => timesOf(eventsOf('mutex.skipped', name).filter((event) => event.past === idOf(past))),
    ],
    [
      /^(\w+)’s lease expired while it was in the critical section\.$/,
      (name) => timesOf(eventsOf('mutex.lapsed', name)),
    ],
    [
      /^The ledger rejected (\w+)’s write: it had seen a newer fencing token\.$/,
      (name) => timesOf(eventsOf('mutex.fenced', name)),
    ],
  ];
  const isRenewal = (coordinator, atUs) =>
    messages.some(({ name, to, endUs }) => name === 'RENEW' && to === coordinator && endUs === atUs);
  const isBetween = (from, past, to) => (from < to ? from < past && past < to : past > from || past < to);

  /** Removes the recoveries from the beginning of a text. Each must have happened at a time that `isInTime` accepts. */
  function checkRecoveries(text, isInTime) {
    for (const [pattern, findTimes] of recoveryRules) {
      const match = new RegExp(pattern.source.replace(/\$$/, ' ?')).exec(text);
      if (match === null) continue;
      expect(findTimes(...match.slice(1)).some(isInTime), match[0]).toBe(true);
      return checkRecoveries(text.slice(match[0].length), isInTime);
    }
    return text;
  }

  /** A member needs a message from `absent`, which is down, and has asked for the lock or has granted it. */
  function checkWaiters(names, absent, atUs) {
    expect(trueStateAt(run, idOf(absent), atUs), names).toBe('down');
    for (const id of /^\d+ nodes$/.test(names) ? [] : idsOf(names)) {
      const isWaiting = entries.some(
        (one) => one.node === id && one.requestUs <= atUs && atUs < Math.min(one.enterUs, one.endUs),
      );
      const hasGranted = messages.some(
        ({ name, from, to, sentUs }) => name === 'GRANT' && from === id && to === idOf(absent) && sentUs <= atUs,
      );
      expect(isWaiting || hasGranted || leadsAt(id, atUs), `${names} waited`).toBe(true);
    }
  }

  function checkCrashLine(line, crash, { atUs }) {
    const [, after, text] = /^\+(.+?): (.+)$/.exec(plain(line));
    expect(after).toBe(describeDuration(atUs - crash.fromUs));
    if (/ waited for /.test(text)) {
      for (const clause of text.slice(0, -1).split('; ')) {
        const [, names] = /^(.+) waited(?: for [A-Z]+ from .+)?$/.exec(clause);
        if (!/more node/.test(names)) checkWaiters(names, cast.nameOf(crash.node), atUs);
      }
    } else expect(checkRecoveries(text, (us) => us === atUs)).toBe('');
    // The entry before it in the history came before the crash, or before another step.
    if (/next\.$/.test(text)) {
      const sinceUs = Math.max(
        crash.fromUs,
        ...crash.steps.filter((one) => one.atUs <= atUs && /^(re|coord)/.test(one.kind)).map((one) => one.atUs),
      );
      expect(
        entries.filter(({ enterUs }) => enterUs > sinceUs && enterUs < atUs),
        line,
      ).toEqual([]);
    }
  }

  const overlapsIn = (fromUs, toUs) =>
    entries.filter(({ enterUs }) => fromUs <= enterUs && enterUs <= toUs && insideAt(enterUs).length > 1);
  const trueEntryOf = ({ node, requestUs }) => entries.find((one) => one.node === node && one.requestUs === requestUs);
  const competitorsAt = (atUs) => entries.filter(({ requestUs, endUs }) => requestUs <= atUs && atUs < endUs);

  /** The messages of an entry must have been delivered between its request and its exit, and concern its node. */
  function checkCost({ subject }, cost, lost) {
    const { node, requestUs, endUs } = trueEntryOf(subject);
    const during = messages.filter(
      (one) =>
        one.sentUs <= endUs + 1_000 && (one.sentUs >= requestUs || (one.name === 'TOKEN' && one.endUs >= requestUs)),
    );
    const delivered = during.filter(({ outcome }) => outcome === 'received');
    const kinds = [...cost.replace(/^\d+ messages?: /, '').matchAll(/(?:(\d+) )?([A-Z]+)/g)].map(([, n = 1, name]) => [
      name,
      Number(n),
    ]);
    expect(
      kinds.reduce((sum, [, n]) => sum + n, 0),
      cost,
    ).toBe(cost === 'no messages' ? 0 : Number.parseInt(cost, 10));
    for (const [name, n] of kinds)
      expect(n, cost).toBeLessThanOrEqual(delivered.filter((one) => one.name === name).length);
    const requests = delivered.filter(({ name, from }) => name === 'REQUEST' && from === node);
    const askedUs = requests.filter(({ sentUs }) => sentUs === requestUs);
    expect(new Map(kinds).get('REQUEST') ?? 0, cost).toBeGreaterThanOrEqual(askedUs.length);
    expect(Number(lost ?? 0)).toBeLessThanOrEqual(during.length - delivered.length);
  }

  const headlineRules = [
    [
      /^(\w+)(?:, the (leader|coordinator),)? (crashed|stopped)(?: while (.+))?$/,
      ({ fromUs }, name, role, how, doing) => {
        const stop = eventsOf('node.stopped', name).find(({ trueUs }) => trueUs === fromUs);
        expect(stop.how).toBe(how === 'stopped' ? 'left' : 'crashed');
        expect(leadsAt(stop.node, fromUs - 1)).toBe(role !== undefined);
        const cut = entries.find(({ node, endUs, isCutShort }) => node === stop.node && endUs === fromUs && isCutShort);
        const truth = cut && (cut.enterUs < Infinity ? 'holding the lock' : 'waiting for the lock');
        expect(/^(holding|waiting for) the lock$/.test(doing) ? doing : undefined).toBe(truth);
        expect([undefined, truth, 'holding the TOKEN', 'not using the lock']).toContain(doing);
        if (doing === 'holding the TOKEN') expectToken(stop.node, fromUs);
      },
    ],
    [
      /^(.+) had to wait for (\w+)$/,
      ({ steps }, names, absent) => checkWaiters(names, absent, steps.find(({ kind }) => kind === 'waited').atUs),
    ],
    [
      /^(\w+) entered (.+) later$/,
      ({ fromUs }, name, after) =>
        expect(
          timesOf(eventsOf('mutex.entered', name))
            .filter((us) => us >= fromUs)
            .map((us) => describeDuration(us - fromUs)),
        ).toContain(after),
    ],
    [/^(\w+) was still down$/, ({ fromUs }, name) => expect(trueStateAt(run, idOf(name), fromUs)).toBe('down')],
    [
      /^the lock had not recovered by the next change, (.+) later$/,
      ({ fromUs, interruptedUs }, after) => expect(after).toBe(describeDuration(interruptedUs - fromUs)),
    ],
    [
      /^the lock recovered after (.+), when (\w+) entered$/,
      ({ fromUs }, after, name) =>
        expect(timesOf(eventsOf('mutex.entered', name)).map((us) => describeDuration(us - fromUs))).toContain(after),
    ],
    [
      /^(\d+) nodes competed for the lock$/,
      ({ fromUs, own }, count) => {
        const joined = own.filter(({ requestUs }) => requestUs > fromUs).map(({ node }) => node);
        const first = competitorsAt(fromUs).map(({ node }) => node);
        expect(own.map(({ node }) => node).toSorted()).toEqual([...first, ...joined].toSorted());
        expect(own).toHaveLength(Number(count));
      },
    ],
    [
      /^the entry order was (.+)$/,
      ({ own }, names) =>
        expect(idsOf(names)).toEqual(
          own
            .map(trueEntryOf)
            .sort((a, b) => a.enterUs - b.enterUs)
            .map(({ node }) => node),
        ),
    ],
    [
      /^(\d+) of the (\d+) entered$/,
      ({ own }, some, all) =>
        expect([own.map(trueEntryOf).filter(({ enterUs }) => enterUs < Infinity).length, own.length]).toEqual([
          Number(some),
          Number(all),
        ]),
    ],
    [
      /^(.+) held the lock at the same time(, during a partition)?$/,
      ({ fromUs, toUs, count }, names, partition) => {
        expect(sorted(idsOf(names))).toEqual(sorted(insideAt(fromUs).map(({ node }) => node)));
        expect(overlapsIn(fromUs, toUs)).toHaveLength(count);
        const last = history.findLast(
          ({ kind, verb, trueUs }) => kind === 'link.shaped' && /partition|heal/.test(verb) && trueUs <= fromUs,
        );
        expect(partition !== undefined).toBe(last?.verb === 'partition');
      },
    ],
    [/^(\d+) more overlaps? followed$/, ({ count }, more) => expect(Number(more)).toBe(count - 1)],
    [
      /^(\w+) is still waiting for the lock it requested$/,
      ({ subject, span }) => expect(trueEntryOf(subject).enterUs).toBeGreaterThan(span[1]),
    ],
    [
      /^(\w+) held the lock at the same time as (.+)$/,
      ({ subject, span }, name, others) => {
        const own = trueEntryOf({ ...subject, node: idOf(name) });
        const rivals = entries.filter(
          (one) => one !== own && one.enterUs < own.endUs && own.enterUs < one.endUs && one.enterUs <= span[1],
        );
        expect(sorted(idsOf(others))).toEqual(sorted(rivals.map(({ node }) => node)));
      },
    ],
    [
      /^(\w+) entered (?:at once|after (\S+ \S+?))( and still holds the lock| and crashed in the critical section)?(?:\. (?:The entry|Entry and exit) took (.+?)(?:, not counting (\d+) lost messages?)?)?$/,
      (episode, name, wait, rest, cost, lost) => {
        const own = trueEntryOf({ ...episode.subject, node: idOf(name) });
        expect(wait ?? describeDuration(0)).toBe(describeDuration(own.enterUs - own.requestUs));
        expect(overlapsIn(own.enterUs, Math.min(own.endUs - 1, episode.span[1]))).toEqual([]);
        expect(rest?.slice(5, 10)).toBe(own.endUs > episode.span[1] ? 'still' : own.isCutShort ? 'crash' : undefined);
        if (cost !== undefined) checkCost(episode, cost, lost);
      },
    ],
  ];

  /** The node has received a token, or has created one, since it last passed one on. */
  function expectToken(id, atUs) {
    const gotUs = Math.max(
      ...messages
        .filter(
          ({ name, to, endUs, outcome }) => name === 'TOKEN' && to === id && outcome === 'received' && endUs <= atUs,
        )
        .map(({ endUs }) => endUs),
      ...timesOf(
        history.filter(
          ({ kind, node, message, trueUs }) =>
            node === id &&
            trueUs <= atUs &&
            (kind === 'mutex.regenerated' || (kind === 'mutex.recovered' && /token$/.test(message.kind))),
        ),
      ),
    );
    const passedUs = Math.max(
      -1,
      ...messages
        .filter(
          ({ name, from, sentUs, outcome }) =>
            name === 'TOKEN' && from === id && sentUs < atUs && outcome === 'received',
        )
        .map(({ sentUs }) => sentUs),
    );
    expect(gotUs, `node ${id} has the token at ${atUs}`).toBeGreaterThan(passedUs);
  }

  function checkHeadline(text, episode) {
    for (const clause of plain(text).split('; ')) {
      const [pattern, check] = headlineRules.find(([one]) => one.test(clause)) ?? [];
      expect(pattern, `unknown headline: ${clause}`).toBeDefined();
      check(episode, ...pattern.exec(clause).slice(1));
    }
  }

  function checkNote(note, episode, picture) {
    const { algorithm, span, subject } = episode;
    const rest = checkRecoveries(
      plain(note ?? '').replace(describeRule(algorithm), ''),
      (us) => span[0] <= us && us <= span[1],
    );
    for (const sentence of sentencesOf(rest)) {
      const resent = /^(\w+) resent its (\w+) because (\w+) had gone down\.$/.exec(sentence);
      if (resent) {
        const [, name, kind, absent] = resent;
        const sent = messages.filter(
          (one) =>
            one.name === kind && one.from === idOf(name) && one.sentUs >= subject.requestUs && one.sentUs <= span[1],
        );
        expect(new Set(sent.map(({ sentUs }) => sentUs)).size, sentence).toBeGreaterThan(1);
        expect(
          timesOf(eventsOf('node.stopped', absent)).some((us) => us < sent.at(-1).sentUs),
          sentence,
        ).toBe(true);
      } else if (sentence.startsWith('The coordinator does not send'))
        expect(leadsAt(subject.node, subject.enterUs)).toBe(true);
      else if (sentence === 'Some messages are unknown.') expect(span[0]).toBeLessThan(run.messages[0].sentUs);
      else if (sentence.startsWith('Grey messages')) expect(picture.arrows.some(({ isFaint }) => isFaint)).toBe(true);
      else
        expect(sentence).toMatch(
          /^(Later steps are not shown|Some messages of other entries are hidden|A request is \(timestamp, id\)|The lowest goes first|Each timestamp is the node’s Lamport clock minus [\d,]+)\.$/,
        );
    }
  }

  /** A message to a paused node is as it was when the record was last read. */
  function checkArrows(picture, episode, knownUs) {
    return arrowsIn(picture).map((arrow) => {
      const isOpen = arrow.outcome === 'late' && (episode.isShortened || knownUs > episode.span[1] + 10e6);
      return expectRecordedArrows(run, { arrows: [arrow] }, isOpen ? episode.span[1] : knownUs)[0];
    });
  }

  const outcomePhrases = {
    cut: /blocked by the partition/,
    'receiver-down': /not arrive, because .* down/,
    'sender-down': /sender goes down/,
    undelivered: /cannot be delivered/,
    paused: /waits?, because .* paused/,
    lost: /(is|are) lost\.$/,
    late: /still on (its|their) way/,
  };

  /** The sentence about a group of messages names exactly the links of its arrows. */
  function checkSends(subjects, predicate, arrows, sent) {
    const links = sorted(arrows.map(({ from, to }) => 100 * from + to));
    const counted = /^send (\d+) (\w+) messages$/.exec(predicate);
    const [, name, rest] = counted ? [0, counted[2]] : /^sends? (\w+) to (.+)$/.exec(predicate);
    expect(new Set(sent.map((one) => one.name))).toEqual(new Set([name]));
    if (counted)
      return expect([Number(counted[1]), sorted(subjects)]).toEqual([
        arrows.length,
        sorted(arrows.map(({ from }) => from)),
      ]);
    const [first, ...others] = rest.split('; ');
    const pairs = [
      [subjects, first],
      ...others.map((part) => part.split(' to ')).map(([from, to]) => [[idOf(from)], to]),
    ];
    expect(
      sorted(pairs.flatMap(([senders, to]) => senders.flatMap((from) => idsOf(to).map((id) => 100 * from + id)))),
    ).toEqual(links);
  }

  /** Reads the steps in order. Each takes the next things that its nodes did, and together they take all. */
  function checkSteps(steps, episode, knownUs) {
    const [fromUs, toUs] = episode.span;
    const isInSpan = (us) => fromUs <= us && us <= toUs;
    const todo = [
      ...entries.flatMap((entry) =>
        [
          ['ask', entry.requestUs],
          ['enter', entry.enterUs],
          [entry.isCutShort ? 'crash' : 'leave', entry.endUs],
        ].map(([what, atUs]) => ({ what, atUs, node: entry.node, entry })),
      ),
    ].filter(({ what, atUs }) => what !== 'crash' && isInSpan(atUs));
    const open = new Map(
      entries
        .filter(({ requestUs, endUs }) => requestUs < fromUs && endUs >= fromUs)
        .map((entry) => [entry.node, { entry, isInside: entry.enterUs < fromUs }]),
    );
    const nodesThat = (isInside) => sorted([...open].filter(([, one]) => one.isInside === isInside).map(([id]) => id));
    let lastTurnUs = 0;
    function take(what, node) {
      const [next] = todo.splice(
        todo.findIndex((one) => one.node === node),
        1,
      );
      expect([next.what, next.node]).toEqual([what, node]);
      if (what === 'leave') open.delete(node);
      else open.set(node, { entry: next.entry, isInside: what === 'enter' });
      return next;
    }
    const wasIn = (node, states) =>
      run.states.some(
        (one) => one.node === node && states.includes(one.state) && one.atUs >= fromUs - 1e6 && one.atUs <= toUs + 1e6,
      );
    const predicateRules = [
      [/^asks? for the lock$/, (node) => void take('ask', node)],
      [/^enters? the critical section$/, (node) => take('enter', node).atUs],
      [
        /^enters? as soon as (it asks|they ask)$/,
        (node) => void expect(take('ask', node).atUs).toBe(take('enter', node).atUs),
      ],
      [/^leaves? the critical section$/, (node) => take('leave', node).atUs],
      [
        /^go(es)? down$/,
        (node) => {
          expect(
            timesOf(history.filter((one) => one.kind === 'node.stopped' && one.node === node)).some(isInSpan),
          ).toBe(true);
          open.delete(node);
        },
      ],
      [/^((is|are) paused|becomes? unreachable)$/, (node) => void expect(wasIn(node, ['paused'])).toBe(true)],
      [/^(responds? again|starts? up)$/, (node) => void expect(wasIn(node, ['running'])).toBe(true)],
    ];

    const start =
      /^At first, (?:nobody holds the lock or is waiting for it|(?:(.+?) holds? the lock)?(?:, and )?(?:(.+) (?:is|are) waiting)?)\.(?: (\w+) has the TOKEN\.)?$/.exec(
        steps[0].text,
      );
    expect([start[1], start[2]].map((names) => sorted(names ? idsOf(names) : []))).toEqual([
      nodesThat(true),
      nodesThat(false),
    ]);
    const sentBy = (id) =>
      messages.find(
        ({ name, from, sentUs, endUs }) => name === 'TOKEN' && from === id && sentUs < fromUs && endUs >= fromUs,
      );
    if (start[3]) expectToken(idOf(start[3]), sentBy(idOf(start[3]))?.sentUs ?? fromUs);

    const told = new Set();
    for (const { text, picture, working = [] } of steps.slice(1, -1)) {
      const group = picture.kind === 'ring' ? picture : picture.groups[picture.count - 1];
      const pause = /^For (.+) after the crash, nobody enters\.$/.exec(plain(text));
      if (pause) {
        const nextUs = Math.min(...entries.map(({ enterUs }) => enterUs).filter((us) => us > episode.fromUs));
        const lengths = history
          .filter(({ trueUs }) => trueUs > episode.fromUs && trueUs <= nextUs)
          .map(({ trueUs }) => describeDuration(trueUs - episode.fromUs));
        expect(lengths).toContain(pause[1]);
        continue;
      }
      const { arrows } = group;
      const sent = checkArrows(
        { arrows: arrows.map((arrow) => ({ ...arrow, label: arrow.label || /send(?:s| \d+)? (\w+)/.exec(text)[1] })) },
        episode,
        knownUs,
      );
      for (const message of sent) told.add(message);
      let unexplained = arrows.filter(({ outcome }) => outcome !== 'received');
      for (const sentence of sentencesOf(checkRecoveries(plain(text), isInSpan))) {
        const holders = /^Now (.+) hold the lock at the same time\.$/.exec(sentence);
        const missing = /^(?:The|(\d+)) messages? to ([\w, ]+?) (?:is|are|do|does|cannot|waits?)\b/.exec(sentence);
        if (holders) expect(sorted(idsOf(holders[1]))).toEqual(nodesThat(true));
        else if (missing) {
          const same = unexplained.filter(({ outcome, reason }) => outcomePhrases[reason ?? outcome].test(sentence));
          expect([sorted(idsOf(missing[2])), Number(missing[1] ?? same.length)], sentence).toEqual([
            sorted(same.map(({ to }) => to)),
            same.length,
          ]);
          unexplained = unexplained.filter((arrow) => !same.includes(arrow));
        } else {
          const [, names, predicates] = /^(\w+(?:(?:, | and )\w+)*) (.+)\.$/.exec(sentence);
          for (const predicate of predicates.split(/ and (?=sends? )/)) {
            if (/^sends? /.test(predicate)) {
              checkSends(idsOf(names), predicate, arrows, sent);
              continue;
            }
            const [, check] = predicateRules.find(([pattern]) => pattern.test(predicate)) ?? [];
            expect(check, `unknown sentence: ${sentence}`).toBeDefined();
            const times = idsOf(names).map(check).filter(Boolean);
            expect(Math.min(...times), `order of: ${sentence}`).toBeGreaterThanOrEqual(lastTurnUs);
            lastTurnUs = Math.max(lastTurnUs, ...times);
            if (/^enter/.test(predicate)) expect(/at the same time/.test(text), text).toBe(nodesThat(true).length > 1);
          }
        }
      }
      expect(unexplained, text).toEqual([]);
      const common = /Lamport clock minus ([\d,]+)/.exec(steps[1].note)?.[1].replaceAll(',', '') ?? 0;
      const stampOf = (id) => open.get(id).entry.timestamp - common;
      for (const line of working)
        expect(line.replace('request timestamps: ', '').split(', ').sort()).toEqual(
          [...open.keys()].map((id) => `${cast.nameOf(id)} ${stampOf(id)}`).sort(),
        );
      for (const { id, caption } of picture.nodes ?? []) {
        expect([/holder/.test(caption), /waiting/.test(caption)], caption).toEqual([
          nodesThat(true).includes(id),
          nodesThat(false).includes(id),
        ]);
        if (caption.includes('(')) expect(caption).toContain(`(${stampOf(id)}, ${id})`);
      }
      for (const { id } of picture.queue?.nodes ?? []) expect(nodesThat(false)).toContain(id);
    }
    if (steps.at(-1).text.startsWith('Later steps')) return;
    expect(todo).toEqual([]);
    expect(
      messages.filter(
        (one) =>
          one.from !== one.to &&
          isInSpan(one.sentUs) &&
          one.outcome === 'received' &&
          one.endUs < knownUs &&
          !told.has(one),
      ),
    ).toEqual([]);
  }

  function checkWorking(lines = [], episode) {
    for (const [i, line] of lines.entries()) {
      if (episode.kind === 'crash') {
        checkCrashLine(line, episode, episode.steps[i]);
        continue;
      }
      const [fromUs, toUs] = episode.span;
      const delivered = messages.filter(
        (one) =>
          one.outcome === 'received' &&
          one.from !== one.to &&
          one.sentUs <= toUs &&
          (one.name === 'TOKEN' ? one.endUs : one.sentUs) >= fromUs,
      );
      const terms = [...Map.groupBy(delivered, ({ name }) => name)].map(([name, { length }]) => `${length} ${name}`);
      expect(line).toMatch(
        `delivered in this time: ${terms.length > 1 ? `${terms.join(' + ')} = ${delivered.length}` : (terms[0] ?? 0)} message`,
      );
    }
  }

  return function checkEpisode(teller, episode, knownUs, width) {
    const headline = teller.headline(episode, cast);
    checkHeadline(headline, episode);
    const figures = teller.figures(episode, cast, width);
    for (const [i, { text, picture, note, working }] of figures.entries()) {
      expect(text).toBe(i === 0 ? `${headline}.` : `Part ${i + 1} of the same diagram.`);
      checkArrows(picture, episode, knownUs);
      checkNote(note, episode, picture);
      checkWorking(working, episode);
    }
    const { steps } = teller.story(episode, cast, width);
    checkSteps(steps, episode, knownUs);
    for (const { note, picture } of steps) checkNote(note, episode, picture);
    expect(steps.at(-1).text.replace('Later steps are not shown. ', '')).toBe(`${headline}.`);
    checkWorking(steps.at(-1).working, episode);
    return { figures, steps };
  };
}

/** What the journal must not lack: the stops that cut an entry short, and the entries beside another holder. */
export function findDueEpisodes(run) {
  const entries = trueEntriesIn(run);
  const isBeside = (one) =>
    entries.some((other) => other !== one && other.enterUs <= one.enterUs && one.enterUs < other.endUs);
  return {
    crashes: entries.filter(({ isCutShort }) => isCutShort).map(({ node, endUs }) => ({ node, fromUs: endUs })),
    overlaps: entries.filter((one) => one.enterUs < Infinity && isBeside(one)).length,
  };
}
