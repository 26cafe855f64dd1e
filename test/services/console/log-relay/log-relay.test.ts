/** Which starts of a node's container the console speaks for, and what it prints. */

import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pino from 'pino';
import { afterAll, expect, it } from 'vitest';
import { trueNow } from '../../../../services/common/clock.ts';
import { createLogRelay } from '../../../../services/console/log-relay/log-relay.ts';
import { realLimits } from '../../../helpers/unit/clock-limits.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-relay-'));
afterAll(() => rmSync(folder, { recursive: true }));
const keyFile = join(folder, 'cluster.key');
const tokenFile = join(folder, 'token');
const startMarker = join(folder, 'compose-started');
writeFileSync(startMarker, '');

const cluster = ['kmc', 'mit', 'tapmi'].map((name, i) => ({ id: i + 1, name }));
const config = { isCompose: true, logFormat: 'text', logLevel: 'info', cluster, average: 'gamma', keyFile, tokenFile };
const anchor = { now: () => 0 };
/** An instant after the start of every console of this file. */
const laterUs = trueNow() + 3_600e6;
const sent = (to, kind, afterUs) => ({ kind: 'message.sent', to, message: { kind }, trueUs: laterUs + afterUs });
let composeStarts = 0;
let containerStarts = 0;

/** A node whose first process runs, and the steps that can happen to it. */
function watchNode() {
  const lines: string[] = [];
  const startConsole = () =>
    createLogRelay(
      config,
      anchor,
      () => realLimits,
      (name, atUs) => pino({}, { write: (line) => lines.push(`${atUs() - laterUs} ${name}: ${JSON.parse(line).msg}`) }),
    );
  let relay = startConsole();
  const node = { name: 'kmc', incarnation: undefined, seq: 0 };
  let containerUs = 0;
  const startContainer = (afterS) => {
    containerUs = trueNow() + afterS * 1e6 + ++containerStarts;
  };
  const hello = (incarnation = (node.incarnation ?? 0) + 1) => {
    relay.handleFrame(node, { type: 'hello', incarnation, containerUs });
    if (incarnation !== node.incarnation) Object.assign(node, { incarnation, seq: 0 });
  };
  const order = (verb, ok = true) => relay.watchCommands(async () => ({ ok }))(node, verb, []);
  const steps = {
    'is killed': () => relay.handleClose(node, 1006),
    'is stopped': () => relay.handleClose(node, 1001),
    'compose start runs': () => utimesSync(startMarker, 0, ++composeStarts),
    'obeys kill': () => order('kill'),
    'refuses kill': () => order('kill', false),
    'obeys restart': () => order('restart'),
    'obeys restart as it begins to wait': () => Promise.all([order('restart'), steps.waits()]),
    'obeys pause': () => order('pause'),
    'starts at once': () => startContainer(0),
    'starts later': () => startContainer(60),
    waits: () => relay.handleFrame(node, { type: 'down', forUs: 1 }),
    'the console restarts': () => {
      relay = startConsole();
    },
    runs: () => hello(),
    reconnects: () => hello(node.incarnation),
  };
  hello();
  function record(...events) {
    const numbered = events.map((event, i) => ({ node: 1, seq: i + 1, ...event }));
    relay.handleFrame(node, { type: 'events', events: numbered });
    node.seq = numbered.length;
  }
  async function play(story: string) {
    for (const step of story.split(', ')) await steps[step]();
  }
  return { lines, play, record };
}

const killAndStart = 'is killed, compose start runs, starts later, runs';
const killButton = 'obeys kill, is killed, waits';

it.each([
  ['a lost connection', 'is killed, reconnects', false],
  ['kill and start', killAndStart, true],
  ['kill and start, and a lost connection', `${killAndStart}, is killed, reconnects`, true],
  ['kill and restart', 'is killed, starts at once, runs', true],
  ['restart', 'is stopped, starts at once, runs', false],
  ['kill, start and restart', `${killAndStart}, is stopped, starts at once, runs`, false],
  ['stop and start at once', 'is stopped, compose start runs, starts at once, runs', true],
  ['stop and start without Compose', 'is stopped, starts later, runs', true],
  ['the buttons Kill and Restart', `${killButton}, obeys restart, runs`, false],
  ['the button Restart', 'obeys restart, is killed, runs', false],
  [
    'a failed program, the button Restart and restart',
    'is stopped, runs, compose start runs, is stopped, starts at once, runs',
    false,
  ],
  ['a crash inside the container', 'is killed, runs', false],
  ['kill, start and the button Restart', `${killAndStart}, obeys restart, is killed, runs`, true],
  ['kill, start and the buttons', `${killAndStart}, ${killButton}, obeys restart, runs`, true],
  ['the buttons, kill and start', `${killButton}, obeys restart, runs, ${killAndStart}`, true],
  ['restart, kill and start', `is stopped, starts at once, runs, ${killAndStart}`, true],
  ['the button Restart, kill and start', `obeys restart, is killed, runs, ${killAndStart}`, true],
  ['a restart of the console', 'the console restarts, runs', false],
  ['kill and start, and a restart of the console', `${killAndStart}, the console restarts, runs`, true],
  ['kill and start, and a new cluster', `${killAndStart}, the console restarts, starts later, runs`, false],
  ['kill and start, twice', `${killAndStart}, ${killAndStart}`, true],
  ['the button Kill and restart', `${killButton}, is stopped, starts at once, runs`, false],
  ['the button Kill, kill and start', `${killButton}, ${killAndStart}`, true],
  [
    'the buttons in quick succession, kill and start',
    `obeys kill, is killed, obeys restart as it begins to wait, runs, ${killAndStart}`,
    true,
  ],
  ['a refused button, kill and start', `refuses kill, ${killAndStart}`, true],
  ['a pause, kill and start', `obeys pause, ${killAndStart}`, true],
])('after %s (%s), it prints the lines of the node: %s', async (_, story, isRelayed) => {
  const { lines, play, record } = watchNode();
  await play(story);
  record(sent(2, 'bully.ok', 7));
  expect(lines).toEqual(isRelayed ? ['7 kmc (via console): sends OK to mit'] : []);
});

it('gives each step its own line and time, also if the events arrive together or twice', async () => {
  const { lines, play, record } = watchNode();
  await play(killAndStart);
  const events = [sent(2, 'bully.election', 10), sent(3, 'bully.election', 10), sent(3, 'bully.election', 500)];
  record(...events);
  record(...events);
  expect(lines).toEqual([
    '10 kmc (via console): sends ELECTION to mit, tapmi',
    '500 kmc (via console): sends ELECTION to tapmi',
  ]);
});

it('does not repeat the lines that an earlier console has printed', async () => {
  const { lines, play, record } = watchNode();
  await play(`${killAndStart}, the console restarts, runs`);
  record(sent(2, 'bully.election', -3_600e6), sent(2, 'bully.ok', 7));
  expect(lines).toEqual(['7 kmc (via console): sends OK to mit']);
});

it.each([{ logFormat: 'json' }, { isCompose: false }])('prints nothing with %j', (settings) => {
  expect(createLogRelay({ ...config, ...settings }, anchor)).toBeUndefined();
});
