/**
 * The method of the disciplines that fit lines. A line is fitted to each peer's exchanges of the last minute. A round
 * can then correct each peer's rate as well as its time, so the clocks stay together until the next round.
 */

import { unchanged } from '../../../../core/protocol.ts';
import { withEntry } from '../../../../core/sets.ts';
import { disciplines, type FittedDiscipline } from '../../disciplines/index.ts';
import type { Method } from '../method.ts';
import type { Config, State } from '../types.ts';
import { beginHoldover } from './holdover.ts';
import { readPeers, trackReport } from './readings.ts';
import { noteJump, sendNextProbe, startSpreadRound } from './spread-rounds.ts';

/** A coordinator has no fitted lines until it has completed a round, and sends all probes of that round at once. */
const spreadsProbes = ({ completed }: State): boolean => completed !== undefined;

export const fittedMethod = (config: Config, discipline: FittedDiscipline): Method => ({
  beginTerm: (sync, now) => ({ holdover: beginHoldover(config, sync, now), effects: [] }),
  recordReport(state, from, report, departed, now) {
    const before = state.followed.get(from);
    const after = trackReport(config, before, report, departed, now);
    const gathering = state.gathering && noteJump(state.gathering, from, before, after);
    return { ...state, gathering, followed: withEntry(state.followed, from, after) };
  },
  readPeers: (state, _, now) => readPeers(config, disciplines[discipline], state, now),
  spreadsProbes,
  startSpreadRound: (state, now) => (spreadsProbes(state) ? startSpreadRound(config, state, now) : unchanged(state)),
  sendNextProbe: (state, now) => sendNextProbe(config, state, now),
});
