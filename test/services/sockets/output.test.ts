import { expect, it } from 'vitest';
import { maxLines, ProcessOutput } from '../../../services/sockets/output.ts';

function show(...writes) {
  const lines = [];
  const output = new ProcessOutput(
    (text, { atUs }, isShown) => isShown && lines.push([text, atUs]),
    () => lines.push('limit'),
  );
  for (const [atUs, [thread, text]] of writes.entries()) output.write(thread, text, { atUs, zoneUs: 0 });
  output.flushAll();
  return lines;
}

it('keeps the lines of two threads apart, each with the moment of its last text', () =>
  expect(show(['a', 'x'], ['b', 'y'], ['a', ' 1'], ['b', '\n\n'], ['a', '\r\n'], ['b', 'rest'])).toEqual([
    ['y', 1],
    ['x 1', 2],
    ['rest', 5],
  ]));

it('lets no text control the terminal, even in pieces', () =>
  expect(show(['a', '\x1b['], ['a', '31mred\x1b[2J\b\u202e\rover\n']).map(([text]) => text)).toEqual([
    'red\\u0008\\u202e',
    'over',
  ]));

it.each(['x\n', 'x'.repeat(1_000)])('limits endless output (%#)', (text) => {
  const lines = show(...Array.from({ length: maxLines + 10 }, () => ['a', text]));
  expect([lines.length, lines.at(-1)]).toEqual([maxLines + 1, 'limit']);
});
