/**
 * The terminal of a plain `docker compose up`, through kills and starts. Each node's own log says what the terminal must
 * have. The tests share one cluster and depend on their order.
 */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { type Cluster, cluster, eventually, inStep, json, named, pressButton } from '../helpers/e2e/cluster.ts';

const MEMBERS = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const DEADLINE = 90_000;

let here: Cluster;
let up: ChildProcess;
let ended: Promise<unknown>;
let terminal = '';
/** An older Compose shows every node's own lines, so those of the console are repeats. */
let showsRepeats: boolean;

beforeAll(async () => {
  here = await cluster({ LOG_FORMAT: '', SETTLE_MS: '500' });
  const version = (await here.compose('version', '--short')).trim();
  showsRepeats = version.localeCompare('2.39.0', 'en', { numeric: true }) < 0;
  if (showsRepeats && process.env.CI)
    throw new Error(`Compose ${version} hides no container, so CI needs a newer one.`);
  up = here.spawnCompose('up', '--no-color');
  ended = once(up, 'close');
  up.stdout.setEncoding('utf8').on('data', (text) => {
    terminal += text;
  });
  await eventually(
    'Ready',
    500_000,
    () => terminal.slice(-2_000),
    () => terminal.includes('Ready:'),
  );
}, 600_000);

afterAll(async () => {
  await here.compose('down', '--volumes', '--timeout', '2');
  up.kill();
  await ended;
  await here.docker('image', 'rm', here.image);
}, 120_000);

const state = () => json<StateView>(`${here.console}/api/state`);
const waitFor = (what: string, isMet: (state: StateView) => boolean) => eventually(what, DEADLINE, state, isMet, 250);

/** The members' steps in elections, and their first corrections. A message to several nodes counts once for each. */
function stepsIn(log: string): string[] {
  const lines = log.matchAll(/^.*\| [\d:.]+ \w+ +(\w+)(?: \(via console\))?: (.*)$/gm);
  return [...lines].flatMap(([, node, text]) => {
    if (!MEMBERS.includes(node)) return [];
    const [, message, recipients] = /^(sends .*) to (.*)/.exec(text) ?? [];
    if (message !== undefined) return recipients.split(', ').map((to) => `${node}: ${message} to ${to}`);
    return /^started|election|the leader \(term|^first clock correction/.test(text) ? [`${node}: ${text}`] : [];
  });
}

async function expectWholeStory(): Promise<void> {
  const compare = async () => {
    const own = stepsIn(await here.compose('logs', '--no-color', ...MEMBERS));
    const extra = stepsIn(terminal);
    const missing = own.filter((step) => !extra.includes(step) || !extra.splice(extra.indexOf(step), 1));
    return { missing, repeated: showsRepeats ? [] : extra };
  };
  await expect.poll(compare, { timeout: 20_000, interval: 500 }).toEqual({ missing: [], repeated: [] });
}

const button = (verb: string, name: string) => () => pressButton(here, verb, name);
const typed = (line: string) => here.compose(...line.replace(/^docker compose /, '').split(' '));

async function killAndRevive(name: string, kill: () => Promise<unknown>, revive: () => Promise<unknown>) {
  const count = (text: string) => stepsIn(terminal).filter((step) => step.startsWith(`${name}: ${text}`)).length;
  const corrections = count('first clock correction');
  const leader = name === 'master' ? 'sols' : 'master';
  await kill();
  await waitFor(`${leader} leads without ${name}`, (now) => !named(now, name).up && now.leader === leader);
  await revive();
  await waitFor('master leads, and all are in step', (now) => now.leader === 'master' && inStep(now));
  await expect.poll(() => count('first clock correction'), { timeout: 20_000 }).toBeGreaterThan(corrections);
  await expectWholeStory();
}

test('has each step once in the order of chapter 1: the buttons, and then the commands', async () => {
  const chapter = readFileSync(new URL('../../docs/1-watch-a-cluster.md', import.meta.url), 'utf8');
  const [kill, revive] = chapter.match(/^docker compose \w+ master$/gm);
  await killAndRevive('master', button('kill', 'master'), button('restart', 'master'));
  await killAndRevive(
    'master',
    () => typed(kill),
    () => typed(revive),
  );
});

test('has each step once after a node has restarted inside its container', async () => {
  const { incarnation } = named(await state(), 'sols');
  await pressButton(here, 'restart', 'sols');
  await waitFor('sols runs again', (now) => named(now, 'sols').incarnation > incarnation && inStep(now));
  await expectWholeStory();
  expect(terminal).not.toContain('sols (via console)');
});

test('has each step once after Compose has hidden a container', async () => {
  await killAndRevive(
    'sols',
    () => typed('kill sols'),
    () => typed('start sols'),
  );
  expect(terminal).toContain('sols (via console): started');
});

test('names a command that brings a node back after a kill in the web UI', async () => {
  const before = terminal.length;
  const advice = () => /to bring master back.*: (docker .*)/.exec(terminal.slice(before))?.[1];
  await killAndRevive('master', button('kill', 'master'), async () => {
    await expect.poll(advice).toBeDefined();
    await typed(advice());
  });
  expect(terminal.slice(before)).toContain('sols (via console): sends COORDINATOR to kmc');
});
