const waitCell = new Int32Array(new SharedArrayBuffer(4));

/** Waits without using the CPU. No timer or socket of this thread is served meanwhile. */
export const blockThread = (ms: number): void => void Atomics.wait(waitCell, 0, 0, ms);
