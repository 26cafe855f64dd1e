/** The printer's behaviour when writes fail. */
import { expect, it } from 'vitest';
import { Printer } from '../../../services/common/printer.ts';

it('drops lines while the disk is full, and then reports how many', () => {
  let space = 10;
  let file = '';
  const printer = new Printer(1, (_, bytes) => {
    if (space === 0) throw new Error('ENOSPC');
    const written = Math.min(space, bytes.length);
    file += Buffer.from(bytes.subarray(0, written)).toString();
    space -= written;
    return written;
  });
  for (const line of ['first\n', 'second\n', 'third\n']) printer.write(line);
  expect(file).toBe('first\nseco');
  space = 1_000;
  printer.write('fourth\n');
  printer.write('fifth\n');
  expect(file).toBe(
    'first\nseco\n{"level":"warn","msg":"2 lines could not be written and were dropped"}\nfourth\nfifth\n',
  );
});

it('renders the notice about lost lines like any other line', () => {
  let file = '';
  let isFull = true;
  const write = (_, bytes) => {
    if (isFull) throw new Error('ENOSPC');
    file += Buffer.from(bytes).toString();
    return bytes.length;
  };
  const printer = new Printer(1, write, (line) => `${JSON.parse(line).msg}\n`);
  printer.write('{"msg":"first"}\n');
  isFull = false;
  printer.write('{"msg":"second"}\n');
  expect(file).toBe('1 line could not be written and was dropped\nsecond\n');
});
