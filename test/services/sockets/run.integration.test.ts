/** Real Python processes. A delay has only a lower bound, and the offsets are hours, so no result depends on speed. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isRunning } from '../../helpers/integration/is-running.ts';
import { canIsolate, runSockets, startSockets, writePrograms } from '../../helpers/integration/lab/sockets.ts';

const inHours = (us) => Math.round(us / 3_600e6) + 0;

describe.runIf(canIsolate)('lockstep sockets', () => {
  it('shifts every clock, in any time zone, and leaves the classes as they are', async () => {
    const clocks = `
      import datetime, logging, pickle, subprocess, sys, time
      from datetime import datetime as D, timezone
      for value in (time.time(), time.time_ns() / 1e9, time.clock_gettime(time.CLOCK_REALTIME), D.now(), D.today(),
                    D.now(timezone.utc), time.ctime(), time.asctime(), time.strftime("%H:%M:%S"),
                    time.asctime(time.localtime()), time.asctime(time.gmtime()), D.utcnow()):
          print(value)
      logging.basicConfig(format="%(asctime)s")
      logging.error("")
      print(subprocess.check_output([sys.executable, "-c", "import time; print(time.time())"], text=True))
      assert repr(D.now()).startswith("datetime.datetime(") and type(pickle.loads(pickle.dumps(D.now()))) is D
      assert b"lockstep" not in pickle.dumps(D.now()) and time.gmtime(0).tm_year == 1970
      real = subprocess.check_output([sys.executable, "-I", "-c", "import time; print(time.monotonic())"])
      assert round((time.monotonic() - float(real)) / 3600) == round((time.perf_counter() - float(real)) / 3600) == 24
      assert D.now().date() <= datetime.date.today()`;
    const args = ['first.py', 'clocks.py', '--offsets', '22h,24h'];
    const { code, report } = await runSockets({ 'first.py': '', 'clocks.py': clocks }, args, {
      env: { TZ: 'Asia/Kolkata' },
    });
    const distances = report.lines.map(({ times: [time], text }) =>
      time === undefined ? text : [inHours(time.aheadOfFirstUs), inHours(time.aheadOfMeanUs)],
    );
    expect([code, distances]).toEqual([0, Array(14).fill([2, 1])]);
  });

  it('delays the handshake, the data and the last words of a process, between addresses of a LAN', async () => {
    const server = `
      import socket, time
      listener = socket.create_server(("192.168.7.1", 8080))
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.bind(("", 8080))
      client, address = listener.accept()
      accepted = time.time()
      client.sendall(b"x" * 3_000_000)
      client.close()
      data, sender = box.recvfrom(99)
      began, sent = map(float, data.split())
      print(listener.getsockname(), address, sender, accepted - began >= 0.15, time.time() - sent >= 0.05)`;
    const client = `
      import os, socket, time
      line = socket.socket()
      line.bind(("192.168.7.2", 1))
      print(line.connect_ex(("192.168.7.1", 8081)) != 0)
      began = time.time()
      line.connect(("192.168.7.1", 8080))
      print(time.time() - began >= 0.1, line.getpeername())
      first = line.recv(1)
      print(time.time() - began >= 0.2, len(first + line.makefile("rb").read()))
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.bind(("", 2))
      box.sendto(b"%f %f" % (began, time.time()), ("192.168.7.1", 8080))
      os._exit(0)`;
    const args = ['server.py', 'client.py', '--offsets', '0s,0s', '--delay', '50ms'];
    const { said } = await runSockets({ 'server.py': server, 'client.py': client }, args);
    expect(said('client')).toEqual(['True', "True ('192.168.7.1', 8080)", 'True 3000000']);
    expect(said('server')).toEqual(["('192.168.7.1', 8080) ('192.168.7.2', 1) ('192.168.7.2', 2) True True"]);
  });

  it('runs asyncio, socketserver and XML-RPC', async () => {
    const server = `
      import asyncio, threading, xmlrpc.server
      rpc = xmlrpc.server.SimpleXMLRPCServer(("localhost", 8000), logRequests=False)
      rpc.register_function(abs)
      threading.Thread(target=rpc.handle_request).start()
      async def main():
          done = asyncio.Event()
          async def echo(reader, writer):
              writer.writelines([await reader.readline(), b"!"])
              writer.close()
              await writer.wait_closed()
              done.set()
          await asyncio.start_server(echo, port=8001)
          await done.wait()
      asyncio.run(main())`;
    const client = `
      import asyncio, socket, time, xmlrpc.client
      print(xmlrpc.client.ServerProxy("http://localhost:8000").abs(-3))
      async def main():
          while True:
              began = time.time()
              try:
                  reader, writer = await asyncio.open_connection(socket.gethostname(), 8001)
                  break
              except ConnectionRefusedError:
                  pass
          print(time.time() - began >= 0.04)
          writer.write(b"a\\n")
          print(await reader.read(), time.time() - began >= 0.08)
      asyncio.run(main())`;
    const args = ['server.py', 'client.py', '--delay', '20ms'];
    const { said } = await runSockets({ 'server.py': server, 'client.py': client }, args);
    expect([said('server'), said('client')]).toEqual([[], ['3', 'True', "b'a\\n!' True"]]);
  });

  it('refuses what would leave the computer or set its clock, and reads input', async () => {
    const program = `
      import _socket, ctypes, os, socket, subprocess, time
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.connect(("203.0.113.1", 80))
      print(input("Name? "), box.getsockname()[0])
      for attempt in ('box.send(b"")', 'socket.gethostbyname("time.example")', 'import zmq',
                      '_socket.socket().connect(("203.0.113.1", 80))', 'subprocess.run(["date", "-s", "10:00"])',
                      'time.clock_settime(0, 0)', 'ctypes.CDLL(None).settimeofday'):
          try:
              exec(attempt)
          except (OSError, ImportError) as error:
              print("Lockstep" in str(error))
      setters = ["./date +%s -s @1", "./date --set=10:00", "true; ./date 010112002027", "./date -u -s '10:00'"]
      print([os.system(command) for command in setters + ["./date -Iseconds", "./date +%s", "true --time 5"]])
      import no_such_module`;
    const files = { 'one.py': program, date: '#!/bin/sh\necho "date $*"' };
    const options = { input: 'KMC\n', env: { PATH: `.:${process.env.PATH}` } };
    const { code, said, causes } = await runSockets(files, ['one.py'], options);
    expect(said('one').filter((text) => text.startsWith('date'))).toEqual(['date -Iseconds', 'date +%s']);
    expect(
      said('one')
        .filter((text) => !text.startsWith('date'))
        .slice(0, 10),
    ).toEqual(['Name?', 'KMC 127.0.0.1', ...Array(7).fill('True'), '[1, 1, 1, 1, 0, 0, 0]']);
    expect([code, ...new Set(causes)]).toEqual([
      1,
      'one-process',
      'public-host',
      'bypasses-sockets',
      'sets-clock',
      'missing-module',
    ]);
  });

  it('ends with its summary on Ctrl-C, and leaves no process behind', async () => {
    const program = `
      import os, subprocess, time
      try:
          print("pids", os.getpid(), subprocess.Popen(["sleep", "600"], start_new_session=True).pid)
          time.sleep(600)
      finally:
          print("cleaned up")`;
    const { child, out, ended } = startSockets(writePrograms({ 'one.py': program }), ['one.py']);
    await expect.poll(out).toMatch(/pids \d+ \d+/);
    child.kill('SIGINT');
    expect(await ended).toEqual({ code: 130, out: expect.stringMatching(/cleaned up.*was interrupted.*no time/s) });
    expect(out()).not.toContain('KeyboardInterrupt');
    await expect.poll(() => /pids (\d+) (\d+)/.exec(out()).slice(1).filter(isRunning)).toEqual([]);
  });

  it('says that the children of a process share its clock', async () => {
    const child = 'import socket; socket.socket(type=socket.SOCK_DGRAM).sendto(b"?", ("localhost", 8080))';
    const server = `
      import socket
      box = socket.socket(type=socket.SOCK_DGRAM)
      box.bind(("", 8080))
      box.recv(1), box.recv(1)`;
    const both = 'import subprocess, sys\nfor _ in "ab": subprocess.run([sys.executable, "child.py"])';
    const files = { 'server.py': server, 'both.py': both, 'child.py': child };
    expect((await runSockets(files, ['server.py', 'both.py'])).causes).toEqual(['shared-clock']);
  });

  it('says when the last time is an uncorrected clock', async () => {
    const files = {
      'a.py': 'import time; print(time.time())',
      'b.py': 'import time; print(time.time() - 3600, int(time.time()))',
    };
    const { ended } = startSockets(writePrograms(files), ['a.py', 'b.py', '--offsets', '0s,1h']);
    const { out } = await ended;
    expect(out.match(/The last time of \w+ is its uncorrected clock/g)).toEqual([
      'The last time of b is its uncorrected clock',
    ]);
  });

  it('holds a piped line for a server until its clients have started, unless it asks for its port', async () => {
    const server = `
      import socket
      listener = socket.create_server(("", int(input())))
      input()
      listener.accept()`;
    const client = 'import socket; print("started"); socket.create_connection(("localhost", 8080))';
    const files = { 'server.py': server, 'client.py': client };
    const { report } = await runSockets(files, ['server.py', 'client.py'], { input: '8080\ngo\n' });
    expect(report.lines.map(({ text }) => text).filter(Boolean)).toEqual(['8080', 'started', 'go']);
  });

  it('says how to start a file of a package, and that works', async () => {
    const folder = writePrograms({});
    mkdirSync(join(folder, 'lab'));
    writeFileSync(join(folder, 'lab/server.py'), 'import lab');
    const { out } = await startSockets(folder, ['lab/server.py']).ended;
    const [, advised] = /as in "(PYTHONPATH.*)"/.exec(out);
    expect((await startSockets(folder, [advised]).ended).code).toBe(0);
  });

  it('reads piped lines, of which the last has no line end', async () => {
    const { said } = await runSockets({ 'ask.py': 'print(input("a? "), input("b? "))' }, ['ask.py'], { input: 'x\ny' });
    expect(said('ask')).toEqual(['a?', 'b?', 'x y']);
  });
});
