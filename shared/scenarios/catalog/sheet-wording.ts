/** The parts of the lab sheet's lines that a worked answer writes differently. */
export interface SheetWording {
  readonly cycle: string;
  readonly latency: string;
  readonly error: string;
  readonly list: string;
  readonly coordinator: string;
  /** Whether a time has its date in front. */
  readonly hasDate: boolean;
}

/** The terminal and `--json` keep the sheet's mistakes, so that the two outputs can be compared. */
export const asOnSheet: SheetWording = {
  cycle: 'New synchroniztion cycle started.',
  latency: 'Process Delay latency:',
  error: 'Synchronization error :',
  list: 'Election message is ',
  coordinator: 'is new coordinator',
  hasDate: true,
};

export const corrected: SheetWording = {
  cycle: 'New synchronization cycle started.',
  latency: 'Process delay latency:',
  error: 'Synchronization error:',
  list: 'Election message is',
  coordinator: 'is the new coordinator',
  hasDate: false,
};
