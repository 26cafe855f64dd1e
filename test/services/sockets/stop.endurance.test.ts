/** Kills, restarts, interrupts, and the keys that cause them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isRunning } from '../../helpers/integration/is-running.ts';
import {
  canIsolate,
  openSocketsTerminal,
  runSockets,
  startSockets,
  writePrograms,
} from '../../helpers/integration/lab/sockets.ts';
import { hasTerminals } from '../../helpers/integration/lab/terminal.ts';

describe.runIf(canIsolate)('a process', () => {
  it('that is killed does not clean up, and comes back with its clock and its port', async () => {
    const server = `
      import os, socket, time
      listener = socket.create_server(("localhost", 7))
      is_first = not os.path.exists("started")
      open("started", "w").close()
      try:
          while is_first:
              time.sleep(600)
          listener.accept()[0].send(b"%f" % time.time())
      finally:
          print("cleaned up", is_first)`;
    const client = `
      import socket, time
      reply = b""
      while not reply:
          try:
              reply = socket.create_connection(("localhost", 7)).recv(99)
          except ConnectionError:
              pass
      print(round((float(reply) - time.time()) / 3600))`;
    const args = ['server.py', 'client.py', '--offsets', '2h,0s', '--faults', '1s kill 1, 2s restart 1'];
    const { code, said, causes } = await runSockets({ 'server.py': server, 'client.py': client }, args);
    expect([code, causes]).toEqual([0, ['killed', 'restarted']]);
    expect([said('server'), said('client')]).toEqual([['cleaned up False'], ['2']]);
  });

  it('is restarted even if no other is running', async () => {
    const { report, said } = await runSockets({ 'one.py': 'print("up")' }, ['one.py', '--faults', '1s restart 1']);
    expect([report.endedBy, said('one')]).toEqual(['programs', ['up', 'up']]);
  });

  it('is killed even while its restart waits for the old process', async () => {
    const args = ['one.py', '--faults', '100ms restart 1, 100ms kill 1', '--for', '10s'];
    const { report, causes } = await runSockets({ 'one.py': 'import time\ntime.sleep(60)' }, args);
    expect(causes.filter((cause) => cause !== 'one-process')).toEqual(['killed', 'restarted', 'killed']);
    expect(report.endedBy).toBe('programs');
  });

  it('that ignores the interrupt is killed, and another can close its file', async () => {
    const folder = writePrograms({
      'deaf.py': 'import os, signal\nsignal.signal(2, signal.SIG_IGN)\nprint("pid", os.getpid())\nsignal.pause()',
      'log.py': 'with open("log", "w") as log:\n  log.write("kept")\n  print("open")\n  __import__("time").sleep(600)',
    });
    const { ended } = startSockets(folder, ['deaf.py', 'log.py', '--for', '3s']);
    const { code, out } = await ended;
    expect([code, readFileSync(join(folder, 'log'), 'utf8')]).toEqual([0, 'kept']);
    expect(out).not.toContain('Traceback');
    expect(isRunning(Number(/pid (\d+)/.exec(out)[1]))).toBe(false);
  });
});

describe.runIf(canIsolate && hasTerminals)('in a terminal', () => {
  const up = '\x1b[A';
  const down = '\x1b[B';
  const kill = '\x18';
  const restart = '\x12';

  async function open(files, args) {
    const folder = writePrograms(files);
    const terminal = await openSocketsTerminal(folder, args);
    const see = (text) => expect.poll(terminal.output).toMatch(text);
    async function type(keys, text) {
      await terminal.act('type', keys);
      await see(text);
    }
    return { ...terminal, see, type };
  }

  it('a typed line goes to the process that asks', async () => {
    const files = { 'ask.py': 'import sys\nprint("got", input(sys.argv[1] + "? "))' };
    const { see, type, ended } = await open(files, ['ask.py a', 'ask.py b']);
    for (const name of ['a', 'b']) {
      await see(`ask ${name} | ${name}?`);
      await type(`${name}é\n`, `ask ${name} | got ${name}é`);
    }
    expect(await ended()).toEqual({ code: 0, isRestored: true });
  });

  it('each of several waiting processes gets one line', async () => {
    // A process that ended would pass the choice on by itself.
    const node = `
      import signal, socket, sys
      socket.socket(type=socket.SOCK_DGRAM).bind(("", 7))
      print("got", len(input("ready")))
      signal.pause()`;
    const names = ['a', 'b', 'c'];
    const { see, act } = await open({ 'node.py': node }, [...names.map((name) => `node.py ${name}`), '--for', '80s']);
    for (const name of names) await see(`node ${name} | ready`);
    await act('type', '\r\r\r');
    for (const name of names) await see(`node ${name} | got 0`);
  });

  it('the default time limit counts from the last fault', async () => {
    const { see } = await open({ 'one.py': 'import signal\nsignal.pause()' }, ['one.py', '--faults', '1s restart 1']);
    await see('stopped one after 13 s');
  });

  it('--json prints no prompt unless a program asks', async () => {
    const { output, see } = await open({ 'one.py': 'print(1)' }, ['one.py', '--json']);
    await see(/}\s+$/);
    expect(JSON.parse(output()).ok).toBe(true);
  });

  it('no process is left behind when the window closes', async () => {
    const program = 'import os, signal\nsignal.signal(2, signal.SIG_IGN)\nprint("pid", os.getpid())\nsignal.pause()';
    const { output, see, act } = await open({ 'one.py': program }, ['one.py', '--for', '1h']);
    await see(/pid \d+\s/);
    await act('close');
    await expect.poll(() => isRunning(Number(/pid (\d+)/.exec(output())[1]))).toBe(false);
  });

  it('keys choose, kill and restart a process, and remove the default time limit', async () => {
    const node = `
      import socket, sys, threading
      socket.socket(type=socket.SOCK_DGRAM).bind(("", 7))
      threading.Timer(14, print, ["still running"]).start()
      while True:
          print(repr(input("ready")))`;
    const { see, type, ended } = await open({ 'node.py': node }, ['node.py a', 'node.py b']);
    await see(/node a \| ready/);
    await see(/node b \| ready.*Ctrl-X kill.*node b> /s);
    await type(`${up} kill 2\tq!\x7f \r`, "node a | ' kill 2\\tq '");
    await type(kill, /node a ! .*killed.*node a \(not running\)> /s);
    await type(`${down}\r`, "node b | ''");
    await type(down + restart, /node a ! .*again.*node a \| ready/s);
    await see('node a | still running');
    await type('\x03', 'was interrupted');
    expect(await ended()).toEqual({ code: 130, isRestored: true });
  });

  it('what a process has sent before its kill still arrives, and then its connection closes', async () => {
    const server = `
      import socket
      line = socket.create_server(("localhost", 7)).accept()[0]
      line.send(b"before")
      print("sent")
      input()
      line.send(b"after")`;
    const client = `
      import socket
      print(socket.create_connection(("localhost", 7)).makefile().read(), "and the end")
      print(socket.socket().connect_ex(("localhost", 7)) != 0)`;
    const args = ['server.py', 'client.py', '--delay', '1s', '--for', '80s'];
    const { see, type } = await open({ 'server.py': server, 'client.py': client }, args);
    await see('server | sent');
    await type(kill, 'client | before and the end');
    await see('client | True');
  });
});
