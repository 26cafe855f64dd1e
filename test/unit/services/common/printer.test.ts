/** What a program prints where not everything can be written. */
import { expect, it } from 'vitest';
import { Printer } from '../../../../services/common/printer.ts';

it('loses lines where there is no room, goes on, and says how many once there is', () => {
  let room = 10;
  let file = '';
  const printer = new Printer(1, (_, bytes) => {
    if (room === 0) throw new Error('ENOSPC');
    const taken = Math.min(room, bytes.length);
    file += Buffer.from(bytes.subarray(0, taken)).toString();
    room -= taken;
    return taken;
  });
  for (const line of ['first\n', 'second\n', 'third\n']) printer.write(line);
  expect(file).toBe('first\nseco');
  room = 1_000;
  printer.write('fourth\n');
  printer.write('fifth\n');
  expect(file).toBe('first\nseco\n{"level":"warn","msg":"2 lines could not be written here"}\nfourth\nfifth\n');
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
  expect(file).toBe('1 lines could not be written here\nsecond\n');
});
