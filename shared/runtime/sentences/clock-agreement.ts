/** The words for the answer of `judgeClocks`. */
import { amount, type Clause, clause, joinClauses, nodeName } from '../../core/text/clause.ts';
import { describeDuration } from '../../core/text/duration.ts';
import type { Agreement, Distance, Obstacle } from '../clock-agreement.ts';

export const stoppedTitle = 'Synchronisation is stopped';
export const noMemberTitle = 'No member is running';

/** The answer as a title, without a full stop. */
export function describeAgreement(agreement: Agreement, format: (us: number) => string = describeDuration): string {
  const spread = format(agreement.spreadUs);
  switch (agreement.kind) {
    case 'no-member':
      return noMemberTitle;
    case 'too-few':
      return 'Fewer than two clocks are running';
    case 'agree':
      return `The clocks agree within ${spread}`;
    case 'converging':
      return `The clocks are converging: ${spread} apart`;
    case 'apart':
      return `The clocks are ${spread} apart`;
    case 'stopped':
      return `${stoppedTitle}: the clocks are ${spread} apart`;
    case 'stuck':
      if (agreement.reason === 'alone') return 'No clock is being corrected';
      return agreement.reason === 'jumping'
        ? 'The clocks cannot stay together'
        : `The clocks cannot agree: ${spread} apart`;
  }
}

/** Which clock is off, and what it needs. It is `undefined` if there is nothing to repair or to wait for. */
export function outlookOf(agreement: Agreement): Clause | undefined {
  if (!('node' in agreement)) return undefined;
  const node = nodeName(agreement.node);
  switch (agreement.kind) {
    case 'converging':
      return clause`${node} is still ${distanceOf(agreement)}. The correction will take another ${amount(Math.ceil(agreement.neededUs / 1e5) * 1e5)}`;
    case 'apart':
      return agreement.reason === 'awaits-correction'
        ? clause`${node} is still ${distanceOf(agreement)}, and waits for a correction`
        : clause`${node} is ${distanceOf(agreement)}; it is not known whether the clocks will meet`;
    case 'stuck':
      return clause`${explainObstacle(agreement)}; to repair it, ${describeRemedy(agreement)}`;
  }
}

export function describeRemedy(obstacle: Obstacle): Clause {
  const node = nodeName(obstacle.node);
  if (obstacle.remedy === 'second-member') return clause`bring back another member`;
  if (obstacle.remedy !== 'restart' || obstacle.together.length === 0) return clause`${obstacle.remedy} ${node}`;
  return clause`kill ${joinClauses(obstacle.together.map(nodeName), ', ')} and ${node}, and then restart them`;
}

/** The answer and its outlook as whole sentences. `membersUs` is the members' spread, if that is shown beside them. */
export function describeInFull(
  agreement: Agreement,
  format?: (us: number) => string,
  membersUs?: number | null,
): string {
  const outlook = outlookOf(agreement)?.toString();
  const hasSpread = agreement.kind !== 'stuck' || (agreement.reason !== 'alone' && agreement.reason !== 'jumping');
  const whose = hasSpread && agreement.spreadUs > (membersUs ?? agreement.spreadUs) ? ' (members and devices)' : '';
  return `${describeAgreement(agreement, format)}${whose}.${outlook === undefined ? '' : ` ${outlook}.`}`;
}

const distanceOf = ({ distanceUs, from }: Distance): Clause =>
  clause`${amount(distanceUs)} from ${from === null ? "the group's time" : clause`the clock of ${nodeName(from)}`}`;

function explainObstacle(obstacle: Obstacle): Clause {
  const node = nodeName(obstacle.node);
  switch (obstacle.reason) {
    case 'refuses':
      return clause`${node} is ${distanceOf(obstacle)}, and refuses to move that far`;
    case 'refused':
      return clause`${node}${obstacle.isLeader ? ', the leader,' : ''} is ${distanceOf(obstacle)}, which refuses to follow it that far`;
    case 'far':
      return clause`${node} is ${distanceOf(obstacle)}`;
    case 'frozen':
      return clause`${node} has a frozen clock`;
    case 'jumping':
      return clause`${node} has a clock that keeps jumping by ${amount(Math.abs(obstacle.byUs))}`;
    case 'alone':
      return clause`${node}, the leader, ${waitsForMember}`;
  }
}

/** A lone leader knows this itself, so its own log says it too. */
export const waitsForMember = 'waits for a second member, and gives nobody the time until then';
