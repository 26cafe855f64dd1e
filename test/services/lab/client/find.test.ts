/** Selection of the cluster for a command. A cluster started from another folder is used only if it is named. */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { bootId } from '../../../../services/common/clock.ts';
import { type Container, parseContainers } from '../../../../services/lab/client/containers.ts';
import { type Candidates, type ClusterSelector, selectCluster } from '../../../../services/lab/client/find.ts';
import { requireNodeView } from '../../../../services/lab/commands/live.ts';
import { findRuns, type RunFile } from '../../../../services/launcher/run-file.ts';
import { writeRunFile } from '../../../../services/launcher/run-file-writer.ts';
import { findNode } from '../../../../shared/core/text/names.ts';
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import { hasSymbolicLinks } from '../../../helpers/platform.ts';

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
const candidatesOf = (runs: readonly RunFile[], containers: readonly Container[] = []): Candidates => ({
  runs,
  containers: () => containers,
});
const name = (candidates: Candidates, wanted: ClusterSelector = {}): string =>
  selectCluster(wanted, candidates, '/mine').name;

describe('a command selects', () => {
  it('the cluster of this folder, whatever else runs', () => {
    expect(name(candidatesOf([run('/theirs', 8080), run('/mine', 8081)]))).toBe('http://127.0.0.1:8081');
    expect(name(candidatesOf([], [...project('theirs', '/theirs', 8080), ...project('lockstep', '/mine', 8081)]))).toBe(
      'Compose project lockstep',
    );
  });

  it('no cluster of another folder, and the error names that folder', () => {
    const theirs = candidatesOf([], project('lockstep', '/theirs', 8280));
    expect(() => name(theirs)).toThrow(
      /^no cluster is running: .*\nthe Compose project lockstep was started from \/theirs: run the command there/,
    );
    expect(() => name(theirs, { port: 8280 })).toThrow('no cluster is running');
    expect(() => name(candidatesOf([run('/theirs', 8280)]), { port: 8280 })).toThrow(
      'http://127.0.0.1:8280 was started from /theirs',
    );
  });

  it('the named Compose project, whichever folder started it', () => {
    expect(name(candidatesOf([run('/mine', 8080)], project('theirs', '/theirs', 8081)), { project: 'theirs' })).toBe(
      'Compose project theirs',
    );
    expect(() => name(candidatesOf([]), { project: 'theirs' })).toThrow(
      'there are no containers of the Compose project theirs on this machine',
    );
  });

  it('the cluster at CONSOLE_PORT if there are several', () => {
    const runs = [run('/mine', 8080), run('/mine', 8081)];
    expect(() => name(candidatesOf(runs))).toThrow(
      'several clusters were started from this folder: set CONSOLE_PORT to one of 8080, 8081',
    );
    expect(name(candidatesOf(runs), { port: 8081 })).toBe('http://127.0.0.1:8081');
    const projects = [...project('a', '/mine', 1), ...project('b', '/mine', 2)];
    expect(() => name(candidatesOf([], projects))).toThrow(
      'several Compose projects were started from this folder: name one with --project, a or b',
    );
  });

  it.runIf(hasSymbolicLinks)('the cluster of this folder also through a symbolic link', () => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-find-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, 'real'));
    symlinkSync(join(folder, 'real'), join(folder, 'link'));
    expect(selectCluster({}, candidatesOf([run(join(folder, 'link'), 8080)]), join(folder, 'real')).name).toBe(
      'http://127.0.0.1:8080',
    );
  });
});

it.each([
  ['processes', candidatesOf([{ ...run('/mine', 8080), nodes: [{ id: 2, name: 'mit' }] }])],
  ['containers', candidatesOf([], project('lockstep', '/mine', 8080))],
])('a node is found by its name in any letter case, or by its id: %s', (_, candidates) => {
  const nodes = selectCluster({}, candidates, '/mine').listNodes();
  const names = ['mit', 'MIT', '2', 'console', 'mitt'].map((text) => findNode(nodes, text)?.name);
  expect(names).toEqual(['mit', 'mit', 'mit', 'console', undefined]);
  expect(requireNodeView({ nodes: [{ id: 2, name: 'mit', role: 'member' } as NodeView] }, 'MIT').id).toBe(2);
});

it('a console that has exited is marked as ended, because another program may use its port', () => {
  const { console } = selectCluster({}, candidatesOf([{ ...run('/mine', 8080), consolePid: undefined }]), '/mine');
  expect(console.ended).toBe(true);
});

it('containers are parsed from docker inspect, also if they are stopped', () => {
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

it('findRuns ignores files of other versions, and clusters from before a reboot', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'cluster-1-a'));
  writeFileSync(join(folder, 'run-8080.json'), '{}');
  writeRunFile(join(folder, 'cluster-1-a'), run('/mine', 8080));
  mkdirSync(join(folder, 'cluster-2-b'));
  writeRunFile(join(folder, 'cluster-2-b'), { ...run('/mine', 8081), bootId: 'another' });
  expect(findRuns(folder)).toEqual([run('/mine', 8080)]);
});
