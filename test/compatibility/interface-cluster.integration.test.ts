/**
 * The routes, JSON keys, log keys and metrics of a real cluster, compared with the record of each release. Additions
 * pass; removals fail.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { quickCommandLines, slowCommandLines } from '../helpers/interface/cli.ts';
import { faultCommandLines, tourCluster } from '../helpers/interface/cluster-tour.ts';
import { assertHasRecordedKeys } from '../helpers/interface/json-output.ts';
import {
  assertNothingMissing,
  missingFrom,
  missingFromEach,
  recordedCommandLines,
  recordsOf,
} from '../helpers/interface/records.ts';
import { readReleased } from '../helpers/released-files.ts';
import { commitsSince } from '../helpers/releases.ts';

let seen: Awaited<ReturnType<typeof tourCluster>>;
// The limit leaves time for several waits to reach their deadlines, so that a removed key is reported by name.
beforeAll(async () => {
  seen = await tourCluster();
}, 600_000);

/** The metrics library reads these from `/proc`, so they exist only on Linux. */
const linuxOnly = ['process_virtual_memory_bytes', 'process_heap_bytes', 'process_open_fds', 'process_max_fds'];

/**
 * A record may have these by chance. The series exists only while Node waits for the system, and the keys only if the
 * last election has not held. The same keys of a verdict are compared under `verdicts[]`.
 */
const momentary = /^(?:nodejs_active_requests$|elections\.last\.verdict\.(?:atUs|lastUs|summary|cause)\b)/;

const checks = {
  'env.launcher': (names) => missingFrom(seen.launcher, names),
  routes: (routes) => missingFromEach(seen.routes, routes),
  routeKeys: (keys) => missingFromEach(seen.routeKeys, keys),
  commandApi: (api) => missingFromEach(seen.commandApi, api),
  apiStateKeys: (keys) =>
    missingFrom(
      seen.apiStateKeys,
      keys.filter((key) => !momentary.test(key)),
      '/api/state: ',
    ),
  nodeStateKeys: (keys) => missingFrom(seen.nodeStateKeys, keys, '/state: '),
  scrapedSeries: (series) =>
    missingFromEach(seen.scrapedSeries, series).filter(
      (name) => !momentary.test(name) && (process.platform === 'linux' || !linuxOnly.includes(name)),
    ),
  liveFrameKeys: (keys) => missingFromEach(seen.liveFrameKeys, keys),
  logKeys: (keys) => missingFromEach(seen.logKeys, keys),
  scrapedLabelValues: (values) => missingFromEach(seen.scrapedLabelValues, values),
};

describe.each(Object.keys(checks))('%s', (section) => {
  it.each(recordsOf(section))('has everything in $file', ({ file, recorded }) =>
    assertNothingMissing(file, checks[section](recorded), seen.timeouts),
  );
});

it.each(commitsSince('0.9.0'))('sends a viewer the frames that it asks for, with every key of %s', (commit) => {
  const file = `${commit}/live-frames-on-request.json`;
  const { keys } = JSON.parse(readReleased(file));
  assertNothingMissing(file, missingFromEach(seen.requestedFrameKeys, keys), seen.timeouts);
});

/** Every recorded command line that no other test runs. */
const lines = missingFrom([...quickCommandLines, ...slowCommandLines, ...faultCommandLines], recordedCommandLines);

it.each(lines)('lockstep %s prints every recorded key', (line) => {
  expect(Object.keys(seen.jsonKeys), 'Add this command line to test/helpers/interface/cluster-tour.ts.').toContain(
    line,
  );
  assertHasRecordedKeys(line, seen.jsonKeys[line], [seen.outputs[line], ...seen.timeouts]);
});

it('reaches every state that it waits for', () => expect(seen.timeouts).toEqual([]));
