/**
 * Detects options that npm consumed. In `npm run lab run berkeley-four --on processes`, npm treats options before `--`
 * as its own: it removes them from the command and stores them in the environment. The remaining command is not what
 * the user typed, so it is rejected.
 */
import { allOptions } from './help/help.ts';

/** The npm scripts that pass their arguments to the CLI. */
const scripts: readonly string[] = ['lab', 'start'];

/**
 * Whether one of these npm scripts started the process. If so, npm may have consumed an option of any Lockstep command.
 */
const isRunByNpm = ({ npm_lifecycle_event: script }: NodeJS.ProcessEnv): boolean =>
  script !== undefined && scripts.includes(script);

/** Returns an error message about the options that npm consumed, or `undefined` if there are none. */
export function detectConsumedOptions(argv: readonly string[], env: NodeJS.ProcessEnv): string | undefined {
  const { npm_lifecycle_event: script } = env;
  if (!isRunByNpm(env)) return undefined;
  const options = allOptions.filter((option) => !argv.includes(option) && isConsumed(env, option));
  // In `step kmc -2s`, npm also takes the negative value as an option.
  const values = Object.keys(env).flatMap((name) => /^npm_config(_\d\w*)$/.exec(name)?.[1]?.replace('_', '-') ?? []);
  const consumed = [...options, ...values];
  if (consumed.length === 0) return undefined;
  const commandName = script === 'start' ? 'up' : (argv[0] ?? 'COMMAND');
  return `npm took ${consumed.join(' and ')} as its own option, so Lockstep did not receive it. Type: npx lockstep ${commandName} ... ${consumed[0]}, or put -- before the options: npm ${script === 'lab' ? 'run lab' : script} ... -- ${consumed[0]}`;
}

/** npm stores `--no-wait` as an empty `npm_config_wait`. */
function isConsumed(env: NodeJS.ProcessEnv, option: string): boolean {
  const [, no, name = ''] = /^--(no-)?(.+)$/.exec(option) ?? [];
  const stored = env[`npm_config_${name.replaceAll('-', '_')}`];
  return no === undefined ? Boolean(stored) : stored === '';
}
