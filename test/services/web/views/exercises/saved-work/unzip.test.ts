import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { openZip, Refusal } from '../../../../../../services/web/views/exercises/saved-work/unzip.ts';

const text = Buffer.from('print(1)');
const unpack = async (zip) => Buffer.from((await openZip(new Blob([zip]))).get('b.py'));

it.each([0, 6])('reads the extra fields and comments that other programs write, at level %i', async (level) => {
  const zip = zipSync({ 'a.py': text, 'b.py': text }, { level, extra: { 21589: new Uint8Array(5) }, comment: 'mine' });
  expect(await unpack(Buffer.concat([zip.with(-2, 3), Buffer.from('lab')]))).toEqual(text);
});

it.each([
  ['password', 8, 1],
  ['another method', 10, 12],
  ['damaged', 2, 9],
])('names the cause if it cannot unpack a file: %s', async (cause, offset, byte) => {
  const zip = Buffer.from(zipSync({ 'b.py': text }));
  zip[zip.indexOf('PK\x01\x02') + offset] = byte;
  await expect(unpack(zip)).rejects.toThrow(cause);
});

it('never gives other files if one byte is wrong', async () => {
  const zip = zipSync({ 'a.py': text, 'b.py': text });
  for (const [i, byte] of zip.entries()) {
    const files = await openZip(new Blob([zip.with(i, byte ^ (1 << (i % 8)))])).catch((error) => error);
    if (files instanceof Refusal) continue;
    expect(
      [...files].map(([path, bytes]) => `${path} ${Buffer.from(bytes)}`),
      `byte ${i}`,
    ).toEqual(['a.py print(1)', 'b.py print(1)']);
  }
});

it('refuses a folder that was dropped on the page', () =>
  expect(openZip({ size: 0, arrayBuffer: () => Promise.reject(new Error()) })).rejects.toThrow('cannot read'));
