/** Checks the changes and the partitions of a `journalRun` against its history and its timeline. It reads no sentence. */
import { expect } from 'vitest';
import { commandOf } from '../../../shared/scenarios/text.ts';
import { endOfFault, trueStateAt } from './journal-run.ts';

const idOf = ({ nodeLabels }, name) => nodeLabels.nodes.find((node) => node.name === name)?.id;
const keyOf = ({ kind, node, trueUs }) => `${trueUs} ${node} ${kind}`;
const keysOf = (events, kinds) =>
  events
    .filter(({ kind }) => kinds.includes(kind))
    .map(keyOf)
    .toSorted();

/** The links that the timeline has cut at `atUs`. Each is `from to`. */
export function cutLinksAt(run, atUs) {
  const links = run.commands
    .filter((one) => one.verb === 'partition' && one.atUs <= atUs && atUs < endOfFault(run, one))
    .flatMap(({ sides: names, oneWay }) => {
      const sides = names.map((side) => side.map((name) => idOf(run, name)));
      const senders = oneWay ? sides.slice(0, 1) : sides;
      const others = (side) => sides.filter((other) => other !== side).flat();
      return senders.flatMap((side) => side.flatMap((from) => others(side).map((to) => `${from} ${to}`)));
    });
  return [...new Set(links)].toSorted();
}

/** The first time after `fromUs` at which no link is cut any more. */
export const healAfter = (run, fromUs) =>
  run.commands
    .filter(({ verb }) => verb === 'partition')
    .map((one) => endOfFault(run, one))
    .toSorted((a, b) => a - b)
    .find((us) => us > fromUs && us <= run.endUs && cutLinksAt(run, us).length === 0);

const linksIn = (cuts) => [...new Set(cuts.flatMap(({ from, to }) => to.map((one) => `${from} ${one}`)))].toSorted();

/** Whether a change of this kind is true of one of its events. */
const checks = {
  started: (_, e) => e.kind === 'node.started' && e.incarnation === 1,
  restarted: (_, e) => e.kind === 'node.started' && e.incarnation > 1,
  crashed: (_, e) => e.kind === 'node.stopped' && e.how === 'crashed',
  stopped: (_, e) => e.kind === 'node.stopped' && e.how === 'left',
  'clock-fault': (_, e) => e.kind === 'clock.fault' || e.kind === 'node.lies',
  switched: (_, e) => e.kind === 'node.switched',
  stalled: (_, e) => e.kind === 'heartbeat.stalled',
  paused: (run, e, fromUs) => enters(run, e.node, 'paused', fromUs),
  unreachable: (run, e, fromUs) => enters(run, e.node, 'paused', fromUs),
  resumed: (run, e, fromUs) => enters(run, e.node, 'running', fromUs),
};
const enters = ({ states }, node, state, atUs) =>
  states.some((one) => one.node === node && one.state === state && one.atUs === atUs);
const notedKinds = ['paused', 'unreachable', 'resumed'];

function expectTrueChange(run, change) {
  const { kind, fromUs, nodes, events, commands = [], ended = [], rejoins = [] } = change;
  const context = `the change ${kind} at ${fromUs} of ${run.context}`;
  if (kind in checks) {
    expect([...new Set(events.map(({ node }) => node))], context).toEqual(nodes);
    for (const event of events) {
      expect(checks[kind](run, event, fromUs), context).toBe(true);
      if (!notedKinds.includes(kind) && kind !== 'stalled') expect(event.trueUs, context).toBe(fromUs);
    }
  } else if (kind === 'healed') {
    const endOf = ({ trueUs, lasts }) => endOfFault(run, { atUs: trueUs, lasts: lasts ?? undefined });
    expect([...new Set(ended.map(endOf))], context).toEqual([fromUs]);
  } else if (kind === 'command') expect(commands[0].trueUs + commands[0].afterUs, context).toBe(fromUs);
  else {
    // Every node that ran has recorded the same fault.
    const fieldsOf = ({ node, verb, to, how, lasts }) => ({ node, verb, to, how, lasts });
    const recorded = run.history.filter((e) => e.kind === 'link.shaped' && e.trueUs === fromUs).map(fieldsOf);
    const running = events.filter(({ node }) => trueStateAt(run, node, fromUs - 1) !== 'down');
    expect(recorded, context).toEqual(expect.arrayContaining(running.map(fieldsOf)));
  }
  for (const { node, leader, atUs } of rejoins) {
    const since = run.history.filter(({ trueUs }) => fromUs <= trueUs && trueUs <= atUs);
    expect(
      since.find((e) => e.node === node && e.kind === 'election.elected'),
      context,
    ).toMatchObject({ leader, trueUs: atUs });
    expect(
      since.filter((e) => e.kind === 'election.started' && e.node === node),
      context,
    ).toEqual([]);
  }
}

/** Each change is true. Each command is listed at its own time, and no start, stop, clock fault or switch is missing or told twice. */
export function expectTrueChanges(run) {
  const { changes } = run.journal;
  for (const change of changes) expectTrueChange(run, change);
  const told = changes.flatMap(({ events }) => events);
  const kinds = ['node.started', 'node.stopped', 'clock.fault'];
  expect(keysOf(told, kinds), run.context).toEqual(keysOf(run.history, kinds));
  const switchesIn = (events) =>
    events
      .filter(({ kind }) => kind === 'node.switched')
      .map((e) => [e.number, e.election, e.mode, e.clock, e.discipline, e.mutex, e.period, e.sync].join());
  expect(switchesIn(told), run.context).toEqual([...new Set(switchesIn(run.history))]);

  const listed = changes.flatMap(({ commands = [], fromUs }) => commands.map((command) => ({ command, fromUs })));
  const verbOf = (one) => (one.verb === 'switch' ? one.verb : commandOf(one).verb);
  expect(
    [...new Set(listed.map(({ command }) => command))]
      .map(({ trueUs, afterUs, verb, nodes }) => `${trueUs + afterUs} ${verb} ${nodes}`)
      .toSorted(),
    run.context,
  ).toEqual(run.commands.map((one) => `${one.atUs} ${verbOf(one)} ${idOf(run, one.node) ?? ''}`).toSorted());
  // A paused leader makes a switch when it runs again.
  for (const { command, fromUs } of listed.filter((one) => one.command.verb !== 'switch'))
    expect(fromUs - command.trueUs - command.afterUs, `${command.verb} in ${run.context}`).toBe(0);
}

/** The members that run at `atUs`, and that lead by their own last event. */
function leadersAt(run, atUs) {
  const ends = ['election.elected', 'election.stepped-down', 'node.started'];
  return run.nodeLabels.nodes
    .filter(({ id }) => trueStateAt(run, id, atUs) === 'running')
    .filter(
      ({ id }) =>
        run.history.findLast((e) => e.node === id && e.trueUs <= atUs && ends.includes(e.kind))?.leader === id,
    )
    .map(({ id }) => id);
}

export function expectTruePartition(run, partition) {
  const { fromUs, toUs, healedUs, cuts, rivals, isOver } = partition;
  const context = `the partition at ${fromUs} of ${run.context}`;
  expect(linksIn(cuts), context).toEqual(cutLinksAt(run, fromUs));
  const healUs = healAfter(run, fromUs) ?? null;
  const isCutAgain = run.commands.some(
    ({ atUs, verb }) => verb === 'partition' && atUs > fromUs && atUs < (healUs ?? Infinity),
  );
  expect(healedUs, context).toBe(isCutAgain ? null : healUs);
  // No step of it follows the next fault.
  const faults = run.history.filter(({ kind, trueUs }) => kind === 'node.stopped' && trueUs > (healedUs ?? Infinity));
  expect(toUs, context).toBeLessThanOrEqual(faults[0]?.trueUs ?? Infinity);

  const inEpisode = (us) => fromUs <= us && us <= toUs;
  const steps = run.history.filter(({ kind }) => kind === 'election.elected' || kind === 'election.stepped-down');
  const timesUs = [...new Set([fromUs, ...steps.map(({ trueUs }) => trueUs), ...run.states.map(({ atUs }) => atUs)])]
    .filter(inEpisode)
    .toSorted((a, b) => a - b);
  const shared = timesUs
    .map((us, i) => ({ nodes: leadersAt(run, us), us: (timesUs[i + 1] ?? Infinity) - us }))
    .filter(({ nodes }) => nodes.length > 1);
  // The times of pauses are known only to a snapshot.
  if (run.states.some(({ state }) => state === 'paused')) return;
  expect(rivals?.nodes ?? [], context).toEqual(
    [...new Set(shared.flatMap(({ nodes }) => nodes))].toSorted((a, b) => a - b),
  );
  if (rivals !== null) expect(rivals.forUs ?? Infinity, context).toBe(shared.reduce((sum, { us }) => sum + us, 0));
  if (healedUs !== null && !isOver) expect(run.commands.at(-1).atUs, context).toBeGreaterThanOrEqual(healedUs);
}
