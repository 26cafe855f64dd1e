/**
 * Shows where a Python program is stuck, on a system that cannot interrupt it. If LOCKSTEP_DUMP_STACK is set, the Python
 * library lets `faulthandler` write the stack to standard error whenever a step takes half a second. The stack is shown
 * only after a timeout, so that the trace of a run does not depend on the speed of the machine.
 */

const dump = /Timeout \(\d+:\d\d:[\d.]+\)!\r?\nThread 0x.*\r?\n((?: {2}.*\r?\n)*)/g;

export const removeStackDumps = (errors: string): string => errors.replaceAll(dump, '');

/** Returns the last stack in `errors` in the form of a Python traceback, without the library's own calls. */
export function formatStackDump(errors: string): readonly string[] {
  const [, stack = ''] = [...errors.matchAll(dump)].at(-1) ?? [];
  const calls = [...stack.matchAll(/File "(.+)", line (\d+) in (.+)/g)]
    .filter(([, file = '']) => !/(?:^|[/\\])lockstep\.py$/.test(file))
    .map(([, file, line, name]) => `  File "${file}", line ${line}, in ${name}`);
  return calls.length === 0 ? [] : ['Traceback (most recent call last):', ...calls.toReversed()];
}
