/** Starts a real cluster for a browser test: the cluster of `npm start`, on free ports. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { CommandRequest, CommandResponse } from '../../../services/web/data/connection/api.ts';
import type { ConsoleEvent, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { useTemporaryRuns } from '../../../tools/temporary-runs.ts';

export interface Lab {
  /** The URL of the web UI, with the operator token. */
  readonly url: string;
  readonly token: string;
  state(): Promise<StateView>;
  /** The events that `GET /api/history` returns. */
  history(asked: { readonly since: number; readonly limit: number }): Promise<readonly ConsoleEvent[]>;
  send(command: CommandRequest): Promise<CommandResponse>;
  /** Throws if the command fails. */
  command(verb: string, ...args: readonly string[]): Promise<void>;
  stop(): Promise<void>;
}

interface Started {
  readonly ok: true;
  readonly url: string;
  readonly consoleUrl: string;
  readonly token: string;
}

/** `options` are passed to `lockstep up`. */
export async function startLab(...options: readonly string[]): Promise<Lab> {
  useTemporaryRuns();
  const defaults = ['--json', '--port-base', '0', '--console-port', '0', '--seed', '7'];
  const child = spawn(process.execPath, ['services/lab/lockstep.cjs', 'up', ...defaults, ...options], {
    stdio: ['ignore', 'pipe', 'pipe'],
    // Vitest sets MODE to its own value.
    env: { ...process.env, MODE: 'classic' },
  });
  const errors: string[] = [];
  child.stderr.setEncoding('utf8').on('data', (text: string) => errors.push(text));
  const exited = once(child, 'exit');
  const first = once(createInterface(child.stdout), 'line');
  const outcome = await Promise.race([first, exited.then(() => undefined)]);
  if (outcome === undefined) throw new Error(`the cluster did not start: ${errors.join('')}`);
  const started = JSON.parse(String(outcome[0])) as Started | { readonly ok: false; readonly error: string };
  if (!started.ok) throw new Error(`the cluster did not start: ${started.error}`);
  const { url, consoleUrl, token } = started;
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  let commands = 0;
  async function send({ verb, args, when }: CommandRequest): Promise<CommandResponse> {
    commands += 1;
    const body = JSON.stringify({ id: `browser-${commands}`, verb, args, when });
    const response = await fetch(`${consoleUrl}/api/commands`, { method: 'POST', headers, body });
    return (await response.json()) as CommandResponse;
  }

  return {
    url,
    token,
    state: async () => (await (await fetch(`${consoleUrl}/api/state`, { headers })).json()) as StateView,
    async history({ since, limit }) {
      const response = await fetch(`${consoleUrl}/api/history?since=${since}&limit=${limit}`, { headers });
      return ((await response.json()) as { readonly events: readonly ConsoleEvent[] }).events;
    },
    send,
    async command(verb, ...args) {
      const { ok, error } = await send({ verb, args });
      if (!ok) throw new Error(`${verb} ${args.join(' ')}: ${error}`);
    },
    async stop() {
      child.kill('SIGTERM');
      await exited;
    },
  };
}
