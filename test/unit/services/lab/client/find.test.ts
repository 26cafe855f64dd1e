/** Which cluster a verb is about: never one that another folder started, unless it is named. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { bootId } from '../../../../../services/common/clock.ts';
import type { NodeView } from '../../../../../services/console/protocol/live-frames.ts';
import { type Container, parseContainers } from '../../../../../services/lab/client/containers.ts';
import { type Candidates, type ClusterSelector, selectCluster } from '../../../../../services/lab/client/find.ts';
import { findRuns, type RunFile, writeRunFile } from '../../../../../services/lab/client/run-file.ts';
import { requireNodeView } from '../../../../../services/lab/commands/live.ts';

const run = (checkout: string, port: number): RunFile => ({
  pid: process.pid,
  bootId: bootId(),
  consolePid: process.pid,
  checkout,
  consoleUrl: `http://127.0.0.1:${port}`,
  token: 't',
  line: 'http://127.0.0.1:1',
  nodes: [],
});
const project = (name: string, folder: string, port: number): readonly Container[] =>
  ['console', 'mit'].map((service) => ({
    id: `${name}-${service}`,
    project: name,
    folder,
    service,
    image: 'lockstep/node:dev',
    env: service === 'console' ? {} : { NODE_NAME: service, NODE_ID: '2' },
    port: service === 'console' ? port : undefined,
  }));
const found = (runs: readonly RunFile[], containers: readonly Container[] = []): Candidates => ({ runs, containers: () => containers });
const name = (candidates: Candidates, wanted: ClusterSelector = {}): string => selectCluster(wanted, candidates, '/mine').name;

describe('a verb is about', () => {
  it('the cluster of this folder, whatever else runs', () => {
    expect(name(found([run('/theirs', 8080), run('/mine', 8081)]))).toBe('http://127.0.0.1:8081');
    expect(name(found([], [...project('theirs', '/theirs', 8080), ...project('lockstep', '/mine', 8081)]))).toBe('Compose project lockstep');
  });

  it('none that another folder started, but its owner is told where to go', () => {
    const theirs = found([], project('lockstep', '/theirs', 8280));
    expect(() => name(theirs)).toThrow(/^no cluster is running: .*\nthe Compose project lockstep was started from \/theirs: run the verb there/);
    expect(() => name(theirs, { port: 8280 })).toThrow('no cluster is running');
    expect(() => name(found([run('/theirs', 8280)]), { port: 8280 })).toThrow('http://127.0.0.1:8280 was started from /theirs');
  });

  it('the containers that are named on purpose, whichever folder started them', () => {
    expect(name(found([run('/mine', 8080)], project('theirs', '/theirs', 8081)), { project: 'theirs' })).toBe('Compose project theirs');
    expect(() => name(found([]), { project: 'theirs' })).toThrow('no containers of a Compose project theirs are here');
  });

  it('the one at CONSOLE_PORT, where there are several', () => {
    const runs = [run('/mine', 8080), run('/mine', 8081)];
    expect(() => name(found(runs))).toThrow('several clusters run here: set CONSOLE_PORT to one of 8080, 8081');
    expect(name(found(runs), { port: 8081 })).toBe('http://127.0.0.1:8081');
    const projects = [...project('a', '/mine', 1), ...project('b', '/mine', 2)];
    expect(() => name(found([], projects))).toThrow('several Compose projects run here: name one with --project, a or b');
  });

  it('the same folder, by whatever way one came to it', () => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-find-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, 'real'));
    symlinkSync(join(folder, 'real'), join(folder, 'link'));
    expect(selectCluster({}, found([run(join(folder, 'link'), 8080)]), join(folder, 'real')).name).toBe('http://127.0.0.1:8080');
  });
});

it.each([
  ['processes', found([{ ...run('/mine', 8080), nodes: [{ id: 2, name: 'mit' }] }])],
  ['containers', found([], project('lockstep', '/mine', 8080))],
])('a node is meant by its name in any case, or by its id: %s', (_, candidates) => {
  const { nameOf } = selectCluster({}, candidates, '/mine');
  expect(['mit', 'MIT', '2', 'console'].map(nameOf)).toEqual(['mit', 'mit', 'mit', 'console']);
  expect(() => nameOf('mitt')).toThrow(/^there is no node mitt: use one of .*mit/);
  expect(requireNodeView({ nodes: [{ id: 2, name: 'mit', role: 'member' } as NodeView] }, 'MIT').id).toBe(2);
});

it('a control room that has ended is asked nothing, since a stranger may listen there now', () => {
  const { console } = selectCluster({}, found([{ ...run('/mine', 8080), consolePid: undefined }]), '/mine');
  expect(console.ended).toBe(true);
});

it('containers are known by what Docker tells of them, also where they do not run', () => {
  const inspected = (Ports: object, PortBindings: object) => ({
    Id: 'f4ad4e26fbc8',
    Config: {
      Labels: {
        'com.docker.compose.project': 'lockstep',
        'com.docker.compose.project.working_dir': '/mine',
        'com.docker.compose.service': 'console',
      },
      Env: ['NODE_NAME=console', 'CLUSTER=1=kmc@kmc:4100'],
    },
    HostConfig: { PortBindings },
    NetworkSettings: { Ports },
  });
  const bound = { '8080/tcp': [{ HostIp: '127.0.0.1', HostPort: '18080' }] };
  const read = parseContainers(JSON.stringify([inspected({ ...bound, '4100/tcp': null }, {}), inspected({}, bound)]));
  const console = {
    id: 'f4ad4e26fbc8',
    project: 'lockstep',
    folder: '/mine',
    service: 'console',
    env: { NODE_NAME: 'console', CLUSTER: '1=kmc@kmc:4100' },
    port: 18_080,
  };
  expect(read).toEqual([console, console]);
});

it('clusters are found beside what another version left in their folder, and what was running when the machine went down', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'cluster-1-a'));
  writeFileSync(join(folder, 'run-8080.json'), '{}');
  writeRunFile(join(folder, 'cluster-1-a'), run('/mine', 8080));
  mkdirSync(join(folder, 'cluster-2-b'));
  writeRunFile(join(folder, 'cluster-2-b'), { ...run('/mine', 8081), bootId: 'another' });
  expect(findRuns(folder)).toEqual([run('/mine', 8080)]);
});
