/**
 * The worker thread that owns the child processes and their pipes. `launcher.ts` sends it requests, and sleeps until it
 * replies.
 */
import { once } from 'node:events';
import { flushCompileCache } from 'node:module';
import { type MessagePort, parentPort } from 'node:worker_threads';
import { Child, type Outcome } from './child.ts';
import type { SpawnPlan } from './command.ts';
import { startGuard } from './process-group.ts';

/** The first message. */
export interface ThreadData {
  readonly plan: SpawnPlan;
  readonly forkPlan: SpawnPlan | undefined;
  readonly port: MessagePort;
  /** Counts the replies, so that the caller can wait for a change. */
  readonly replies: Int32Array;
}

/** `ask` and `close` get exactly one reply each. */
export type Request =
  /** `server` is the number of a fork server. Without it, the program gets an ordinary start. */
  | { readonly type: 'start' | 'end'; readonly id: number; readonly server: number | undefined }
  | { readonly type: 'ask'; readonly id: number; readonly line: string }
  | { readonly type: 'timeout'; readonly id: number; readonly timeoutMs: number }
  | { readonly type: 'close' };

const [{ plan, forkPlan, port, replies }] = (await once(parentPort as MessagePort, 'message')) as [ThreadData];
const guard = startGuard();
const running = new Set<Child>();
const byId = new Map<number, Child>();
const idleServers = new Map<number, Child>();

function reply(outcome: Outcome | 'closed'): void {
  port.postMessage(outcome);
  Atomics.add(replies, 0, 1);
  Atomics.notify(replies, 0);
}

function startChild(spawnPlan: SpawnPlan): Child {
  const child = new Child(spawnPlan, guard);
  running.add(child);
  void child.exited.then(() => running.delete(child));
  return child;
}

function start(server: number | undefined): Child {
  if (server === undefined || forkPlan === undefined) return startChild(plan);
  const idle = idleServers.get(server);
  idleServers.delete(server);
  return idle ?? startChild(forkPlan);
}

function end(child: Child, server: number | undefined): void {
  if (server !== undefined && !idleServers.has(server) && child.restart()) idleServers.set(server, child);
  else child.end();
}

async function close(): Promise<void> {
  for (const child of running) child.end();
  await Promise.all([...running].map((child) => child.exited));
  await guard.close();
  // The caller terminates this thread after the reply, so Node's compile cache must be saved first.
  flushCompileCache();
  reply('closed');
}

port.on('message', (request: Request) => {
  if (request.type === 'close') return void close();
  const child = byId.get(request.id);
  switch (request.type) {
    case 'start':
      return void byId.set(request.id, start(request.server));
    case 'ask':
      return child === undefined
        ? reply({ reason: 'the program has been ended', output: '' })
        : void child.ask(request.line).then(reply);
    case 'timeout':
      return child?.timeOut(request.timeoutMs);
    case 'end':
      byId.delete(request.id);
      return child && end(child, request.server);
  }
});
