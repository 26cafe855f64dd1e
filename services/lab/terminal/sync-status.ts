/** The words for the status of a clock. JSON and metrics have the values of `SyncStatus` instead. */
import type { SyncStatus } from '../../console/protocol/live-frames.ts';

export const syncStatusWords: Readonly<Record<SyncStatus, string>> = {
  unknown: 'not in sync',
  synchronized: 'in sync',
  'catching-up': 'catching up',
  'free-running': 'free-running',
  disrupted: 'disrupted',
};
