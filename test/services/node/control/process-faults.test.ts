import fs from 'node:fs';
import { expect, it } from 'vitest';
import { hasSignals } from '../../../../services/common/platform.ts';
import { prepareProcessFault } from '../../../../services/node/control/process-faults.ts';
import { controlDisk } from '../../../helpers/unit/controlled-disk.ts';

it.runIf(hasSignals).each([
  ['ENOSPC', true],
  ['EROFS', false],
])('if the marker fails with %s, the kill happens: %s', (code, ok) => {
  const { folder } = controlDisk();
  fs.writeFileSync.mockImplementation(() => {
    throw Object.assign(new Error(code), { code });
  });
  expect(prepareProcessFault({ action: 'kill' }, folder)).toMatchObject({ ok });
});

it.runIf(hasSignals)('a container refuses a pause that nothing could end', () => {
  expect(prepareProcessFault({ action: 'pause' })).toEqual({ ok: false, error: expect.stringContaining('duration') });
  expect(prepareProcessFault({ action: 'pause', duration: 1e6 }).ok).toBe(true);
});
