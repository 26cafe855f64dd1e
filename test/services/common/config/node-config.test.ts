/** The environment variables of a node: the effect of each valid value, and the error for each invalid one. */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Config, readConfig } from '../../../../services/common/config/node-config.ts';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { milliseconds } from '../../../../shared/core/time.ts';

let folder: string;
let valid: Record<string, string>;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-config-'));
  const file = join(folder, 'key');
  writeFileSync(file, Buffer.alloc(32, 1));
  writeFileSync(join(folder, 'short'), Buffer.alloc(31, 1));
  valid = {
    CLUSTER: '1=kmc@kmc:4101,2=mit@mit:4102,101=mobile:device@mobile:4100,103=ledger:ledger@ledger:1',
    NODE_ID: '1',
    KEY_FILE: file,
    STATE_DIR: folder,
  };
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const config = (env: Record<string, string>): Config => {
  const read = readConfig({ ...valid, ...env });
  if (!read.ok) throw new Error(read.errors.join('\n'));
  return read.config;
};
const errors = (env: Record<string, string | undefined>): readonly string[] => {
  const read = readConfig({ ...valid, ...env });
  return read.ok ? [] : read.errors;
};

describe('a valid configuration', () => {
  it('has the documented defaults', () => {
    const { self, node, rules, oscillator, listenHost, mode, ntpPort, logLevel, seed } = config({});
    expect(self).toMatchObject({ id: 1, name: 'kmc', role: 'member', port: 4101 });
    expect(node.clock).toBe('berkeley');
    expect(node.berkeley).toMatchObject({
      period: 2_000_000,
      probes: 5,
      gather: 250_000,
      gamma: 20_000,
      average: 'gamma',
      rho: 200,
    });
    expect(node.cristian).toMatchObject({ period: 2_000_000, samples: 8, estimator: 'min-rtt', rho: 200 });
    expect(rules).toEqual([{ does: 'delay', delay: { distribution: 'uniform', least: 2_000, most: 8_000 } }]);
    expect(oscillator).toEqual({ offset: 0, drift: 0, wander: 0 });
    expect({ listenHost, mode, ntpPort, logLevel }).toEqual({
      listenHost: '0.0.0.0',
      mode: 'classic',
      ntpPort: null,
      logLevel: 'info',
    });
    expect(seed).toBeGreaterThanOrEqual(0);
  });

  it.each([
    ['large', 'large:8000,real:80', 8_000],
    ['real', 'large:8000,real:80', 80],
    ['', 'Large:8000, real:80', 80],
    ['large', '150', 150],
  ])('with DRIFTS=%s, reads DRIFT_PPM=%s as %i ppm', (DRIFTS, DRIFT_PPM, drift) =>
    expect(config({ DRIFTS, DRIFT_PPM }).oscillator.drift).toBe(drift),
  );

  it('derives the limits of large drifts from the assumed drift and the period', () => {
    const { node } = config({ DRIFTS: 'large', RHO_PPM: '8000', CLOCK_PERIOD_MS: '10000' });
    const policy = { follower: 80_000, leader: 20_000, frequency: 40_000 };
    expect(node.berkeley).toMatchObject({ discipline: 'offset', gamma: 180_000, policy });
    expect(node.cristian).toMatchObject({ discipline: 'offset', period: 10_000_000, policy });
    expect([node.election.leaseRho, node.mutex.leaseRho]).toEqual([8_000, 8_000]);
  });

  it('uses the given values', () => {
    const given = config({
      NODE_ID: '101',
      NODE_NAME: 'mobile',
      OFFSET_MS: '-350.5',
      DRIFT_PPM: '80',
      WANDER_PPM: '0.5',
      RHO_PPM: '50',
      CLOCK: 'cristian',
      CLOCK_PERIOD_MS: '1000',
      SETTLE_MS: '200',
      SERVERS: 'all',
      BERKELEY_GATHER_MS: '100',
      BERKELEY_PROBES: '1',
      BERKELEY_GAMMA_MS: '5',
      AVERAGE: 'median',
      DISCIPLINE: 'offset',
      CRISTIAN_SAMPLES: '4',
      ESTIMATOR: 'intersection',
      LINK_DELAY: 'constant:10ms',
      LINK_LOSS: '0.25',
      SEED: '42',
      MODE: 'safe',
      NTP_PORT: '1123',
    });
    expect(given.self.role).toBe('device');
    expect(given.oscillator).toEqual({ offset: -350_500, drift: 80, wander: 0.5 });
    expect(given.node.berkeley).toMatchObject({
      period: 1_000_000,
      settle: 200_000,
      gather: 100_000,
      probes: 1,
      gamma: 5_000,
      average: 'median',
      discipline: 'offset',
      rho: 50,
    });
    expect(given.node.cristian).toMatchObject({
      period: 1_000_000,
      samples: 4,
      attempts: 4,
      discipline: 'offset',
      estimator: 'intersection',
      rho: 50,
    });
    expect(given.rules).toEqual([
      { does: 'lose', probability: 0.25 },
      { does: 'delay', delay: { distribution: 'constant', value: 10_000 } },
    ]);
    expect(given).toMatchObject({ seed: 42, mode: 'safe', ntpPort: 1_123 });
  });

  it('scales the election timeouts with the link delay and the given intervals', () => {
    expect(config({}).node.election).toEqual({ ...electionDefaults, waitsForMembers: true });
    expect(config({ WAIT_FOR_MEMBERS: 'off' }).node.election).toEqual(electionDefaults);
    const slow = { LINK_DELAY: 'constant:200ms' };
    expect(config(slow).node.election?.answerWithin).toBe(milliseconds(500));
    const live = { ELECTION_OK_MIN_MS: '400' };
    expect(config(live).node.election).toMatchObject({
      answerWithin: milliseconds(400),
      coordinatorWithin: milliseconds(1_200),
      hopWithin: milliseconds(100),
      backoffUnit: milliseconds(300),
    });
    expect(config({ ...live, LINK_DELAY: 'constant:400ms' }).node.election).toEqual(
      config({ LINK_DELAY: 'constant:400ms' }).node.election,
    );
    expect(config({ ...live, ELECTION_OK_MS: '50' }).node.election?.answerWithin).toBe(milliseconds(50));
    expect(config({ ...slow, ELECTION_OK_MS: '50' }).node.election?.answerWithin).toBe(milliseconds(50));
    expect(config({ HEARTBEAT_MS: '100', ELECTION_OK_MS: '50', MODE: 'safe' }).node.election).toEqual({
      ...electionDefaults,
      waitsForMembers: true,
      mode: 'safe',
      detector: { every: 100_000, missed: 3 },
      listen: 200_000,
      lease: 400_000,
      answerWithin: 50_000,
      coordinatorWithin: 150_000,
    });
    // With slow heartbeats, a starting node must listen for longer than one heartbeat interval.
    const { listen, detector } = config({ HEARTBEAT_MS: '1000' }).node.election ?? electionDefaults;
    expect(listen).toBeGreaterThan(detector.every);
  });

  it('can start elections only on command', () => {
    expect(config({ ELECTION: 'ring', ELECTION_BEGINS: 'manual' }).node.election).toMatchObject({
      algorithm: 'ring',
      begins: 'manual',
    });
  });

  it('uses the default lock, with the ledger if the cluster has one', () => {
    expect(config({}).node).toMatchObject({ mutex: { ...mutexDefaults, ledger: 103 }, ledger: { fencing: true } });
    expect(config({ CLUSTER: '1=kmc@kmc:1,2=mit@mit:2' }).node.mutex).not.toHaveProperty('ledger');
    expect(config({ MUTEX: 'off' }).node).not.toHaveProperty('mutex');
  });

  it('uses the given lock settings', () => {
    const settings = {
      MUTEX: 'maekawa',
      MUTEX_THINK_MS: 'saturated',
      MUTEX_HOLD_MS: '0:2.5',
      MUTEX_LEASE_MS: '2000',
      MUTEX_ON_CRASH: 'suspect',
      MUTEX_YIELDS: 'off',
      MUTEX_TREE: 'line',
    };
    expect(config(settings).node.mutex).toEqual({
      ...mutexDefaults,
      algorithm: 'maekawa',
      workload: { think: 'saturated', shortest: 0, longest: 2_500 },
      lease: 2_000_000,
      onCrash: 'suspect',
      yields: false,
      tree: 'line',
      ledger: 103,
    });
    expect(config({ MUTEX_THINK_MS: '500' }).node.mutex?.workload.think).toBe(500_000);
    expect(config({ MUTEX_THINK_MS: 'off' }).node.mutex?.workload.think).toBe('off');
  });

  it('configures a ledger, with fencing on by default', () => {
    expect(config({ NODE_ID: '103' })).toMatchObject({
      self: { name: 'ledger', role: 'ledger' },
      node: { role: 'ledger', ledger: { fencing: true } },
    });
    expect(config({ NODE_ID: '103', FENCING: 'off' }).node.ledger).toEqual({ fencing: false });
  });

  it('has no link rules with LINK_DELAY=none', () => expect(config({ LINK_DELAY: 'none' }).rules).toEqual([]));
  it.each(['50ms', '0.05s', '50MS'])('reads LINK_DELAY=%s as a constant delay', (LINK_DELAY) =>
    expect(config({ LINK_DELAY }).rules).toEqual([
      { does: 'delay', delay: { distribution: 'constant', value: 50_000 } },
    ]),
  );
  it('treats an empty variable as unset', () => expect(config({ LINK_DELAY: '', SEED: '' }).rules).toHaveLength(1));
  it('ignores a Windows line ending', () => expect(config({ CLOCK: 'cristian\r' }).node.clock).toBe('cristian'));
  it('creates the state directory if its parent exists', () =>
    expect(config({ STATE_DIR: join(folder, 'made') }).stateDir).toContain('made'));
});

describe('an invalid configuration', () => {
  it.each([
    ['CLUSTER', undefined, /CLUSTER is not set/],
    ['CLUSTER', '1=kmc', /CLUSTER entry "1=kmc" is not of the form/],
    ['CLUSTER', `1=kmc@kmc:4100${' '.repeat(70_000)},`, /in at most 65536 characters/],
    ['NODE_ID', undefined, /NODE_ID is not set/],
    ['NODE_ID', 'kmc', /NODE_ID=kmc is invalid/],
    ['NODE_ID', '9', /NODE_ID=9 is invalid: expected one of the ids in CLUSTER: 1 \(kmc\), 2 \(mit\)/],
    ['NODE_NAME', 'mit', /NODE_NAME=mit is invalid: node 1 is named kmc/],
    ['OFFSET_MS', '3600001', /OFFSET_MS=3600001 .* -3600000 to 3600000/],
    ['OFFSET_MS', '1e3', /OFFSET_MS/],
    ['DRIFT_PPM', '-100001', /DRIFT_PPM=-100001 .* -100000 to 100000/],
    ['DRIFT_PPM', 'large:8000', /such as large:8000,real:80/],
    ['DRIFTS', 'huge', /large or real/],
    ['WANDER_PPM', '-1', /WANDER_PPM=-1 .* 0 to 100/],
    ['RHO_PPM', 'NaN', /RHO_PPM=NaN/],
    ['CLOCK', 'n\rtp\r', /CLOCK=n\?tp is invalid/],
    ['CLOCK', 'ntp', /CLOCK=ntp .* cristian, berkeley or program/],
    ['MODE', 'fast', /MODE=fast .* classic or safe/],
    ['ELECTION', 'raft', new RegExp(`ELECTION=raft .* ${electionNames.join(', ')} or program`)],
    ['ELECTION_BEGINS', 'never', /ELECTION_BEGINS=never .* auto or manual/],
    ['SETTLE_MS', '-1', /SETTLE_MS=-1 .* 0 to 60000/],
    ['SERVERS', 'some', /SERVERS=some .* leader or all/],
    ['HEARTBEAT_MS', '19', /HEARTBEAT_MS=19 .* 20 to 60000/],
    ['ELECTION_OK_MS', '4', /ELECTION_OK_MS=4 .* 5 to 60000/],
    ['CLOCK_PERIOD_MS', '99', /CLOCK_PERIOD_MS=99 .* 100 to 3600000/],
    ['BERKELEY_PROBES', '0', /BERKELEY_PROBES=0 .* 1 to 50/],
    ['BERKELEY_PROBES', '1.5', /BERKELEY_PROBES=1.5/],
    ['BERKELEY_GATHER_MS', '2000', /BERKELEY_GATHER_MS is 2000: it must be less than CLOCK_PERIOD_MS, which is 2000/],
    ['BERKELEY_GAMMA_MS', '-1', /BERKELEY_GAMMA_MS=-1/],
    ['AVERAGE', 'mode', /AVERAGE=mode .* mean, gamma, median/],
    ['CRISTIAN_SAMPLES', '65', /CRISTIAN_SAMPLES=65 .* 1 to 64/],
    ['DISCIPLINE', 'firm', /DISCIPLINE=firm .* offset, strip, regression or kalman/],
    ['ESTIMATOR', 'best', /ESTIMATOR=best .* single, min-rtt or intersection/],
    ['MUTEX', 'paxos', /MUTEX=paxos .* central, central-lease, token-ring, .*raymond, program, off/],
    ['MUTEX_THINK_MS', 'never', /MUTEX_THINK_MS=never .* saturated, off, or a mean in milliseconds, 0 to 3600000/],
    ['MUTEX_HOLD_MS', '200:50', /MUTEX_HOLD_MS=200:50 .* a minimum and a maximum in milliseconds/],
    ['MUTEX_HOLD_MS', '50', /MUTEX_HOLD_MS=50 .* such as 50:200/],
    ['MUTEX_LEASE_MS', '49', /MUTEX_LEASE_MS=49 .* 50 to 600000/],
    ['MUTEX_ON_CRASH', 'hope', /MUTEX_ON_CRASH=hope .* block or suspect/],
    ['MUTEX_QUORUMS', 'all', /MUTEX_QUORUMS=all .* grid, plane, or one quorum for each member/],
    [
      'MUTEX_QUORUMS',
      '1,2/2,3',
      /MUTEX_QUORUMS=1,2\/2,3 does not fit the members 1, 2: expected one quorum for each member, made of member ids/,
    ],
    ['MUTEX_QUORUMS', 'plane', /MUTEX_QUORUMS=plane cannot be used with 2 members: plane needs 7 or 13 members/],
    ['MUTEX_YIELDS', 'maybe', /MUTEX_YIELDS=maybe .* on or off/],
    ['MUTEX_TREE', 'oak', /MUTEX_TREE=oak .* star, binary or line/],
    ['FENCING', '1', /FENCING=1 .* on or off/],
    ['LINK_DELAY', 'uniform:8ms:2ms', /LINK_DELAY=uniform:8ms:2ms .* none, constant:10ms/],
    ['LINK_DELAY', '-5ms', /LINK_DELAY=-5ms/],
    ['LINK_DELAY', '2ms:8ms', /LINK_DELAY=2ms:8ms/],
    ['LINK_DELAY', '5', /LINK_DELAY=5/],
    ['LINK_LOSS', '1.1', /LINK_LOSS=1.1 .* 0 to 1/],
    ['LINKS', 'delay kmc/nobody constant:5ms', /LINKS=.* is invalid: there is no node nobody/],
    [
      'LINKS',
      'lose kmc/mit 0.1; stretch kmc/mit',
      /LINKS=.* is invalid: unknown link fault "stretch": use one of partition, delay/,
    ],
    ['TUNING', '{"berkeley":{"probes":0}}', /TUNING=.* JSON such as/],
    ['TUNING', '{"berkeley":{"colour":1}}', /TUNING=.* JSON such as/],
    ['TUNING', 'probes=1', /TUNING=.* JSON such as/],
    ['SEED', '4294967296', /SEED=4294967296 .* 0 to 4294967295/],
    ['NTP_PORT', 'on', /NTP_PORT=on .* off, or a port, 1 to 65535/],
    ['NTP_PORT', '65536', /NTP_PORT=65536 .* off, or a port, 1 to 65535/],
    ['LOG_LEVEL', 'loud', /LOG_LEVEL=loud/],
  ])('reports the allowed values for %s=%s', (name, value, expected) => {
    const found = errors({ [name]: value });
    expect(found).toHaveLength(1);
    expect(found[0]).toMatch(expected);
  });

  it('reports a mode that the election algorithm does not have', () => {
    for (const ELECTION of electionNames.filter((name) => name !== 'bully')) {
      expect(errors({ MODE: 'safe', ELECTION })).toEqual([
        `MODE=safe cannot be used with ELECTION=${ELECTION}: only bully has a safe variant`,
      ]);
    }
  });

  it('reports a missing key file with the command that creates one, and a short key', () => {
    expect(errors({ KEY_FILE: join(folder, 'none') })).toEqual([
      expect.stringMatching(/KEY_FILE=.*none does not exist; create one key .* services\/node\/key.ts/),
    ]);
    expect(errors({ KEY_FILE: join(folder, 'short') })).toEqual([
      expect.stringMatching(/has 31 bytes, but a key has 32/),
    ]);
  });

  it('reports an unusable state directory', () => {
    expect(errors({ STATE_DIR: join(folder, 'key') })).toEqual([
      expect.stringMatching(/STATE_DIR=.*key is not a directory/),
    ]);
    expect(errors({ STATE_DIR: join(folder, 'no', 'where') })).toEqual([
      expect.stringMatching(/STATE_DIR=.* does not exist/),
    ]);
  });

  it.skipIf(process.getuid?.() === 0 || process.platform === 'win32')('reports a read-only state directory', () => {
    const locked = mkdtempSync(join(folder, 'locked-'));
    chmodSync(locked, 0o500);
    expect(errors({ STATE_DIR: locked })).toEqual([expect.stringMatching(/is not accessible to this program/)]);
  });

  it('reports all errors together', () => {
    const invalid = {
      CLUSTER: '1=kmc,2=mit@mit:0',
      NODE_ID: '',
      OFFSET_MS: 'x',
      LINK_DELAY: 'x',
      KEY_FILE: join(folder, 'none'),
      STATE_DIR: join(folder, 'key'),
    };
    expect(errors(invalid)).toHaveLength(7);
  });
});
