import { readFileSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bindKeyboard } from '../../../../services/lab/up/keyboard.ts';

function bind(result = { ok: true }) {
  const stdin = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => stdin });
  const handlers = { quit: vi.fn(), show: vi.fn(), clear: vi.fn(), showTyped: vi.fn() };
  const control = vi.fn(async () => result);
  const launcher = {
    publicUrl: 'http://127.0.0.1:1',
    workspace: { token: 't' },
    ports: { base: 4100 },
    nodes: [{ id: 1, name: 'kmc' }],
    control,
  };
  const once = vi.spyOn(process, 'once').mockReturnThis();
  onTestFinished(() => once.mockRestore());
  bindKeyboard(launcher, handlers, stdin);
  return { ...handlers, control, type: (text) => stdin.emit('data', text) };
}

it.each(['README.md', 'docs/1-watch-a-cluster.md'])('no command of %s does anything, typed or pasted', (page) => {
  const text = readFileSync(page, 'utf8');
  const blocks = [...text.matchAll(/```sh\n([^`]+)/g)].flatMap(([, block]) => block.trim().split(/\n+/));
  const commands = [...blocks, ...text.match(/(?<=`)(?:npm|npx|docker|git|lockstep)\b[^`\n]*/g)];
  const { type, quit, clear, control, show } = bind();
  for (const key of `${commands.join('\r')}\r`) type(key);
  type(`${commands.join('\r\n')}\n`);
  for (const effect of [quit, clear, control]) expect(effect).not.toHaveBeenCalled();
  expect(show.mock.calls).toEqual(Array(2 * commands.length).fill([[expect.stringContaining('second terminal')]]));
});

it.each([
  [{ ok: true }, 'every node was restarted'],
  [{ ok: false, error: 'kmc could not start' }, 'kmc could not start'],
])('a shortcut waits for Enter, and shows its result %j', async (result, shown) => {
  const { type, control, show } = bind(result);
  type('R');
  expect(control).not.toHaveBeenCalled();
  type('\r');
  expect(control).toHaveBeenCalledExactlyOnceWith('restart', 'kmc');
  await expect.poll(() => show.mock.lastCall).toEqual([[shown]]);
});

it.each([
  ['ab\x7f', 'a'],
  ['a😀\b', 'a'],
  ['ab\x15', ''],
  ['a\x1b[A\x07\tb', 'a b'],
  ['kill\r', ''],
])('the keys %j show %j', (keys, shown) => {
  const { type, showTyped } = bind();
  type(keys);
  expect(showTyped).toHaveBeenLastCalledWith(shown);
});

it.each([
  ['q', 1],
  ['x\x7fq', 1],
  ['--quorums\r', 0],
  // The key F2.
  ['\x1bOQ', 0],
])('the keys %j stop the cluster %i times', (keys, times) => {
  const { type, quit } = bind();
  type(keys);
  expect(quit).toHaveBeenCalledTimes(times);
});

it.each(['h', 'help', 'Help', '?'])('%s shows the help', (line) => {
  const { type, show } = bind();
  type(`${line}\r`);
  expect(show).toHaveBeenCalledExactlyOnceWith(expect.arrayContaining([expect.stringContaining('restart every node')]));
});
