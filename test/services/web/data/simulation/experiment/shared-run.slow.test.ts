import { expect, it } from 'vitest';
import { version } from '../../../../../../services/common/package.ts';
import { customClusters, withoutFaults } from '../../../../../../services/web/data/simulation/experiment/presets.ts';
import {
  compareWithRecorded,
  decodeSharedRun,
  encodeSharedRun,
  maxUrlLength,
  provenanceOf,
  readSavedRun,
  type SharedRun,
  writeSavedRun,
} from '../../../../../../services/web/data/simulation/experiment/shared-run.ts';
import { formatUrlState, parseUrlState } from '../../../../../../services/web/data/state/url-state.ts';
import { between, pick, stream } from '../../../../../../shared/core/random.ts';
import { release } from '../../../../../../shared/core/release.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const faults = [
  (node: string) => `kill ${node}`,
  (node: string) => `pause ${node} 5s`,
  (node: string) => `step ${node} 300ms`,
  (node: string) => `partition ${node}/${names.filter((name) => name !== node).join()} 10s`,
  (node: string) => `drop bully.ok ${node}:master 3112us`,
];

/** A run with `length` random edits. */
function randomRun(seed: number, length: number): SharedRun {
  const random = stream(seed, 'session');
  const edits = Array.from(
    { length },
    () => `${Math.round(between(random, 0, 60e6))}us ${pick(random, faults)(pick(random, names))}`,
  );
  return {
    ...withoutFaults,
    seed,
    instead: { mutex: 'raymond', mode: 'safe' },
    edits,
    recorded: provenanceOf('0badcafe'),
  };
}

it('round-trips a hundred random runs through a URL and a file', async () => {
  for (let seed = 0; seed < 100; seed += 1) {
    const shared = randomRun(seed, seed % 41);
    expect(await decodeSharedRun(await encodeSharedRun(shared))).toEqual({ ok: true, shared });
    expect(readSavedRun(writeSavedRun(shared), 'run.json')).toEqual({ ok: true, shared });
  }
});

it('fits forty edits into a URL that is short enough to share', async () => {
  const texts = await Promise.all(Array.from({ length: 20 }, (_, seed) => encodeSharedRun(randomRun(seed, 40))));
  expect(Math.max(...texts.map(({ length }) => length))).toBeLessThan(maxUrlLength);
  expect(texts.every((text) => /^5\.[\w-]+$/.test(text))).toBe(true);
});

it.each([
  '9s calm',
  '9s start nemesis 7 2min',
  '9s start scenario split-classic',
  '9s heal partition kmc/mit since 3s',
])('stores the edit %s', async (line) => {
  const shared = { ...withoutFaults, edits: ['3s partition kmc/mit', line] };
  const [url, file] = [await encodeSharedRun(shared), writeSavedRun(shared)];
  expect([Number.parseInt(url, 10), JSON.parse(file).version]).toEqual([5, 5]);
  expect(await decodeSharedRun(url)).toEqual({ ok: true, shared });
  expect(readSavedRun(file, 'run.json')).toEqual({ ok: true, shared });
});

it('rejects text that is not a run', async () => {
  const text = await encodeSharedRun(customClusters.at(-1).experiment);
  for (const wrong of ['', '2.abc', '1.', text.slice(0, -4), `1.${btoa('{}')}`])
    expect((await decodeSharedRun(wrong)).error).toContain('cut off');
  expect(readSavedRun('{"scenario":"split-classic"}', 'run.json')).toBeUndefined();
});

it('reports a URL as damaged wherever its run is cut off', async () => {
  for (const shared of [randomRun(1, 0), randomRun(2, 3)]) {
    const run = await encodeSharedRun(shared);
    const fragment = formatUrlState({ run, view: 'lab', atUs: 3_000_000 });
    for (let length = '#r'.length; length <= fragment.length; length += 1) {
      const read = await decodeSharedRun(
        parseUrlState(fragment.slice(0, length)).run ?? expect.fail(`no run in ${length} characters`),
      );
      expect(read, `${length}`).toEqual(
        length < `#run=${run}`.length ? { ok: false, error: expect.stringContaining('damaged') } : { ok: true, shared },
      );
    }
  }
});

it('stores a run that was made longer', async () => {
  const shared = { ...withoutFaults, spanS: 180 };
  const url = await encodeSharedRun(shared);
  expect(await decodeSharedRun(url)).toEqual({ ok: true, shared });
});

it('says that a run in a later format needs a later Lockstep', async () => {
  const error = 'this run has format version 6, but this Lockstep reads versions 1 to 5. Update Lockstep to open it.';
  expect(await decodeSharedRun('6.abc')).toEqual({ ok: false, error: `Cannot open this URL: ${error}` });
  expect(readSavedRun('{"format":"lockstep-run","version":6}', 'run.json')).toEqual({
    ok: false,
    error: `run.json: ${error}`,
  });
});

it('names the field that a saved run lacks', () =>
  expect(readSavedRun('{"format":"lockstep-run","version":2}', 'run.json').error).toContain('needs a "scenario"'));

it('warns only if the same version plays the run differently', () => {
  expect(compareWithRecorded({ release: '9.0.0', digest: 'a' }, 'a')).toBeUndefined();
  expect(compareWithRecorded({ release: '9.0.0', digest: 'a' }, 'b')).toEqual({
    text: 'recorded with 9.0.0, run with this version',
    isWarning: false,
  });
  expect(compareWithRecorded(provenanceOf('a'), 'b').isWarning).toBe(true);
});

it('records the version in package.json', () => expect(release).toBe(version));
