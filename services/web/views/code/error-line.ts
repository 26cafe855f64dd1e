/** Finds the line of the user's file in which an error happened. */

/**
 * `output` ends with a Python traceback, whose innermost call comes last, or with a JavaScript stack, whose innermost
 * call comes first.
 */
export function errorLineOf(output: string, fileName: string): number | undefined {
  const file = fileName.replaceAll('.', '\\.');
  const inPython = [...output.matchAll(new RegExp(`^ *File "${file}", line (\\d+)`, 'gm'))].at(-1);
  const [, line] = inPython ?? new RegExp(`[ (]${file}:(\\d+)`).exec(output) ?? [];
  return line === undefined ? undefined : Number(line);
}
