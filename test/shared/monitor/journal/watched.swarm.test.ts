/** The journal of a live console has every election of its log, and only changes that happened. */
import { expect, it } from 'vitest';
import { progressLogger } from '../../../../services/console/progress-log.ts';
import { parseTerm } from '../../../../shared/core/protocol.ts';
import { stream } from '../../../../shared/core/random.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { explainerOf } from '../../../../shared/monitor/steps/tell.ts';
import { clusterOf } from '../../../helpers/swarm/journal-run.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';
import { WatchedCluster } from '../../../helpers/swarm/watched-cluster.ts';

/** Each line is `[seconds, method of the cluster, ...arguments]`. Returns the log's last fields about each election. */
function watch(seed, size, consoleS, lines, algorithm = 'bully') {
  const { nodes, election } = clusterOf(size);
  const cluster = new WatchedCluster(seed, { nodes, election: { ...election, algorithm }, mutex: undefined });
  cluster.defersLinkFaults = true;
  const logged = new Map();
  function info(fields) {
    if (fields.sent !== undefined) logged.set(cluster.monitor.snapshot.state.elections.last.beganUs, fields);
  }
  const log = progressLogger({ info, warn: () => undefined }, undefined, () => 0);
  cluster.onTick = () => log(cluster.monitor.snapshot.state);
  for (const { id } of nodes) cluster.after(0.3 * cluster.random(), () => cluster.start(id));
  cluster.after(consoleS, () => cluster.startConsole());
  for (const [seconds, method, ...args] of lines) cluster.after(seconds, () => cluster[method](...args));
  cluster.run(Math.max(...lines.map(([seconds]) => seconds)) + 9);
  const { episodes, changes } = cluster.monitor.journal;
  const nodeLabels = labelNodes(nodes);
  const elections = episodes.filter(({ kind }) => kind === 'election');
  const captionOf = (election) => explainerOf(election).figures(election, nodeLabels, 700)[0].facts.text;
  return { cluster, logged, changes, elections, captionOf, nodeLabels };
}

function drawLines(seed, size) {
  const random = stream(seed, 'watched');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const ids = Array.from({ length: size }, (_, i) => i + 1);
  let atS = 6;
  return [size, pick(ids), size - 1].flatMap((id) => {
    const [fromS, toS] = [atS, atS + pick([0.7, 1.5, 4])];
    atS = toS + pick([0.3, 1, 4]);
    const [begin, end] = pick([
      [
        ['kill', id],
        ['start', id],
      ],
      [
        ['kill', id],
        ['start', id],
      ],
      [
        ['pause', id],
        ['resume', id],
      ],
      [['split', [ids.slice(0, 2), ids.slice(2)]], ['heal']],
      [
        ['hide', id, toS - fromS],
        ['disconnect', id],
      ],
    ]);
    return [
      [fromS, ...begin],
      [toS, ...end],
    ];
  });
}

it('has each election of the log once, with its numbers, and no change that did not happen', () => {
  swarm(
    2,
    (seed) => {
      const size = seed % 2 === 0 ? 10 : 5;
      const lines = drawLines(seed, size);
      const context = JSON.stringify(lines);
      const { logged, changes, elections, captionOf, nodeLabels } = watch(
        seed,
        size,
        [0, 2, 4][seed % 3],
        lines,
        seed % 5 === 3 ? 'ring' : 'bully',
      );
      expect(logged.size, context).toBeGreaterThan(0);
      for (const [beganUs, { leader, term, durationUs, sent, delivered }] of logged) {
        const same = elections.filter(({ fromUs }) => fromUs === beganUs);
        expect(same, `${beganUs}: ${context}`).toHaveLength(1);
        const result = captionOf(same[0]).find(({ kind }) => kind === 'election-result');
        expect(result, context).toMatchObject({ durationUs, sent, delivered });
        expect(result.winners.map(nodeLabels.nameOf).at(-1) ?? null, context).toBe(leader);
        expect(result.terms.at(-1), context).toBe(parseTerm(term ?? '')?.number);
      }
      const done = (method) => lines.filter((line) => line[1] === method);
      const told = (kind) => changes.filter((change) => change.kind === kind);
      const nodesOf = (kind) => told(kind).flatMap(({ nodes }) => nodes);
      expect(nodesOf('crashed'), context).toEqual(done('kill').map(([, , id]) => id));
      expect(nodesOf('restarted'), context).toEqual(done('start').map(([, , id]) => id));
      expect([told('partitioned').length, told('healed').length], context).toEqual([
        done('split').length,
        done('heal').length,
      ]);
      for (const { cause } of elections.filter((one) => one.cause !== null))
        expect(changes.find(({ id }) => id === cause.id).kind, context).toBe(cause.kind);
    },
    'next',
  );
});

it('names the crash and the restart of the leader as causes, on a console that starts late', () => {
  const { elections, captionOf } = watch(1, 5, 3, [
    [6, 'kill', 5],
    [9, 'start', 5],
  ]);
  expect(elections.map((election) => captionOf(election)[0].change)).toMatchObject([
    { kind: 'started' },
    { kind: 'crashed', nodes: [5] },
    { kind: 'restarted', nodes: [5] },
  ]);
});

it('does not say that a leader crashed which only stalled while the console could not find it', () => {
  const { changes, elections, captionOf } = watch(1, 5, 0, [
    [6, 'pause', 5],
    [6, 'hide', 5, 9],
    [15, 'resume', 5],
  ]);
  expect(changes.map(({ kind }) => kind)).toEqual(['started', 'unreachable', 'resumed']);
  expect(captionOf(elections[1])[0].change).toMatchObject({ kind: 'unreachable', nodes: [5] });
  expect(elections.slice(1).flatMap(({ absences }) => absences.map(({ state }) => state))).not.toContain('down');
});
