/**
 * The `--json` output of slow commands and of the remaining fault commands, compared with the record of each release.
 */
import { beforeAll, describe, it } from 'vitest';
import { slowCommandLines } from '../helpers/interface/cli.ts';
import { faultCommandLines, injectFaults } from '../helpers/interface/cluster-tour.ts';
import { assertHasRecordedKeys, assertKeepsJsonKeys } from '../helpers/interface/json-output.ts';

it.each(slowCommandLines)('lockstep %s prints every recorded key', assertKeepsJsonKeys, 600_000);

describe('on a running cluster', () => {
  let cluster: Awaited<ReturnType<typeof injectFaults>>;
  beforeAll(async () => {
    cluster = await injectFaults();
  }, 600_000);

  it.each(faultCommandLines)('lockstep %s prints every recorded key', (line) => {
    assertHasRecordedKeys(line, cluster.jsonKeys[line], [cluster.outputs[line], ...cluster.timeouts]);
  });
});
