/** The TCP ports and the UDP (NTP) ports of a local cluster are tested before any process starts. */
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { choosePorts, findPortProblems, type Ports, readPortVariable } from '../../../services/launcher/ports.ts';

const nodes = [
  { id: 1, name: 'kmc' },
  { id: 2, name: 'mit' },
];

async function occupy(port: number): Promise<void> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
}

describe('an unavailable port is reported with the reason and a value that works', () => {
  /** Checks the error, and that the suggested value works. */
  async function expectAdviceWorks(ports: Ports, expected: RegExp): Promise<void> {
    const [problem = ''] = await findPortProblems(nodes, ports);
    expect(problem).toMatch(expected);
    const [, option, value] = /up (\S+) (\d+)$/.exec(problem) ?? [];
    expect(Number(value)).toBeGreaterThan(0);
    const advised =
      option === '--console-port' ? { ...ports, console: Number(value) } : { ...ports, base: Number(value) };
    expect(await findPortProblems(nodes, advised)).toEqual([]);
  }

  it('if another program uses it for TCP', async () => {
    const { base } = await choosePorts(nodes, { base: 0, console: 0 });
    await occupy(base + 2);
    // The nearest alternative is in use too.
    await occupy(base + 201);
    await expectAdviceWorks(
      { base, console: 0 },
      new RegExp(`^port ${base + 2} \\(mit\\) is in use: run npx lockstep up --port-base `),
    );
  });

  it('if another program uses it for UDP', async () => {
    const { base } = await choosePorts(nodes, { base: 0, console: 0 });
    const socket = createSocket('udp4');
    await new Promise<void>((resolve) => socket.bind(base + 2, '127.0.0.1', resolve));
    onTestFinished(() => void socket.close());
    await expectAdviceWorks({ base, console: 0 }, /\(mit\) is in use/);
  });

  it('if a node needs it', async () => {
    const { base } = await choosePorts(nodes, { base: 0, console: 0 });
    await expectAdviceWorks(
      { base, console: base + 1 },
      /\(the console\) is needed for kmc \(LOCKSTEP_PORT_BASE plus 1\): run npx lockstep up --console-port /,
    );
  });

  it('if it is above 65535', async () => {
    expect(await findPortProblems(nodes, { base: 65_500, console: 0 })).toEqual([
      "LOCKSTEP_PORT_BASE=65500 is too high, since the console's metrics would listen on 65600: set it to at most 65435",
    ]);
  });
});

describe('a port variable', () => {
  it.each([
    [undefined, undefined],
    ['', undefined],
    ['0', 0],
    ['8090\r', 8_090],
  ])('accepts %j', (CONSOLE_PORT, port) => expect(readPortVariable({ CONSOLE_PORT }, 'CONSOLE_PORT')).toBe(port));
  it.each(['abc', '-1', '65536', '80.5'])('rejects %s', (CONSOLE_PORT) =>
    expect(() => readPortVariable({ CONSOLE_PORT }, 'CONSOLE_PORT')).toThrow(
      `CONSOLE_PORT=${CONSOLE_PORT} is invalid: expected a port from 0 to 65535`,
    ),
  );
});
