/** Asks the launcher of a cluster of processes to do something to one of them. */
import type { OutsideVerb, Result } from '../../console/outside.ts';
import { Failure } from '../failure.ts';
import type { LauncherRequest } from '../launcher/line.ts';
import { ask, parsed } from './request.ts';
import type { RunFile } from './run-file.ts';

/** A restart is answered when the node listens again. */
const withinMs = 30_000;

export async function actByLauncher({ line, token }: RunFile, verb: OutsideVerb, node: string): Promise<Result> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const answer = await ask(line, { method: 'POST', headers, body: JSON.stringify({ verb, node } satisfies LauncherRequest), withinMs }).catch(() => {
    throw new Failure(`the launcher of the cluster does not answer at ${line}`);
  });
  return (parsed(answer.body) ?? { ok: false, error: `the launcher answered with status ${answer.status}` }) as Result;
}
