/** With `--trust`, programs run with the lecturer's Python, which may be older than the web UI's. */
import { spawnSync } from 'node:child_process';
import { type ProgramCommand, planSpawn } from '../../common/program/command.ts';
import { listWords } from '../../common/program/start-failure.ts';
import { pagePython } from '../../starter/languages.ts';

export function describeOlderPython(command: ProgramCommand = ['python3']): string | undefined {
  const [python = '', ...rest] = listWords(command);
  if (!/\bpy(?:thon[\d.]*)?(?:\.exe)?$/.test(python)) return undefined;
  const query = [python, ...rest.filter((word) => /^-3/.test(word)), '--version'];
  const { file, args, ...options } = planSpawn(query, { cwd: process.cwd() });
  const { stdout } = spawnSync(file, args, { ...options, encoding: 'utf8', timeout: 10_000, windowsHide: true });
  const version = /^Python (\d+\.\d+)/m.exec(stdout ?? '')?.[1];
  if (version === undefined || version.localeCompare(pagePython, 'en', { numeric: true }) >= 0) return undefined;
  return `Warning: a program ended with an error under Python ${version}. If your students used the web UI's Python ${pagePython}, grade again without --trust.`;
}
