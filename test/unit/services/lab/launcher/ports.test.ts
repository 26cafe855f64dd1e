/** The ports of a cluster on loopback are tried before anything is started: those of TCP, and those that NTP clients ask. */
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { choosePorts, findPortProblems, type Ports, readPortVariable } from '../../../../../services/lab/launcher/ports.ts';

const nodes = [
  { id: 1, name: 'kmc' },
  { id: 2, name: 'mit' },
];

async function taken(port: number): Promise<void> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
}

describe('a port that cannot be had is named, with the reason and a value that works', () => {
  /** What is advised must do. */
  async function follow(ports: Ports, says: RegExp): Promise<void> {
    const [trouble = ''] = await findPortProblems(nodes, ports);
    expect(trouble).toMatch(says);
    const [, variable, value] = /set (\w+)=(\d+)$/.exec(trouble) ?? [];
    const advised = variable === 'CONSOLE_PORT' ? { ...ports, console: Number(value) } : { ...ports, base: Number(value) };
    expect(await findPortProblems(nodes, advised)).toEqual([]);
  }

  it('since another program listens there, by TCP', async () => {
    const { base } = await choosePorts(nodes, { base: 0, console: 0 });
    await taken(base + 2);
    // What is nearest is taken as well.
    await taken(base + 201);
    await follow({ base, console: 0 }, new RegExp(`^port ${base + 2} \\(mit\\) is in use: set LOCKSTEP_PORT_BASE=`));
  });

  it('or by UDP', async () => {
    const { base } = await choosePorts(nodes, { base: 0, console: 0 });
    const socket = createSocket('udp4');
    await new Promise<void>((resolve) => socket.bind(base + 2, '127.0.0.1', resolve));
    onTestFinished(() => void socket.close());
    await follow({ base, console: 0 }, /\(mit\) is in use/);
  });

  it("since it is a node's own", async () => {
    const { base } = await choosePorts(nodes, { base: 0, console: 0 });
    await follow({ base, console: base + 1 }, /\(the control room\) is kmc's, LOCKSTEP_PORT_BASE plus 1: set CONSOLE_PORT=/);
  });

  it('since there are no ports so high', async () => {
    expect(await findPortProblems(nodes, { base: 65_500, console: 0 })).toEqual([
      "LOCKSTEP_PORT_BASE=65500 is too high, since the console's metrics would listen on 65600: set it to at most 65435",
    ]);
  });
});

describe('a variable that names a port', () => {
  it.each([
    [undefined, undefined],
    ['', undefined],
    ['0', 0],
    ['8090\r', 8_090],
  ])('is read: %j', (CONSOLE_PORT, port) => expect(readPortVariable({ CONSOLE_PORT }, 'CONSOLE_PORT')).toBe(port));
  it.each(['abc', '-1', '65536', '80.5'])('is refused: %s', (CONSOLE_PORT) =>
    expect(() => readPortVariable({ CONSOLE_PORT }, 'CONSOLE_PORT')).toThrow(
      `CONSOLE_PORT=${CONSOLE_PORT} is refused: allowed is a port, 0 to 65535`,
    ),
  );
});
