/** Finds out which routes, commands and metrics a running cluster serves. */
import WebSocket from 'ws';
import { openViewer } from '../integration/console/web-client.ts';
import { keyPaths } from './key-paths.ts';
import { recordsOf } from './records.ts';

const opens = (url, headers) =>
  new Promise((resolve) => {
    const socket = new WebSocket(url.replace('http', 'ws'), { headers });
    socket.on('error', () => resolve(false));
    socket.once('open', () => {
      socket.once('close', () => resolve(true));
      socket.close();
    });
  });

/**
 * A route is written as in the records: `GET /api/history?since&limit`. Returns its JSON keys, or `undefined` if it is
 * not served.
 */
async function probeRoute(cluster, base, route) {
  const [method, path, query] = route.split(/[ ?]/);
  // The socket for browsers requires an origin, and the other sockets refuse one.
  if (method === 'WS')
    return (await opens(base + path, path === '/live' ? { origin: base } : cluster.headers)) ? [] : undefined;
  if (method === 'POST') {
    const answers = [
      await cluster.post({ verb: 'steady', args: ['kmc'] }),
      await cluster.post({ verb: 'no-such-verb' }),
    ];
    return answers[0].status === 200 ? answers.flatMap(({ body }) => keyPaths(body)) : undefined;
  }
  const get = (search) => fetch(base + path + search, { headers: cluster.headers });
  for (const parameter of query?.split('&') ?? []) {
    // An unknown parameter is ignored, so only the refusal of a bad value shows that this one is read.
    if ((await get(`?${parameter}=1`)).status !== 200 || (await get(`?${parameter}=x`)).status !== 400)
      return undefined;
  }
  const response = await get('');
  // `/readyz` answers 503 with the same keys while a node is not ready.
  if (response.status !== 200 && !(path === '/readyz' && response.status === 503)) return undefined;
  // The state has its own section in the records.
  if (path.endsWith('/state') || !response.headers.get('content-type')?.includes('json')) return [];
  const body = await response.json();
  // The other fields of an event depend on its kind, and the wire version covers them.
  const isCommon = (key) =>
    !key.startsWith('events[].') || body.events.every((event) => key.slice('events[].'.length) in event);
  return keyPaths(body).filter((key) => isCommon(key) && key !== 'missing[]');
}

/** Tries every route of every record, and the `newRoutes` of each server. */
export async function probeRoutes(cluster, newRoutes = {}) {
  const servers = {
    controlRoom: cluster.up.consoleUrl,
    consoleMetricsPort: cluster.metricsUrl,
    node: cluster.nodeUrls[0],
  };
  const routes = {};
  const routeKeys = {};
  for (const [server, base] of Object.entries(servers)) {
    routes[server] = [];
    for (const route of new Set([
      ...recordsOf(`routes.${server}`).flatMap(({ recorded }) => recorded),
      ...(newRoutes[server] ?? []),
    ])) {
      const keys = await probeRoute(cluster, base, route);
      if (keys !== undefined) routes[server].push(route);
      if (keys?.length > 0) routeKeys[`${server} ${route.split('?')[0]}`] = [...new Set(keys)];
    }
  }
  return { routes, routeKeys };
}

/** Watches `/live` as the web UI does. Returns the keys of each type of frame. */
export async function probeLiveFrames(cluster) {
  const viewer = openViewer(Number(new URL(cluster.up.consoleUrl).port));
  viewer.send({ type: 'auth', token: cluster.up.token });
  viewer.send({ type: 'want', messagesSinceUs: 0 });
  const types = recordsOf('liveFrameKeys').flatMap(({ recorded }) => Object.keys(recorded));
  await cluster.waitUntil('a frame of each recorded type', () =>
    types.every((type) => viewer.frames.some((frame) => frame.type === type)),
  );
  viewer.socket.close();
  await viewer.closed;
  const byType = Object.entries(Object.groupBy(viewer.frames, ({ type }) => type));
  return Object.fromEntries(
    byType.map(([type, frames]) => [type, [...new Set(frames.flatMap(Object.keys))].toSorted()]),
  );
}

/** Returns the key paths of the frames that a viewer gets only if it asks for them. */
export async function probeRequestedFrames(cluster) {
  const types = ['backlog', 'highlights'];
  const viewer = openViewer(Number(new URL(cluster.up.consoleUrl).port));
  viewer.send({ type: 'auth', token: cluster.up.token, backlog: true, highlights: true });
  const find = (type) => viewer.frames.find((frame) => frame.type === type);
  await cluster.waitUntil('the requested frames', () => types.every(find));
  viewer.socket.close();
  await viewer.closed;
  return Object.fromEntries(types.map((type) => [type, keyPaths(find(type))]));
}

/**
 * A command without arguments is refused or harmless. It exists if its answer differs from the answer to an unknown
 * command.
 */
export async function probeCommandApi(cluster) {
  const unknown = (await cluster.post({ verb: 'no-such-verb' })).body.error ?? '';
  const offered = /[\w-]+(?:, [\w-]+)+/.exec(unknown)?.[0].split(', ') ?? [];
  const verbs = [];
  for (const verb of new Set([...offered, ...recordsOf('commandApi.verbs').flatMap(({ recorded }) => recorded)])) {
    const { status, body } = await cluster.post({ verb });
    if (status === 429) throw new Error('The probe exceeded the rate limit of the command API.');
    if (body.error !== unknown.replace('no-such-verb', verb)) verbs.push(verb);
  }
  const command = { verb: 'steady', args: ['kmc'] };
  const isAccepted = (await cluster.post(command)).status === 200;
  const checksTerm = (await cluster.post({ ...command, when: { term: 'another term' } })).status === 409;
  return { body: [...(isAccepted ? ['id', 'verb', 'args'] : []), ...(checksTerm ? ['when.term'] : [])], verbs };
}

/** Labels whose values depend on the build or on the port. */
const variableLabels = ['version', 'node_version', 'wire', 'url'];

/**
 * Scrapes the nodes that are up, and the console. Adds the label names of each series to `series`, and the values of
 * Lockstep's labels to `values`.
 */
export async function scrape(cluster, series, values) {
  const add = (table, key, items) => {
    table[key] = [...new Set([...(table[key] ?? []), ...items])].toSorted();
  };
  const read = (url) =>
    fetch(`${url}/metrics`).then(
      (response) => response.text(),
      () => '',
    );
  const texts = await Promise.all([...cluster.nodeUrls, cluster.metricsUrl].map(read));
  for (const [, name, labelText = ''] of texts.join('\n').matchAll(/^([a-z_]\w*)(?:\{(.*)\})? /gm)) {
    const labels = [...labelText.matchAll(/(\w+)="([^"]*)"/g)];
    const labelNames = labels.map(([, label]) => label);
    add(series, name, labelNames);
    for (const [, label, value] of labels)
      if (name.startsWith('lockstep_') && !variableLabels.includes(label)) add(values, `${name}{${label}}`, [value]);
  }
}
