import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { createAllowance, openZip, Refusal } from '../../../../../services/web/coursework/saved-work/unzip.ts';

const text = Buffer.from('print(1)');

/** The text of each file, or why it cannot be unpacked. */
async function unpackAll(zip, allowance = createAllowance()) {
  const texts = {};
  for (const [path, unpack] of await openZip(new Blob([zip]), allowance)) {
    const bytes = await unpack();
    texts[path] = bytes.refused === undefined ? Buffer.from(bytes).toString() : bytes;
  }
  return texts;
}

it.each([0, 6])('reads the extra fields and comments that other programs write, at level %i', async (level) => {
  const zip = zipSync({ 'a.py': text, 'b.py': text }, { level, extra: { 21589: new Uint8Array(5) }, comment: 'mine' });
  expect((await unpackAll(Buffer.concat([zip.with(-2, 3), Buffer.from('lab')])))['b.py']).toBe('print(1)');
});

it.each([
  ['password', 8, 1],
  ['another method', 10, 12],
  ['damaged', 16, 9],
  ['16 MiB', 27, 1],
])('names the cause if it cannot unpack a file, and unpacks the next: %s', async (cause, offset, byte) => {
  const zip = Buffer.from(zipSync({ 'a.py': text, 'b.py': text }));
  zip[zip.indexOf('PK\x01\x02') + offset] = byte;
  expect(await unpackAll(zip)).toEqual({ 'a.py': { refused: expect.stringContaining(cause) }, 'b.py': 'print(1)' });
});

it.each([
  [{ files: 1, bytes: 100 }, '1,000 files'],
  [{ files: 2, bytes: 15 }, '16 MiB'],
])('unpacks no more than %j', async (allowance, cause) =>
  expect(await unpackAll(zipSync({ 'a.py': text, 'b.py': text }), allowance)).toEqual({
    'a.py': 'print(1)',
    'b.py': { refused: expect.stringContaining(cause) },
  }),
);

it('never gives another text if one byte is wrong, and a wrong byte in one file costs only that file', async () => {
  const zip = Buffer.from(zipSync({ 'a.py': text, 'b.py': text }));
  for (const [i, byte] of zip.entries()) {
    const texts = await unpackAll(zip.with(i, byte ^ (1 << (i % 8)))).catch((error) => error);
    const opened = Object.entries(texts instanceof Refusal ? {} : texts).filter(([, each]) => !each.refused);
    expect(['a.py,print(1)', 'b.py,print(1)'], `byte ${i}`).toEqual(expect.arrayContaining(opened.map(String)));
    if (i >= 2 && i < zip.indexOf('PK\x01\x02')) expect(opened, `byte ${i}`).not.toEqual([]);
  }
});

it('refuses a folder that was dropped on the page', () => {
  const folder = { size: 0, slice: () => ({ arrayBuffer: () => Promise.reject(new Error()) }) };
  return expect(openZip(folder, createAllowance())).rejects.toThrow('cannot read');
});
