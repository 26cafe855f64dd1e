/** A command that was reported as failed does not begin later. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createNodeCommands } from '../../../../services/console/control/node-commands.ts';
import { createProcessChannel } from '../../../../services/console/control/process-channel.ts';
import { serveConsoleRequests } from '../../../../services/launcher/console-requests.ts';
import { createTimedFaults } from '../../../../services/launcher/timed-faults.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('a command for the launcher or the agent', () => {
  function connect(delayMs, execute = vi.fn(async () => ({ ok: true }))) {
    const channel = createProcessChannel('the launcher', (message) =>
      setTimeout(() => requests.handleMessage(message), message.type === 'act' ? delayMs : 0),
    );
    const requests = serveConsoleRequests(createTimedFaults(execute).control, channel.handleMessage);
    return { channel, requests, execute };
  }
  const taking = (ms) => vi.fn(() => new Promise((resolve) => setTimeout(resolve, ms, { ok: true })));

  it.each([
    [0, true],
    [14_000, true],
    [16_000, false],
  ])('that is read after %i ms is executed and succeeds: %s', async (delayMs, ok) => {
    const { channel, execute } = connect(delayMs, taking(5_000));
    const result = channel.act('kill', 'kmc');
    await vi.runAllTimersAsync();
    expect(await result).toMatchObject({ ok });
    expect(execute.mock.calls).toEqual(ok ? [['kill', 'kmc']] : []);
  });

  it('gets its result even if a node needs the whole minute to start', async () => {
    const { channel } = connect(0, taking(60_000));
    const result = channel.act('restart', 'kmc');
    await vi.runAllTimersAsync();
    expect(await result).toEqual({ ok: true });
  });

  it('fails if it has begun and never ends', async () => {
    const { channel } = connect(0, () => new Promise(() => undefined));
    const result = channel.act('restart', 'kmc');
    await vi.runAllTimersAsync();
    expect(await result).toEqual({ ok: false, error: 'the launcher does not answer' });
  });

  it('is dropped if it has failed while it waited for another', async () => {
    const { channel, execute } = connect(0, taking(20_000));
    void channel.act('restart', 'kmc');
    const result = channel.act('kill', 'kmc');
    await vi.runAllTimersAsync();
    expect(await result).toEqual({ ok: false, error: 'the launcher does not answer' });
    expect(execute.mock.calls).toEqual([['restart', 'kmc']]);
  });

  it.each(['closes', 'is silent'])('is dropped if the console %s, and holds up no other', async (what) => {
    const execute = vi.fn(async () => ({ ok: true }));
    const { control } = createTimedFaults(execute);
    const requests = serveConsoleRequests(control, vi.fn());
    for (const id of [1, 2]) requests.handleMessage({ type: 'act', id, verb: 'kill', node: 'kmc' });
    await vi.advanceTimersByTimeAsync(0);
    if (what === 'closes') requests.handleClose();
    else await vi.runAllTimersAsync();
    await control('restart', 'kmc');
    expect(execute.mock.calls).toEqual([['restart', 'kmc']]);
  });
});

it.each([
  ['step', 2_000, true, 1],
  ['step', 4_000, false, 0],
  ['partition', 4_000, false, 1],
])('%s for a node that is paused for %i ms: success %s, sent %i times', async (verb, pausedMs, ok, times) => {
  const node = { name: 'kmc' };
  const socket = { ping: vi.fn(), send: vi.fn() };
  const commands = createNodeCommands(new Map([[node, socket]]));
  const result = commands.send(node, verb, []);
  commands.handlePong({});
  vi.advanceTimersByTime(pausedMs);
  if (socket.ping.mock.calls.length > 0) commands.handlePong(socket);
  vi.advanceTimersByTime(2_000);
  for (const [frame] of socket.send.mock.calls) commands.handleResult(JSON.parse(frame).id, { ok: true });
  expect(await result).toMatchObject({ ok });
  expect(socket.send).toHaveBeenCalledTimes(times);
});
