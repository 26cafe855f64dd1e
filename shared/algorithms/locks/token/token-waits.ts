/** The waits of the locks whose leader replaces a lost token. */
import type { ClusterRecord, FoundWaits, Wait } from '../explanation.ts';

export function findTokenWaits({ token, waiting, fixedLeader, willHaveLeader, stateOf }: ClusterRecord): FoundWaits {
  const waits = waiting.map(({ id }): Wait => ({ node: id, purpose: 'token', from: [] }));
  if (token === undefined) return { waits };
  const state = stateOf(token.at);
  if (token.status !== 'lost' && state === 'running') {
    const tokenAt = token.status === 'arrived' ? token.at : undefined;
    return { waits: waits.filter(({ node }) => node !== tokenAt), tokenAt };
  }
  const obstacle = { until: 'token', nodes: [token.at], state } as const;
  return fixedLeader !== undefined && stateOf(fixedLeader) !== 'running'
    ? { waits, obstacle: { ...obstacle, fixedLeader }, isEnough: true }
    : { waits, obstacle, isEnough: willHaveLeader };
}
