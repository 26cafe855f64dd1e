import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { openZip } from '../../../../../../services/web/views/exercises/saved-work/unzip.ts';
import { stream } from '../../../../../../shared/core/random.ts';

it('reads a file that could not be compressed, whose blocks give their output only at their end', async () => {
  const random = stream(1, 'bytes');
  const bytes = Uint8Array.from({ length: 100_000 }, () => 256 * random());
  const files = await openZip(new Blob([zipSync({ 'noise.bin': bytes })]));
  expect(Buffer.compare(files.get('noise.bin')(), bytes)).toBe(0);
});
