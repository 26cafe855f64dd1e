/** The server on loopback that answers `ask` of python/lockstep_link.py. Each request and each answer is a line of JSON. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { z } from 'zod';

const pid = z.int();
const socket = { protocol: z.enum(['tcp', 'udp']), real: z.int() };
const request = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal(['start', 'await-end']) }),
  z.object({ kind: z.literal('look-up'), host: z.string() }),
  z.object({ kind: z.literal('bind'), ...socket, pid, host: z.string(), port: z.int(), isShared: z.boolean() }),
  z.object({ kind: z.literal('route'), ...socket, pid, host: z.string(), port: z.int() }),
  z.object({ kind: z.literal('listen'), ...socket, backlog: z.int(), backlogNumber: z.int(), isShared: z.boolean() }),
  z.object({ kind: z.literal(['name', 'find', 'close']), ...socket }),
  z.object({ kind: z.literal('late'), lateUs: z.int() }),
  z.object({
    kind: z.literal(['note', 'crash']),
    cause: z.enum([
      'sets-clock',
      'bypasses-sockets',
      'not-delayed',
      'lost-listener',
      'short-timeout',
      'missing-module',
      'own-package',
      'python-2',
      'other-folder',
      'refused',
      'crash',
    ]),
    subject: z.string(),
  }),
]);
export type Request = z.infer<typeof request>;
const signedRequest = request.and(z.object({ key: z.string() }));

/** Returns `undefined` unless the line is JSON of this form. */
export function parseLine<T>(schema: z.ZodType<T>, line: string): T | undefined {
  try {
    return schema.parse(JSON.parse(line));
  } catch {
    return undefined;
  }
}

export interface RequestServer {
  readonly port: number;
  /** Answers `await-end` of the process and its children, and resolves when they are ready. See python/lockstep_stop.py. */
  announceEnd(process: number, end: 'kill' | 'interrupt'): Promise<unknown>;
  /** The process and its children then end themselves. */
  disconnect(process: number): void;
  close(): void;
}

/** Each process has a secret in `keys`, so that no other user of the computer can join the run. */
export async function serveRequests(
  keys: readonly string[],
  answer: (process: number, request: Request) => unknown,
): Promise<RequestServer> {
  const connections = new Set<Socket>();
  const awaitingEnd = new WeakMap<Socket, number>();
  const listAwaiting = (process: number): readonly Socket[] =>
    [...connections].filter((connection) => awaitingEnd.get(connection) === process);
  const server = createServer({ noDelay: true }, (connection) => {
    connections.add(connection.once('close', () => connections.delete(connection)));
    createInterface(connection)
      .on('error', () => connection.destroy())
      .on('line', (line) => {
        const parsed = parseLine(signedRequest, line);
        if (parsed === undefined || !keys.includes(parsed.key)) connection.destroy();
        else if (parsed.kind === 'await-end') awaitingEnd.set(connection, keys.indexOf(parsed.key));
        else connection.write(`${JSON.stringify(answer(keys.indexOf(parsed.key), parsed) ?? null)}\n`);
      });
    connection.on('error', () => undefined);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    announceEnd(process, end) {
      const announce = (connection: Socket): Promise<unknown> =>
        new Promise((resolve) => connection.once('data', resolve).once('close', resolve).write(`"${end}"\n`));
      return Promise.all(listAwaiting(process).map(announce));
    },
    disconnect(process) {
      for (const connection of listAwaiting(process)) connection.destroy();
    },
    close() {
      server.close();
      for (const connection of connections) connection.destroy();
    },
  };
}
