/** Describes the machine that a benchmark ran on. */
import { availableParallelism, totalmem } from 'node:os';

export const describeMachine = () => ({
  cores: availableParallelism(),
  memoryGb: Math.round(totalmem() / 2 ** 30),
  platform: process.platform,
  node: process.version,
});

export function formatMachine(): string {
  const { cores, memoryGb, platform, node } = describeMachine();
  return `${cores} cores, ${memoryGb} GB, ${platform}, node ${node}`;
}
