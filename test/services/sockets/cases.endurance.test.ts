/**
 * Six programs whose results were worked out by hand, and the ways in which a run ends. The offsets are minutes here, and
 * the results are rounded to half a minute, so that speed does not matter. A delay has only a lower bound.
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { maxLines } from '../../../services/sockets/output.ts';
import { isRunning } from '../../helpers/integration/is-running.ts';
import { canIsolate, runSockets, startSockets, writePrograms } from '../../helpers/integration/lab/sockets.ts';

/** Stops the run when each of `last` has appeared. */
async function play(name, args, ...last) {
  const folder = join(import.meta.dirname, '../../programs/sockets', name);
  const { child, out, ended } = startSockets(folder, args, { TZ: 'America/St_Johns' });
  for (const pattern of last) await expect.poll(out).toMatch(pattern);
  child.kill('SIGINT');
  return (await ended).out;
}

/** The distances of the lines with `label` from the first clock, in minutes. */
const minutesIn = (out, label) =>
  [...out.matchAll(new RegExp(`${label}.*\\[(\\S+) s from`, 'g'))].map(([, s]) => Math.round(s / 30) / 2 + 0);
const numberAfter = (out, label) => Number(new RegExp(`${label} ([-+\\d.]+)`).exec(out)[1]);
const times = (count, text) => new RegExp(`(?:${text}[^]*){${count}}`);

describe.runIf(canIsolate)('the program', () => {
  it('with a correct Cristian program over TCP prints the clock of the server', async () => {
    const out = await play(
      '1-cristian-tcp-no-request',
      ['server.py', 'client.py', '--offsets', '-2min,3min'],
      /new time/,
    );
    expect(['server said', 'own clock', 'new time'].map((label) => minutesIn(out, label))).toEqual([[0], [5], [0]]);
    expect(/server said.*\[(\S+)/.exec(out)[1] * 1).toBeLessThanOrEqual(-0.099);
  });

  it('with Cristian over UDP measures two delays, and prints the clock of the server', async () => {
    const args = ['server.py', 'client.py', '--offsets', '-2min,3min'];
    const out = await play('2-cristian-udp-whole-trip', args, times(3, 'new time'));
    expect(minutesIn(out, 'new time')).toEqual([0, 0, 0]);
    expect(numberAfter(out, 'round trip')).toBeGreaterThanOrEqual(0.2);
  });

  it.each([
    [['member.py a', 'member.py b', '--offsets', '1min,4min,10min'], 2, -6],
    [['member.py a c d b', '--offsets', '1min,4min'], 4, -3],
    [['member.py a', 'member.py b', '--offsets', '0min,4min,-4min'], 2, 0],
  ])('with the wrong sign, and %j', async (args, members, minutes) => {
    const round = new RegExp(`(?:with ${members} members[^]*){2}at b`);
    const out = await play('3-berkeley-tcp-wrong-sign', ['master.py', ...args], round);
    expect(minutesIn(out, 'agreed time').at(-1)).toBe(minutes);
    expect(out.includes('4 connections to port 8080')).toBe(members === 4);
  });

  it('that leaves out the master agrees on +7, and not on +5', async () => {
    const args = ['member.py 7001', 'member.py 7002', 'master.py 7001 7002', '--offsets', '4min,10min,1min'];
    const out = await play('4-berkeley-udp-master-left-out', args, /All programs/);
    expect(minutesIn(out, ' now')).toEqual([3, 3, 3]);
  });

  it('with a correct Berkeley program over XML-RPC prints the mean', async () => {
    const args = ['member.py 8001', 'member.py 8002', 'master.py 8001 8002', '--offsets', '4min,10min,1min'];
    const out = await play('5-berkeley-xmlrpc-right', args, times(3, ' now'));
    expect(minutesIn(out, ' now')).toEqual([1, 1, 1]);
  });

  it('with Bully has three leaders if it waits for less than six delays, and else one', async () => {
    const nodes = (wait) => [...[3, 2, 1].map((id) => `node.py ${id} ${wait}`), '--delay', '200ms'];
    await play('6-bully-tcp-short-wait', nodes(0.3), /1 is the leader/, /2 is the leader/, /3 is the leader/);
    const out = await play('6-bully-tcp-short-wait', nodes(8), /1 follows 3/, /2 follows 3/, /4 is down/);
    expect(new Set(out.match(/\d is the leader/g))).toEqual(new Set(['3 is the leader']));
  });
});

describe.runIf(canIsolate)('a run', () => {
  it('ends after --for, even if a program prints without end', async () => {
    const { out, ended } = startSockets(writePrograms({ 'loop.py': 'while True: print(1)' }), [
      'loop.py',
      '--for',
      '2s',
    ]);
    expect((await ended).code).toBe(0);
    expect(out()).toContain('stopped loop after 2 s');
    expect(out().split('\n').length).toBeLessThan(2_030);
  });

  it('takes the last time from a line that is no longer shown', async () => {
    const program = `
      import time
      print(f"{time.time()}\\n" * ${maxLines + 5})
      print(time.time() + 1800)`;
    const { report, said } = await runSockets({ 'one.py': program }, ['one.py']);
    expect(said('one')).toHaveLength(maxLines);
    expect(Math.round(report.processes[0].lastTime.aheadOfFirstUs / 1800e6)).toBe(1);
  });

  it('gives a process its variables, and keeps its clock even if one is PYTHONPATH', async () => {
    const program = 'import os, sys, time\nprint(os.environ["ID"], os.path.abspath("lib") in sys.path, time.time())';
    const args = ['one.py', 'ID=2 PYTHONPATH=lib two.py', '--offsets', '0s,1h'];
    const { report, said } = await runSockets({ 'one.py': '', 'two.py': program }, args);
    expect(said('two')).toEqual([expect.stringMatching(/^2 True /)]);
    expect(Math.round(report.processes[1].lastTime.aheadOfFirstUs / 3_600e6)).toBe(1);
  });

  it('lets a port be bound twice where Linux does', async () => {
    const program = `
      from socket import *
      for kind, option, listens in ((SOCK_DGRAM, SO_BROADCAST, 0), (SOCK_DGRAM, SO_REUSEADDR, 0),
                                    (SOCK_STREAM, SO_REUSEADDR, 0), (SOCK_STREAM, SO_REUSEADDR, 1),
                                    (SOCK_STREAM, SO_REUSEPORT, 1)):
          with socket(type=kind) as first, socket(type=kind) as second:
              try:
                  for each in (first, second):
                      each.setsockopt(SOL_SOCKET, option, 1)
                      each.bind(("", 7))
                      if listens:
                          each.listen()
                  print("shared")
              except OSError:
                  print("in use")`;
    const { said } = await runSockets({ 'one.py': program }, ['one.py']);
    expect(said('one')).toEqual(['in use', 'shared', 'shared', 'in use', 'shared']);
  });

  it('leaves no process behind if Lockstep is killed', async () => {
    const folder = writePrograms({ 'one.py': 'import os\nprint("pid", os.getpid())\nwhile True: pass' });
    const { child, out } = startSockets(folder, ['one.py']);
    await expect.poll(out).toMatch(/pid \d+/);
    child.kill('SIGKILL');
    await expect.poll(() => isRunning(numberAfter(out(), 'pid'))).toBe(false);
  });

  it.each(['fork', 'spawn'])('shares the clock and the network with a child process (%s)', async (method) => {
    const program = `
      import multiprocessing, socket, time
      def tell():
          socket.socket(type=socket.SOCK_DGRAM).sendto(b"%f" % time.time(), ("10.0.0.1", 7))
      if __name__ == "__main__":
          box = socket.socket(type=socket.SOCK_DGRAM)
          box.bind(("10.0.0.1", 7))
          multiprocessing.get_context("${method}").Process(target=tell).start()
          print(0.1 <= -float(box.recv(99)) + time.time() < 1000)`;
    const { said } = await runSockets({ 'one.py': program }, ['one.py', '--offsets', '1h']);
    expect(said('one')).toEqual(['True']);
  });

  it("shows a traceback that ends at the program's own line", async () => {
    const program = 'import socket\nsocket.socket().connect(("localhost", 1))';
    const { code, said, causes } = await runSockets({ 'one.py': program }, ['one.py']);
    expect([code, causes]).toEqual([1, ['one-process', 'refused']]);
    expect(said('one').filter((text) => text.includes('File'))).toEqual([expect.stringContaining('one.py", line 2')]);
  });

  it.each([
    ['if 1:\n\tx = 1\n        y = 2', 'python-2'],
    ['print "a"', 'python-2'],
    ['raw_input()', 'python-2'],
    ['import thread', 'python-2'],
    ['print(', 'crash'],
  ])('explains the crash of %j as %s', async (program, cause) =>
    expect((await runSockets({ 'one.py': program }, ['one.py'])).causes).toEqual(['one-process', cause]),
  );

  it.each([
    ['data.txt', 'other-folder'],
    ['none.txt', 'crash'],
  ])('explains why a program in another folder cannot open %s as %s', async (name, cause) => {
    const folder = writePrograms({ 'one.py': `open("${name}")`, 'data.txt': '' });
    expect((await runSockets({}, [join(folder, 'one.py')])).causes).toEqual(['one-process', cause]);
  });

  it('does not start with a Python that would ignore the clock', async () => {
    const folder = writePrograms({ 'one.py': 'print("ran")', isolated: '#!/bin/sh\nexec python3 -I "$@"' });
    const { ended } = startSockets(folder, ['one.py', '--python', './isolated']);
    expect(await ended).toEqual({ code: 2, out: expect.stringMatching(/^\S+ ignores PYTHONPATH.*\n$/) });
  });

  it.each(['spawn', 'forkserver'])('keeps the delay of a socket that is passed to a process (%s)', async (method) => {
    const program = `
      import multiprocessing, socket, time
      def serve(listener, line):
          line.send(b"%f" % time.time())
          listener.accept()[0].send(b"%f" % time.time())
      if __name__ == "__main__":
          listener = socket.create_server(("localhost", 7))
          first = socket.create_connection(("localhost", 7))
          arguments = (listener, listener.accept()[0])
          multiprocessing.get_context("${method}").Process(target=serve, args=arguments).start()
          print(-float(first.recv(99)) + time.time() >= 0.099)
          print(-float(socket.create_connection(("localhost", 7)).recv(99)) + time.time() >= 0.099)`;
    expect((await runSockets({ 'one.py': program }, ['one.py'])).said('one')).toEqual(['True', 'True']);
  });

  it.each([
    ['close_fds=False', ["b'7 8' True"], []],
    ['pass_fds=numbers', ["b'' False"], ['lost-listener']],
  ])('passes bound sockets to a child process by their numbers, or names its limit (%s)', async (how, lines, notes) => {
    const parent = `
      import socket, subprocess, sys, time
      listener = socket.create_server(("localhost", 7))
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.bind(("localhost", 8))
      numbers = [each.fileno() for each in (listener, box) if not each.set_inheritable(True)]
      line = socket.create_connection(("localhost", 7))
      if subprocess.call([sys.executable, "child.py", *map(str, numbers)], ${how}) == 0:
          print(line.recv(9), box.recv(9) == b"!")
      else:
          print(b"", False)`;
    const child = `
      import socket, sys
      listener, box = (socket.socket(fileno=int(number)) for number in sys.argv[1:])
      box.sendto(b"!", ("localhost", 8))
      listener.listen()
      try:
          listener.dup().accept()[0].send(b"%d %d" % (listener.getsockname()[1], box.getsockname()[1]))
      except OSError:
          sys.exit(1)`;
    const { said, causes } = await runSockets({ 'parent.py': parent, 'child.py': child }, ['parent.py']);
    expect([said('parent'), causes]).toEqual([lines, ['one-process', ...notes]]);
  });

  it.each([
    [1, ['short-timeout']],
    [3, []],
  ])('with %i receives that time out before a round trip has the notes %j', async (count, notes) => {
    const program = `
      import contextlib, socket
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.bind(("", 7))
      box.settimeout(0.001)
      box.sendto(b"?", ("localhost", 7))
      for _ in range(${count}):
          with contextlib.suppress(socket.timeout):
              box.recv(9)`;
    const { causes } = await runSockets({ 'one.py': program }, ['one.py', '--delay', '2s']);
    expect(causes).toEqual(['one-process', ...notes]);
  });

  it.each([
    [[8], ['no-receiver']],
    [[8, 7], []],
  ])('in which a process on port 7 sends to %j has the notes %j', async (ports, notes) => {
    const program = `
      import socket
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.bind(("", 7))
      for port in ${JSON.stringify(ports)}:
          box.sendto(b"?", ("localhost", port))`;
    expect((await runSockets({ 'one.py': program }, ['one.py'])).causes).toEqual(['one-process', ...notes]);
  });

  it.each([
    'select.select([sys.stdin], [], []) and sys.stdin.readline()',
    'select.select([number], [], []) and sys.stdin.readline()',
    'selector.select() and sys.stdin.readline()',
    'selector.select() and (os.read(number, 1) + os.read(number, 1)).decode()',
    'loop.run_until_complete(read_in_loop()).decode()',
  ])('gives a program no more piped lines than it waits for with %s', async (read) => {
    const first = `
      import asyncio, os, select, selectors, socket, sys
      number = sys.stdin.fileno()
      selector = selectors.DefaultSelector()
      selector.register(number, selectors.EVENT_READ)
      loop = asyncio.new_event_loop()
      async def read_in_loop():
          line = loop.create_future()
          loop.add_reader(number, lambda: (line.set_result(os.read(number, 99)), loop.remove_reader(number)))
          return await line
      for _ in range(2):
          print(${read})
      open("done", "w").close()`;
    const second = 'import os\nwhile not os.path.exists("done"): os.sched_yield()\nprint(input())';
    const files = { 'first.py': first, 'second.py': second };
    const { said } = await runSockets(files, Object.keys(files), { input: 'a\nb\nc\n' });
    expect([said('first'), said('second')]).toEqual([['a', 'b'], ['c']]);
  });
});
