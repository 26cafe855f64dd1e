/** Groups the expected violations by what caused them, so that one press of a button gives one line. */
import type { Problem } from '../../../../shared/checkers/standing.ts';
import { rewordFinding } from '../../text/algorithms.ts';
import type { Incident } from './incidents.ts';

export interface Effects {
  readonly cause: string;
  readonly atUs: number | undefined;
  readonly problems: readonly Problem[];
}

const isEvidenceFor = ({ events }: Incident, { of: { evidence = [] } }: Problem): boolean =>
  events.some(({ kind, node, trueUs }) =>
    evidence.some((item) => item.kind === kind && item.node === node && item.trueUs === trueUs),
  );

/** The cause is the fault that a verdict's evidence names. If the page has no such event, it is the verdict's own text. */
export function groupByCause(problems: readonly Problem[], incidents: readonly Incident[]): readonly Effects[] {
  const faults = incidents.filter(({ events }) => events[0].kind !== 'election.elected');
  const groups = Map.groupBy(
    problems,
    (problem) => faults.find((fault) => isEvidenceFor(fault, problem)) ?? problem.cause?.description ?? 'A fault',
  );
  return [...groups]
    .map(([cause, group]) =>
      typeof cause === 'string'
        ? { cause: rewordFinding(cause), atUs: group[0]?.atUs, problems: group }
        : { cause: cause.text, atUs: cause.atUs, problems: group },
    )
    .sort((a, b) => (b.atUs ?? 0) - (a.atUs ?? 0));
}
