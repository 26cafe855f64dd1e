/**
 * Takes a real cluster through the states in which the recorded keys appear, and returns what it saw in the form of a
 * record.
 */
import { withCluster } from './cluster.ts';
import { probeCommandApi, probeLiveFrames, probeRequestedFrames, probeRoutes, scrape } from './http.ts';

/** The members that the tour never kills. */
const survivors = ['kmc', 'tapmi', 'sols', 'master'];

const node = (state, name) => state.nodes.find((one) => one.name === name);

async function holdElections(cluster) {
  for (const line of ['elect --json', 'elect --from 5 --json']) {
    await cluster.waitForLeader();
    await cluster.run(line);
  }
  await cluster.waitForLeader();
}

async function switchTo(cluster, line, mutex, members) {
  await cluster.run(line);
  const urls = cluster.nodeUrls.filter((_, index) => members.includes(cluster.up.nodes[index].name));
  const runsIt = async (url) => (await (await fetch(`${url}/state`)).json()).setup?.mutex === mutex;
  await cluster.waitUntil(`the members to run ${mutex}`, async () =>
    (await Promise.all(urls.map(runsIt))).every(Boolean),
  );
  await cluster.readState();
}

/**
 * Ricart-Agrawala has no lease that could expire on a busy machine, and it waits for a paused member for as long as the
 * pause lasts.
 */
async function takeLock(cluster) {
  await switchTo(cluster, 'switch --election bully --mutex ricart-agrawala --json', 'ricart-agrawala', [
    'mit',
    ...survivors,
  ]);
  await cluster.run('enter 3 --within 10s --json', 'pause 3 --json');
  await cluster.post({ verb: 'enter', args: ['kmc'] });
  for (const key of ['nodes[].mutex.waitingFor[]', 'mutex.waits[].from[]', 'mutex.obstacle.nodes[]'])
    await cluster.waitForKey(key, ['tapmi']);
  // The record has both outputs: the second command fails, because the node is not paused.
  await cluster.run('resume tapmi --json', 'resume 3 --json');
  await cluster.waitUntil('mutex.holders[]', async () => {
    await cluster.post({ verb: 'enter', args: ['kmc'] });
    await cluster.readState();
    return cluster.apiStateKeys.has('mutex.holders[]');
  });
}

async function breakClocks(cluster) {
  await cluster.run('step 3 -2s --json');
  await cluster.waitForKey('verdicts[].evidence[]');
  await cluster.run('strobe kmc 50ms --json', 'wander kmc 5ppm --json', 'steady kmc --json', 'drift 3 -50ppm --json');
  await cluster.run('freeze kmc --json', 'thaw kmc --json', 'lie kmc 500ms mobile laptop --json', 'lie kmc 0ms --json');
}

/**
 * The kill comes before the switch: an election lists only the members that were down when it began, and the switch may
 * begin one.
 */
async function callSafeElectionWithoutMember(cluster) {
  await cluster.run('kill 102 --json', 'kill nobody --json', 'kill mit --json');
  await cluster.waitForState('mit to be down', (state) => !node(state, 'mit').up);
  await switchTo(cluster, 'switch --mode safe --mutex token-ring --json', 'token-ring', survivors);
  await cluster.post({ verb: 'elect', args: ['kmc'] });
}

/**
 * Returns the keys of the JSON log lines. The last two lines to come are those about a pause and about a finished
 * election.
 */
async function provokeLogLines(cluster) {
  await cluster.post({ verb: 'stall', args: ['kmc', '1500ms'] });
  const keysOf = (names) =>
    [...new Set(names.flatMap((name) => cluster.readLog(name)).flatMap(Object.keys))].toSorted();
  const read = () => ({ node: keysOf(cluster.up.nodes.map(({ name }) => name)), console: keysOf(['console']) });
  await cluster.waitUntil(
    'the log lines about a pause and an election',
    () => read().node.includes('forUs') && read().console.includes('sent'),
  );
  return read();
}

/** `newRoutes` are routes to try that no record has yet. */
export const tourCluster = (newRoutes = {}) =>
  withCluster(async (cluster) => {
    await cluster.waitForLeader();
    await cluster.waitForState(
      'a steady bound',
      () => cluster.apiStateKeys.has('nodes[].clock.steadyUs') && cluster.nodeStateKeys.has('clock.steadyUs'),
    );
    const { routes, routeKeys } = await probeRoutes(cluster, newRoutes);
    const commandApi = await probeCommandApi(cluster);
    const liveFrameKeys = await probeLiveFrames(cluster);
    await holdElections(cluster);
    const [scrapedSeries, scrapedLabelValues] = [{}, {}];
    await scrape(cluster, scrapedSeries, scrapedLabelValues);
    await takeLock(cluster);
    await callSafeElectionWithoutMember(cluster);
    await cluster.waitForKey('messages.token-ring.token');
    await breakClocks(cluster);
    await cluster.waitForState('the end of the safe election', ({ elections }) => elections?.last?.mode === 'safe');
    await cluster.run('switch --election ring --json', 'status --json');
    // The nested keys of `status` are those of `/api/state`, and depend on the moment.
    cluster.jsonKeys['status --json'] = cluster.jsonKeys['status --json'].filter((key) => /^\w+$/.test(key));
    await cluster.waitUntil('a garbage collection', async () => {
      await scrape(cluster, scrapedSeries, scrapedLabelValues);
      return scrapedSeries.nodejs_gc_duration_seconds_count !== undefined;
    });
    const logKeys = await provokeLogLines(cluster);
    const requestedFrameKeys = await probeRequestedFrames(cluster);
    const launcher = [
      ...(new URL(cluster.up.consoleUrl).port === '8080' ? [] : ['CONSOLE_PORT']),
      ...(cluster.portBase === 4100 ? [] : ['LOCKSTEP_PORT_BASE']),
    ];
    const { jsonKeys, outputs, timeouts } = cluster;
    const [apiStateKeys, nodeStateKeys] = [cluster.apiStateKeys, cluster.nodeStateKeys].map((keys) =>
      [...keys].toSorted(),
    );
    const sections = {
      routes,
      routeKeys,
      commandApi,
      apiStateKeys,
      nodeStateKeys,
      jsonKeys,
      scrapedSeries,
      scrapedLabelValues,
      liveFrameKeys,
      logKeys,
    };
    return { ...sections, requestedFrameKeys, launcher, outputs, timeouts };
  });

/**
 * The remaining commands that need a cluster. None depends on a leader, so they can run in any state that the earlier
 * ones leave.
 */
export const faultCommandLines = [
  'sine kmc 50ppm',
  'leap kmc',
  'flip kmc 10',
  'scramble',
  'slow kmc 1',
  'stall kmc 10ms',
  'partition kmc/mit',
  'delay kmc/mit constant:10ms',
  'lose kmc/mit 0.1',
  'burst kmc/mit 0.1 0.5',
  'duplicate kmc/mit 0.1',
  'reorder kmc/mit 0.1',
  'corrupt kmc/mit 0.1',
  'hold kmc/mit 100ms',
  'break kmc/mit',
  'drop bully.ok',
  'heal',
  'nemesis --plan --for 5s',
  'nemesis --kinds loss --for 1s',
  'profile mobile mobile --for 1s',
  'pause kmc --for 100ms',
  'crash mit',
  'stop tapmi',
  'wipe sols',
  'restart mobile',
  'kill laptop --for 100ms',
].map((line) => `${line} --json`);

export const injectFaults = () =>
  withCluster(async (cluster) => {
    await cluster.waitForLeader();
    await cluster.run(...faultCommandLines);
    return cluster;
  });
