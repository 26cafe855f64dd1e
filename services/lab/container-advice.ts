/** The container of the Compose service `lockstep` has no Python and none of the user's files, and cannot write. */

const editor = 'Open Code in the web UI, where you can write and check a program, and get its report.';
const otherWays: ReadonlyMap<string, string> = new Map([
  ['new', editor],
  ['check', editor],
  ['exercise', 'Open Exercises in the web UI, or Code for your own program, and press Report.'],
  ['export', 'Open History in the web UI, and press Save.'],
]);

/** Adds a way that works to an error that the container has caused. Only that service sets LOCKSTEP_CONSOLE. */
export function addContainerAdvice(message: string, command: string, env: NodeJS.ProcessEnv): string {
  if (!env.LOCKSTEP_CONSOLE || !/read-only file system|there is no (?:command py|file )/.test(message)) return message;
  const way = otherWays.get(command.toLowerCase()) ?? 'Run this command outside Docker, with Node 20 or newer.';
  return `${message}\nThis container has no Python, and cannot read or write your files.\n${way}`;
}
