/** What Lockstep says about a process while it runs: the cause, and a remedy. */
import { describeDuration } from '../../shared/core/text/duration.ts';
import { printable } from '../../shared/core/text/printable.ts';
import { formatCommand } from '../common/program/command.ts';
import { maxLines } from './output.ts';
import type { Python } from './programs.ts';

interface Context {
  readonly python: Python;
  readonly delayUs: number;
  /** The program of the process that the note is about. */
  readonly file: string;
}

const oneForEach = 'Advice: start one process for each node, as in "client.py KMC" "client.py MIT".';

function describeMissing(module: string, { python }: Context): string {
  const install = formatCommand([python.path, '-m', 'pip', 'install']);
  // Most programs of this kind import it, and its package has another name.
  if (module === 'dateutil') return `The module dateutil is missing. Install it: ${install} python-dateutil`;
  return `The module ${module} is missing. Put its file beside the program, or install its package: ${install} PACKAGE`;
}

const texts = {
  'missing-module': describeMissing,
  'own-package': (folder, { file }) =>
    `Python has not searched your working folder for ${folder}. Put PYTHONPATH=. before the file, as in "PYTHONPATH=. ${printable(file)}".`,
  crash: (error) => `It has crashed with ${error}. Its traceback names the line to look at.`,
  'python-2': (error) =>
    `It has crashed with ${error}. Python 2 accepts such code, but Lockstep runs only Python 3. Rewrite the line that is shown above.`,
  'other-folder': (file) =>
    `${file} is beside the program, but Lockstep runs every process in your working folder. Begin the program with: import os, sys; os.chdir(sys.path[0])`,
  refused: () =>
    'It has crashed, because nothing listened at the address. Name the server first, and use the same port in both.',
  failed: (exit) => `It has ended with ${exit}. Look for the cause in its last lines.`,
  'public-host': (host) =>
    `${host} is on the Internet, so nothing was sent. Add a server of your own to the command, and use localhost.`,
  'unclear-address': (address) =>
    `Lockstep cannot tell which process ${address} means, so nothing was sent. Bind each process to its own address or port.`,
  'bypasses-sockets': (library) =>
    `Lockstep has refused ${library}, whose messages it cannot delay or keep on this computer. Use TCP or UDP with socket, asyncio or xmlrpc.`,
  'not-delayed': (library) => `What ${library} sends has no delay. Use a plain socket to see the delay's effect.`,
  'lost-listener': () =>
    'Lockstep cannot pass a listening socket to a child process in this way, although Python can. Use multiprocessing, or close_fds=False instead of pass_fds.',
  'sets-clock': (way) =>
    `Lockstep has refused what could set this computer's clock: ${way}. Keep the correction in a variable, and print the corrected time.`,
  'short-timeout': (timeout, { delayUs }) =>
    `A round trip takes ${describeDuration(2 * delayUs)}, but the timeout is ${timeout} s. Raise the timeout, or lower --delay.`,
  'no-receiver': (port) =>
    `Nothing listened on UDP port ${port} when it sent there, and it has received nothing. Name the server first, and use the same port in both.`,
  killed: (when) => `Lockstep has killed it ${when}.`,
  restarted: (when) => `Lockstep has started it again ${when}, with the same clock.`,
  interrupted: () => 'The run is over, and Lockstep has interrupted it, as Ctrl-C does.',
  'one-process': () => `This is the only process, so all its nodes share one clock. ${oneForEach}`,
  'shared-clock': (connections) => `It had ${connections}. If these are nodes, they shared one clock. ${oneForEach}`,
  'much-output': () => `It has printed ${maxLines} lines, and the rest is not shown. Print less, or sleep in the loop.`,
} satisfies Record<string, (subject: string, context: Context) => string>;

export type Cause = keyof typeof texts;

export const describeCause = (cause: Cause, subject: string, context: Context): string =>
  texts[cause](subject, context);
