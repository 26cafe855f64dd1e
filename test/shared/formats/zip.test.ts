import { expect, it } from 'vitest';
import { listZip } from '../../../shared/formats/zip.ts';
import { zipRecords } from '../../programs/zip.ts';

it.each([
  ['macOS', Buffer.from('Zoë/a.py'), 'Zoë/a.py', false],
  ['PowerShell', Buffer.from('Zoë\\a.py'), 'Zoë/a.py', false],
  ['Explorer', Buffer.from('Zo\x89/a.py', 'latin1'), 'Zoë/a.py', true],
  ['Explorer in Japan', Buffer.from('\x8f\\\x89\xcd.py', 'latin1'), 'Å_ë═.py', true],
])('reads a name from %s', async (_, name, path, isPathInDoubt) =>
  expect(await Array.fromAsync(listZip(zipRecords([{ name }])))).toMatchObject([{ path, isPathInDoubt }]),
);

it('stops at the stated size', async () => {
  const [bomb] = await Array.fromAsync(listZip(zipRecords([{ name: 'a', content: Buffer.alloc(1e6), size: 9 }])));
  await expect(bomb.read()).rejects.toThrow('size');
});
