/** The terminal of `lockstep up` is only a view. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { sendCommand } from '../../../services/lab/client/console-client.ts';
import { isRunning } from '../../helpers/integration/is-running.ts';
import { hasTerminals, openTerminal } from '../../helpers/integration/lab/terminal.ts';

async function startCluster() {
  const terminal = await openTerminal(
    'services/lab/lockstep.cjs up --nodes 2 --port-base 0 --console-port 0'.split(' '),
  );
  await expect.poll(terminal.screen, { timeout: 80_000 }).toMatch(/leader mit[\s\S]+q quit/);
  const [, consoleUrl, token] = /(http:\S+)\/#token=(\w+)/.exec(terminal.output());
  const send = async (verb, ...args) =>
    expect(await sendCommand({ consoleUrl, token }, { id: randomUUID(), verb, args })).toMatchObject({ ok: true });
  return { terminal, send };
}

describe.runIf(hasTerminals)('on a terminal', () => {
  it('a typed command changes nothing, and commands and Ctrl-C work while the terminal takes no output', async () => {
    const { terminal, send } = await startCluster();
    const [, suggested] = /second terminal\. Try: +(.+)/.exec(terminal.output());
    const started = terminal.children();
    await terminal.act('type', suggested);
    await expect.poll(terminal.screen).toMatch(new RegExp(`q quit\\s+${suggested}`));
    await terminal.act('type', '\r');
    await expect.poll(terminal.screen).toContain('not a shortcut');
    expect(terminal.children()).toEqual(started);

    await terminal.act('block');
    // A key causes a write at once.
    await terminal.act('type', 'x');
    await send('kill', 'mit');
    await send('restart', 'laptop');
    await send('pause', 'mobile');
    await terminal.act('unblock');
    await expect.poll(terminal.screen).toMatch(/leader kmc[\s\S]+mit +down[\s\S]+mobile +paused/);

    const processes = terminal.children();
    await terminal.act('block');
    await terminal.act('type', 'x\x03');
    expect(await terminal.ended()).toEqual({ code: 0, isRestored: true });
    await expect.poll(() => processes.filter(isRunning)).toEqual([]);
  });

  it('closing a blocked terminal leaves no process', async () => {
    const { terminal } = await startCluster();
    const processes = terminal.children();
    await terminal.act('block');
    await terminal.act('type', 'x');
    await terminal.act('close');
    await terminal.ended();
    await expect.poll(() => processes.filter(isRunning)).toEqual([]);
  });

  it('Ctrl-C loses no line that waits for the terminal', async () => {
    const program = `
      import { TerminalOutput } from './services/lab/terminal/output.ts';
      const output = new TerminalOutput(process.stdout);
      output.write('ready');
      process.on('SIGINT', () => undefined);
      process.stdin.once('data', () => {
        // The line is written before this process can learn that the signal has ended its child.
        process.kill(0, 'SIGINT');
        output.write('stopping');
      });`;
    const terminal = await openTerminal(['--input-type=module', '--eval', program]);
    await expect.poll(terminal.output).toContain('ready');
    await terminal.act('type', '\r');
    await expect.poll(terminal.output).toContain('stopping');
  });

  it('output that the terminal does not take is dropped, and later output arrives', async () => {
    const program = `
      import { setImmediate } from 'node:timers/promises';
      import { TerminalOutput } from './services/lab/terminal/output.ts';
      const output = new TerminalOutput(process.stdout);
      for (let line = 0; line < 50_000; line += 1) output.write('x'.repeat(999) + '\\n');
      while (output.isBlocked) await setImmediate();
      output.write('±5 µs');
      process.stdin.resume();`;
    const terminal = await openTerminal(['--input-type=module', '--eval', program]);
    await expect.poll(() => terminal.output().slice(-5)).toBe('±5 µs');
    expect(terminal.output().length).toBeLessThan(25_000_000);
  });
});
