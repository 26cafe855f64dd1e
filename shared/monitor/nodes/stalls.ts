/**
 * Tells from the arrival of the nodes' reports that the computer is too busy. A stall is a gap between two reports of a
 * node, during which that node or the console did not run.
 *
 * A pause is one stall, however long it lasts and however many containers it stops. A busy computer stalls several nodes
 * again and again.
 */
import type { SetupView } from '../facts/records.ts';

/** A node reports ten times a second. */
const minStallUs = 500_000;
/** A node is short of time after this many stalls within `windowUs`. */
const minStalls = 4;
const windowUs = 60_000_000;
/** The computer counts as busy for this long afterwards, so that the warning does not come and go. */
const lingerUs = 30_000_000;

export interface Stalls {
  /** When the node's last few stalls ended, on the console's clock. */
  readonly endsUs: readonly number[];
  /** When the node was last short of time. */
  readonly shortUs: number;
}

export const noStalls: Stalls = { endsUs: [], shortUs: Number.NEGATIVE_INFINITY };

/** Takes the arrival of a report, and that of the one before. */
export function addReport(stalls: Stalls, previousUs: number, nowUs: number): Stalls {
  if (!Number.isFinite(previousUs) || nowUs - previousUs < minStallUs) return stalls;
  const endsUs = [...stalls.endsUs, nowUs].filter((endUs) => nowUs - endUs < windowUs).slice(-minStalls);
  return { endsUs, shortUs: endsUs.length === minStalls ? nowUs : stalls.shortUs };
}

interface Reporter {
  readonly stalls: Stalls;
  readonly setup: SetupView | undefined;
  readonly watermarkReceivedUs: number;
}

export function isComputerBusy(nodes: readonly Reporter[]): boolean {
  const nowUs = Math.max(...nodes.map(({ watermarkReceivedUs }) => watermarkReceivedUs));
  // A node also stalls while it waits for a user's slow program.
  const builtIn = nodes.filter(({ setup = {} }) => !Object.values(setup).includes('program'));
  return builtIn.filter(({ stalls }) => nowUs - stalls.shortUs < lingerUs).length >= 2;
}
