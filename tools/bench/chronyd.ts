/**
 * Runs chronyd for the clock benchmark: one server, and clients that reach it through a relay that delays the packets.
 * Each process serves its own estimate of the time and does not set the host's clock (`-x`).
 *
 * The benchmark reads each client and the server over NTP, without the relay. A client's error is its offset minus the
 * server's offset. The host's clock and the error of the reading itself cancel out in this subtraction.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../services/common/cli/failure.ts';
import { removePath } from '../../services/common/held-files.ts';
import { type Child, explainExit, startChild } from '../../services/lab/runner/child.ts';
import { findFreePort, loopback } from '../../services/launcher/ports.ts';
import { privateFolder } from '../../services/launcher/run-file.ts';
import { NtpClient } from './ntp-client.ts';
import { type LinkDelays, type Relay, startRelay } from './relay.ts';

/** chronyd is often installed outside an ordinary user's PATH. */
const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/usr/local/sbin:/opt/homebrew/sbin` };

/** Returns `undefined` if chronyd is not installed. */
export function chronyVersion(): string | undefined {
  const { status, stdout } = spawnSync('chronyd', ['--version'], { encoding: 'utf8', env });
  return status === 0 ? /version (\S+)/.exec(stdout)?.[1] : undefined;
}

/** A client's error relative to the server, and the error bound that it reports, in microseconds. */
export interface ClientError {
  readonly errorUs: number;
  readonly boundUs: number;
}

export interface Chrony {
  /**
   * Returns the current error of each client, except those that give no synchronised answer. Throws if a daemon has
   * ended.
   */
  errors(): Promise<readonly ClientError[]>;
  stop(): void;
}

const clientCount = 3;

/** If `delays` is `undefined`, the clients connect directly to the server. */
export async function startChrony(delays: LinkDelays | undefined, seed: number): Promise<Chrony> {
  const folder = mkdtempSync(join(privateFolder(), `cluster-${process.pid}-chrony-`));
  const daemons: Child[] = [];
  /** Why the first daemon that has ended did so. */
  let failure: string | undefined;
  const cleanUp = (): void => {
    for (const daemon of daemons) daemon.stop();
    removePath(folder);
  };
  process.once('exit', cleanUp);

  function startDaemon(name: string, port: number, lines: readonly string[]): void {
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
    const daemon = startChild('chronyd', ['-x', '-d', ...asRoot, '-f', file], { env, stopSignal: 'SIGKILL' });
    void daemon.result.then((result) => (failure ??= explainExit(result)));
    daemons.push(daemon);
  }

  const server = await findFreePort();
  startDaemon('server', server, ['local stratum 1']);
  const delayRelay: Relay | undefined = delays === undefined ? undefined : await startRelay(server, delays, seed);
  const ports: number[] = [];
  for (let i = 0; i < clientCount; i++) {
    const port = await findFreePort();
    ports.push(port);
    startDaemon(`client${i}`, port, [
      `server ${loopback} port ${delayRelay?.port ?? server} minpoll 0 maxpoll 0 iburst`,
      'makestep 1 3',
    ]);
  }
  const reader = new NtpClient();

  return {
    async errors() {
      if (failure !== undefined)
        throw new Failure(
          `chronyd does not run: ${failure}\nAppArmor may forbid it to read ${folder}. To measure without it, add --with none`,
        );
      const reference = await reader.read(server);
      const errors: ClientError[] = [];
      for (const port of ports) {
        const reading = reference && (await reader.read(port));
        if (reference !== undefined && reading !== undefined)
          errors.push({ errorUs: reading.offsetUs - reference.offsetUs, boundUs: reading.boundUs });
      }
      return errors;
    },
    stop() {
      reader.close();
      delayRelay?.close();
      process.off('exit', cleanUp);
      cleanUp();
    },
  };
}
