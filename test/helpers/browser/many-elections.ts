/** The timeline of a cluster of ten members whose elections are as large as they get: all members start each one. */
import { clusterOf } from '../../../services/launcher/cluster.ts';

const intervalS = 1.5;

export function manyElections(count: number, algorithm: string) {
  const members = clusterOf(10).filter(({ role }) => role === 'member');
  const timeline = Array.from({ length: count }, (_, i) =>
    members.map(({ name }) => ({ at: (5 + i * intervalS) * 1e6, verb: 'elect', node: name })),
  ).flat();
  return { overrides: { members: 10, election: { algorithm }, timeline }, seconds: 10 + count * intervalS };
}
