/**
 * chrony's daemon under the same measurement: a server, and clients that read it through a relay, each a process that leaves the clock of the
 * host alone (`-x`) and serves the time that it has found out.
 *
 * What a client has found out is its NTP offset minus the server's, both read directly: the clock of the host, and whatever the reader adds, are
 * in both.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { privateFolder } from '../client/run-file.ts';
import { anyFree, loopback } from '../launcher/ports.ts';
import { NtpClient } from './ntp-client.ts';
import { type Relay, relay, type Way } from './relay.ts';

/** Where the daemon lies, an ordinary user does not always look. */
const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/usr/local/sbin:/opt/homebrew/sbin` };

/** `undefined` where it is not installed. */
export function chronyVersion(): string | undefined {
  const { status, stdout } = spawnSync('chronyd', ['--version'], { encoding: 'utf8', env });
  return status === 0 ? /version (\S+)/.exec(stdout)?.[1] : undefined;
}

/** How far a client is from the server, and how far it says that it may be, in microseconds. */
export interface Found {
  readonly errorUs: number;
  readonly boundUs: number;
}

export interface Chrony {
  /** Of each client as it is now; those that cannot tell are left out. */
  errors(): Promise<readonly Found[]>;
  stop(): void;
}

const clients = 3;

/** `way` is none where clients ask the server directly. */
export async function chrony(way: Way | undefined, seed: number): Promise<Chrony> {
  const folder = mkdtempSync(join(privateFolder(), `cluster-${process.pid}-chrony-`));
  const daemons: ChildProcess[] = [];
  const leaveNothing = (): void => {
    for (const daemon of daemons) daemon.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once('exit', leaveNothing);

  function begin(name: string, port: number, lines: readonly string[]): void {
    const file = join(folder, `${name}.conf`);
    const common = [
      `port ${port}`,
      `allow ${loopback}`,
      `bindaddress ${loopback}`,
      'cmdport 0',
      'bindcmdaddress /',
      `pidfile ${join(folder, name)}.pid`,
    ];
    writeFileSync(file, `${[...common, ...lines].join('\n')}\n`, { mode: 0o600 });
    const asRoot = process.getuid?.() === 0 ? ['-u', 'root'] : ['-U'];
    const daemon = spawn('chronyd', ['-x', '-d', ...asRoot, '-f', file], { env, stdio: 'ignore', detached: true });
    daemon.once('error', () => undefined);
    daemons.push(daemon);
  }

  const server = await anyFree();
  begin('server', server, ['local stratum 1']);
  const between: Relay | undefined = way === undefined ? undefined : await relay(server, way, seed);
  const ports: number[] = [];
  for (let i = 0; i < clients; i++) {
    const port = await anyFree();
    ports.push(port);
    begin(`client${i}`, port, [`server ${loopback} port ${between?.port ?? server} minpoll 0 maxpoll 0 iburst`, 'makestep 1 3']);
  }
  const reader = new NtpClient();

  return {
    async errors() {
      const truth = await reader.read(server);
      const found: Found[] = [];
      for (const port of ports) {
        const one = truth && (await reader.read(port));
        if (truth !== undefined && one !== undefined) found.push({ errorUs: one.offsetUs - truth.offsetUs, boundUs: one.boundUs });
      }
      return found;
    },
    stop() {
      reader.close();
      between?.close();
      process.off('exit', leaveNothing);
      leaveNothing();
    },
  };
}
