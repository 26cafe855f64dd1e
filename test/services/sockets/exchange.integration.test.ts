/**
 * One exchange over TCP and UDP, which CI also runs on Windows and macOS. They have no network namespaces, so these
 * programs name only loopback, and do not set the clock.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { run } from '../../helpers/interface/cli.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';
import { hasPython } from '../../programs/released.ts';

const server = `
import socket, time
box = socket.socket(type=socket.SOCK_DGRAM)
box.bind(("127.0.0.1", 0))
listener = socket.create_server(("127.0.0.1", 47321))
client, _ = listener.accept()
client.sendall(b"%f %d" % (time.time(), box.getsockname()[1]))
client.close()
print(round((float(box.recv(99)) - time.time()) / 3600))
`;

const client = `
import socket, time
began = time.monotonic()
line = socket.create_connection(("127.0.0.1", 47321))
seconds, port = line.makefile().read().split()
print(round((float(seconds) - time.time()) / 3600), time.monotonic() - began >= 0.1)
socket.socket(type=socket.SOCK_DGRAM).sendto(b"%f" % time.time(), ("127.0.0.1", int(port)))
`;

it.runIf(hasPython || process.env.CI)('a client and a server read the other clock over a slow link', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'server.py'), server);
  writeFileSync(join(folder, 'client.py'), client);
  const line = 'sockets server.py client.py --offsets 0s,2h --delay 50ms --for 60s --json';
  const { code, out, err } = await run(line, {}, folder);
  expect(code, out + err).toBe(0);
  const printed = JSON.parse(out).lines.flatMap(({ kind, process, text }) =>
    kind === 'output' ? [[process, text]] : [],
  );
  expect(printed.toSorted()).toEqual([
    ['client', '-2 True'],
    ['server', '2'],
  ]);
});
