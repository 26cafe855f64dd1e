/**
 * Tests the Compose file as a document: the privileges of each container, and whether the services form one consistent
 * cluster. Each security check is itself tested on a file with one change.
 */
import { readFileSync } from 'node:fs';
import { normalize } from 'node:path';
import { parseEnv } from 'node:util';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { variables } from '../../services/common/config/variables.ts';
import {
  formatClusterVariable,
  formatEnvFile,
  generateComposeFile,
  withAbsolutePaths,
  withImage,
} from '../../services/lab/compose/compose-file.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import { byDefault, type Compose, deviations, type Service } from '../helpers/unit/posture.ts';

const text = readFileSync(new URL('../../docker-compose.yml', import.meta.url), 'utf8');
const read = (): Compose => parse(text, { merge: true });
const compose = read();
const nodes = Object.entries(compose.services).filter(([, service]) => service.environment?.NODE_ID !== undefined);

describe('the security posture', () => {
  test('holds for every service', () => expect(deviations(compose)).toEqual([]));

  const mutations: [what: string, service: string, change: object][] = [
    ['privileged', 'kmc', { privileged: true }],
    ['added capability', 'kmc', { cap_add: ['NET_ADMIN'] }],
    ['capabilities kept', 'console', { cap_drop: [] }],
    ['root', 'grafana', { user: '0:0' }],
    ['no user', 'prometheus', { user: undefined }],
    ['writable file system', 'mit', { read_only: false }],
    ['new privileges', 'key', { security_opt: [] }],
    ['seccomp off', 'sols', { security_opt: [...compose.services.sols.security_opt, 'seccomp:unconfined'] }],
    ['host network', 'master', { network_mode: 'host' }],
    ['default network', 'master', { networks: undefined }],
    ['process ids of the host', 'tapmi', { pid: 'host' }],
    ['Docker socket', 'console', { volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'] }],
    ['directory of the host', 'console', { volumes: ['./services:/app/services:ro'] }],
    ['provisioning of the host', 'grafana', { volumes: ['./grafana/provisioning:/etc/grafana/provisioning:ro'] }],
    ['writable provisioning', 'grafana', { volumes: ['monitoring:/etc/lockstep'] }],
    ['writable key', 'kmc', { volumes: ['cluster-key:/run/lockstep'] }],
    ['published node', 'mobile', { ports: ['127.0.0.1:4100:4100'] }],
    ['node on the edge', 'laptop', { networks: ['cluster', 'edge'] }],
    ['every address', 'grafana', { ports: ['3000:3000'] }],
    ['every address, named', 'prometheus', { ports: ['0.0.0.0:9090:9090'] }],
    ['every address, spelled out', 'prometheus', { ports: [{ target: 9090, published: '9090' }] }],
    ['openable Prometheus', 'prometheus', { ports: [`\${LOCKSTEP_BIND:-127.0.0.1}:9090:9090`] }],
    ['console open by default', 'console', { ports: [`\${LOCKSTEP_BIND:-0.0.0.0}:8080:8080`] }],
    ['moving tag', 'grafana', { image: 'grafana/grafana:latest' }],
    ['no limit', 'grafana', { deploy: { resources: { limits: { memory: '512M', cpus: '1.0' } } } }],
    ['endless log', 'kmc', { logging: { driver: 'json-file' } }],
    ['no health check', 'kmc', { healthcheck: undefined }],
    ['secret', 'console', { environment: { OPERATOR_TOKEN: 'letmein' } }],
  ];
  test.each(mutations)('%s in %s is caught', (_, name, change) => {
    const service = { ...compose.services[name], ...change } as Service;
    expect(deviations({ ...compose, services: { [name]: service } })).not.toEqual([]);
  });

  test('an open cluster network is caught', () => {
    expect(deviations({ ...compose, networks: { ...compose.networks, cluster: {} } })).toHaveLength(nodes.length);
  });
});

test.each([
  ['the checked-in file', text],
  ['a generated file', generateComposeFile(text, { members: 12 })],
  ["a release's file", withImage(generateComposeFile(text, { members: 5 }), 'localhost/owner/name:1.2.3')],
])('Docker starts no container of %s after a reboot, and a script restarts the nodes and the console', (_, file) => {
  const { services }: Compose = parse(file, { merge: true });
  const { key, lockstep, prometheus, grafana, ...supervised } = services;
  for (const { restart } of Object.values(services)) expect(byDefault(restart)).toBe('no');
  for (const { command } of Object.values(supervised)) expect(command).toContain('services/node/supervise.sh');
});

describe('one image', () => {
  const ours = Object.values(compose.services).filter(({ image }) => image?.startsWith('lockstep/'));

  test('is built in one place, at every `up`, and never pulled', () => {
    const { key, ...others } = compose.services;
    expect(key).toMatchObject({ build: { context: '.' }, pull_policy: 'build' });
    expect(Object.keys(others).filter((name) => others[name]?.build !== undefined)).toEqual([]);
    expect(new Set(ours.map(({ image }) => image))).toEqual(new Set([`lockstep/node:\${LOCKSTEP_VERSION:-dev}`]));
    expect(ours.filter((service) => service !== key && service.pull_policy !== 'never')).toEqual([]);
  });

  const dockerfile = readFileSync(new URL('../../Dockerfile', import.meta.url), 'utf8');

  test('starts from an exact version of Node, so that a new base image cannot replace running containers', () => {
    expect(dockerfile).toMatch(/^ARG NODE_IMAGE=node:\d+\.\d+\.\d+-/m);
  });

  test('needs no BuildKit', () => {
    expect(dockerfile).not.toMatch(/^# *syntax=|^RUN --|^(?:COPY|ADD) .*--(?!from=|chown=)|^[A-Z]+ .*<</m);
  });

  test('has no tmpfs option that Podman rejects', () => {
    const mounts = Object.values(compose.services).flatMap(({ tmpfs = [] }) => tmpfs as string[]);
    expect(mounts.filter((mount) => /\b[ug]id=/.test(mount))).toEqual([]);
  });

  test('has an init process and enough memory', () => {
    for (const { init, deploy } of ours) {
      expect(init).toBe(true);
      expect(Number.parseInt(String(deploy?.resources?.limits?.memory), 10)).toBeGreaterThanOrEqual(192);
    }
  });

  test('needs no engine newer than 20.10', () => {
    for (const { healthcheck } of Object.values(compose.services)) expect(healthcheck?.start_interval).toBeUndefined();
    expect(text).not.toMatch(/^version:/m);
  });
});

describe('lockstep compose', () => {
  const env = readFileSync(new URL('../../ten.env', import.meta.url), 'utf8');

  test('ten.env can be appended to a file that has no final newline', () => {
    expect(`CONSOLE_PORT=18080${env}`.split('\n')[0]).toBe('CONSOLE_PORT=18080');
  });

  test('generates the committed file, and the CLUSTER of the profile `ten`', () => {
    expect(generateComposeFile(text, { members: 5, spare: 5 })).toBe(text);
    expect(env).toContain(`\nCLUSTER=${formatClusterVariable(clusterOf(10))}\n`);
  });

  test.each([
    ['reworded', text.replaceAll(/^( *)#.*/gm, '$1# Other text.')],
    ['removed', text.replaceAll(/^ *#.*\n/gm, '')],
  ])('gives the same services if the comments are %s', (_, template) => {
    expect(generateComposeFile(template, { members: 5, spare: 5 })).toBe(template);
    expect(parse(generateComposeFile(template, { members: 20 }), { merge: true })).toEqual(
      parse(generateComposeFile(text, { members: 20 }), { merge: true }),
    );
  });

  test('keeps a comment on the line of an empty value', () => {
    const template = text.replace('  SEED:\n', '  SEED: # An integer.\n');
    expect(generateComposeFile(template, { members: 5 })).toContain('  SEED: # An integer.\n');
  });

  test('drops the comment of the profile `ten` if its members always start', () => {
    const template = text.replace('  p6:\n', '  # About the profile.\n  p6:\n');
    expect(generateComposeFile(template, { members: 5, spare: 5 })).toContain('About the profile');
    expect(generateComposeFile(template, { members: 9 })).not.toContain('About the profile');
  });

  test('names the part that a template lacks', () => {
    expect(() => generateComposeFile('services: {}', { members: 3 })).toThrow('no value at x-env.CLUSTER');
    expect(() => generateComposeFile(text.replace('  kmc:\n', '  other:\n'), { members: 3 })).toThrow(
      'no mapping at services.kmc',
    );
  });

  test('points to the build context and the config files of an installed package, whatever its path', () => {
    const folder = '/home/a b, {c}/$d';
    const stack = readFileSync(new URL('../../docker-stack.yml', import.meta.url), 'utf8');
    expect(parse(withAbsolutePaths(text, folder), { merge: true }).services.key.build.context).toBe(
      normalize('/home/a b, {c}/$$d'),
    );
    expect(parse(withAbsolutePaths(stack, folder), { merge: true }).configs.alerts.file).toBe(
      normalize('/home/a b, {c}/$$d/grafana/prometheus/alerts.yml'),
    );
  });

  test('with a published image, changes only where the image comes from', () => {
    const built = generateComposeFile(text, { members: 5 });
    const pulled = withImage(built, 'localhost/owner/name:1.2.3');
    const expected = Object.entries(parse(built, { merge: true }).services).map(([name, each]) => {
      const { build, pull_policy, image, ...rest } = each as Service;
      return [name, { ...rest, image: image.startsWith('lockstep/') ? 'localhost/owner/name:1.2.3' : image }];
    });
    expect(parse(pulled, { merge: true }).services).toEqual(Object.fromEntries(expected));
    expect(pulled).not.toMatch(/build|ten\.env|docs\/|npx/);
  });

  test.each([1, 5, 9, 50])('generates a secure and consistent file for %i members', (members) => {
    const generated: Compose = parse(generateComposeFile(text, { members }), { merge: true });
    const services = Object.values(generated.services).filter(({ environment }) => environment?.NODE_ID !== undefined);
    expect(deviations(generated)).toEqual([]);
    expect(services).toHaveLength(members + 3);
    for (const service of services)
      expect(byDefault(service.environment?.CLUSTER ?? '')).toBe(formatClusterVariable(clusterOf(members)));
    const mounted = Object.values(generated.services).flatMap(({ volumes = [] }) =>
      volumes.map((volume) => `${volume}`.split(':')[0]),
    );
    expect(new Set(mounted)).toEqual(new Set(Object.keys(generated.volumes)));
  });
});

const programOverride = parse(readFileSync(new URL('../../docker-compose.program.yml', import.meta.url), 'utf8'), {
  merge: true,
}).services;

describe('one cluster', () => {
  const entriesOf = (cluster: string) =>
    cluster.split(',').map((entry) => {
      const [, id, name, role = 'member', host, port] =
        /^(\d+)=([a-z][a-z0-9]*)(?::(\w+))?@([a-z0-9]+):(\d+)$/.exec(entry) ?? [];
      return { id: Number(id), name, role, host, port };
    });
  const entries = entriesOf(byDefault(nodes[0]?.[1].environment?.CLUSTER ?? ''));
  const [, ten = ''] = /^CLUSTER=(.*)$/m.exec(readFileSync(new URL('../../ten.env', import.meta.url), 'utf8')) ?? [];
  const defaultNodes = nodes.filter(([, { profiles }]) => profiles === undefined);

  test('has the same CLUSTER in every service', () => {
    const values = [...nodes.map(([, node]) => node), compose.services.console, compose.services.key].map(
      (service) => service?.environment?.CLUSTER,
    );
    expect(new Set(values).size).toBe(1);
  });

  test('passes on every node variable, except those that are the same in every container', () => {
    const fixed = ['LISTEN_HOST', 'KEY_FILE', 'STATE_DIR', 'KUBERNETES_NAMESPACE'];
    const known = Object.keys(variables).filter((variable) => !fixed.includes(variable));
    const ofProgram = Object.keys(programOverride.kmc.environment);
    for (const [name, { environment }] of nodes)
      expect([...Object.keys(environment ?? {}), ...ofProgram].sort(), name).toEqual(known.sort());
  });

  test('with docker-compose.program.yml, has one image for all of Lockstep, and mounts the program read-only in every member', () => {
    const own = Object.entries(compose.services).flatMap(([name, { image }]) =>
      image === compose.services.key.image ? [name] : [],
    );
    expect(Object.keys(programOverride).sort()).toEqual(own.sort());
    expect(new Set(own.map((name) => programOverride[name].image)).size).toBe(1);
    const members = nodes.flatMap(([name, { environment }]) => (Number(environment.NODE_ID) <= 100 ? [name] : []));
    const mounting = own.filter((name) => programOverride[name].volumes?.[0].read_only);
    expect(mounting.sort()).toEqual([...members, 'key'].sort());
    // Compose drops the SELinux label of a mount that does not create its folder.
    for (const name of members)
      expect(programOverride[name].volumes[0].bind).toEqual({ selinux: 'z', create_host_path: true });
    expect(programOverride.key.volumes[0].bind).toEqual({ create_host_path: false });
  });

  test.each([
    ['the default profile', defaultNodes, entries],
    ['the profile `ten`', nodes, entriesOf(ten)],
  ])('of %s names each service once, by its id, at its own host', (_, running, named) => {
    const services = running.map(([service, { environment }]) => ({
      id: Number(environment?.NODE_ID),
      name: environment?.NODE_NAME,
      service,
    }));
    expect(named.map(({ id, name, host }) => ({ id, name, service: host }))).toEqual(services);
    for (const { name, service } of services) expect(name).toBe(service);
    // Only this name survives `docker network disconnect` and `connect`.
    for (const [service, { hostname }] of running) expect(hostname).toBe(service);
    expect(new Set(named.map(({ id }) => id)).size).toBe(named.length);
    expect(new Set(named.map(({ port }) => port))).toEqual(new Set(['4100']));
  });

  test('has ten members with the profile `ten`', () => {
    expect(entriesOf(ten).flatMap(({ id, role }) => (role === 'member' ? [id] : []))).toEqual([
      1, 2, 3, 4, 5, 6, 7, 8, 9, 10,
    ]);
    expect(nodes.flatMap(([name, { profiles }]) => (profiles === undefined ? [] : [`${name} ${profiles}`]))).toEqual(
      ['p6', 'p7', 'p8', 'p9', 'p10'].map((name) => `${name} ten,${name}`),
    );
  });

  test.each([5, 6, 8, 10])(
    'starts the nodes of CLUSTER with the lines of `compose --env` for %i members',
    (members) => {
      const { CLUSTER, COMPOSE_PROFILES = '' } = parseEnv(formatEnvFile(members));
      const isStarted = ([, { profiles }]) =>
        profiles?.some((one) => COMPOSE_PROFILES.split(',').includes(one)) ?? true;
      expect(nodes.filter(isStarted).map(([name]) => name)).toEqual(entriesOf(CLUSTER).map(({ host }) => host));
      expect(entriesOf(CLUSTER)).toHaveLength(members + 3);
    },
  );

  test('has five members, two devices and a ledger, and master leads at the start', () => {
    const members = entries.filter(({ role }) => role === 'member').sort((a, b) => a.id - b.id);
    expect(members.map(({ id, name }) => `${id} ${name}`)).toEqual(['1 kmc', '2 mit', '3 tapmi', '4 sols', '5 master']);
    expect(entries.filter(({ role }) => role === 'device').map(({ id, name }) => `${id} ${name}`)).toEqual([
      '101 mobile',
      '102 laptop',
    ]);
    expect(entries.filter(({ role }) => role === 'ledger').map(({ id, name }) => `${id} ${name}`)).toEqual([
      '103 ledger',
    ]);
  });

  test('starts with fast and slow clocks about a second apart, within the assumed limits', () => {
    const offsets = nodes.map(([, { environment }]) => Number(environment?.OFFSET_MS));
    const drifts = nodes.map(([, { environment }]) => variables.DRIFT_PPM.type.parse(environment?.DRIFT_PPM));
    expect(Math.max(...offsets.map(Math.abs))).toBeLessThanOrEqual(500);
    expect(Math.max(...offsets) - Math.min(...offsets)).toBeGreaterThanOrEqual(900);
    for (const [size, limitPpm] of Object.entries({ real: 100, large: 9_000 })) {
      const ppms = drifts.map((drift) => drift[size]);
      expect(Math.max(...ppms.map(Math.abs))).toBeLessThanOrEqual(limitPpm);
      expect(Math.min(...ppms)).toBeLessThan(0);
      expect(Math.max(...ppms)).toBeGreaterThan(0);
    }
  });

  test('gives each node its own state volume, and lets only one service write the key', () => {
    const states = nodes.map(([, { volumes }]) =>
      volumes?.find((volume) => String(volume).endsWith(':/var/lib/lockstep')),
    );
    expect(states).toEqual(nodes.map(([name]) => `${name}-state:/var/lib/lockstep`));
    const withToken = Object.entries(compose.services).filter(([, { volumes }]) =>
      `${volumes}`.includes('console-token:'),
    );
    expect(withToken.map(([name]) => name)).toEqual(['console', 'lockstep']);
    const writers = Object.entries(compose.services).filter(([, { volumes }]) =>
      volumes?.includes('cluster-key:/run/lockstep'),
    );
    expect(writers.map(([name]) => name)).toEqual(['key']);
    for (const [, { volumes }] of nodes) expect(volumes).toContain('cluster-key:/run/lockstep:ro');
  });
});

test('.env.example sets nothing until it is edited, and Compose takes each of its settings', () => {
  const example = readFileSync(new URL('../../.env.example', import.meta.url), 'utf8');
  expect(example).not.toMatch(/^[^#\n]/m);
  for (const name of example.match(/(?<=^#)\w+(?==)/gm)) expect(text).toContain(`\${${name}:-`);
});

test.each([
  ['bully', 10],
  ['ring', 8],
])('docker-compose.%s.yml starts %i members, and gives every program the same settings', (algorithm, members) => {
  const file = readFileSync(new URL(`../../docker-compose.${algorithm}.yml`, import.meta.url), 'utf8');
  const { services } = parse(file, { merge: true, customTags: [{ tag: '!reset', collection: 'seq' }] });
  const started = ['key', 'console', ...clusterOf(members).map(({ name }) => name)];
  const { CLUSTER, ELECTION_OK_MIN_MS } = parseEnv(formatEnvFile(members));
  const settings = { CLUSTER, ELECTION_OK_MIN_MS, ELECTION: algorithm, ELECTION_BEGINS: 'manual' };
  for (const [name, { profiles, environment }] of Object.entries(compose.services)) {
    if (started.includes(name)) expect(services[name].environment, name).toMatchObject(settings);
    else if (environment?.NODE_ID !== undefined) expect(services[name].deploy, name).toEqual({ replicas: 0 });
    if (environment?.NODE_ID !== undefined && profiles !== undefined) expect(services[name].profiles, name).toEqual([]);
  }
});
