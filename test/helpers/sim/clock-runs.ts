/** Runs whose corrections of clocks are read as a page would show them. */
import { correctionAt } from '../../../services/web/views/clocks/corrections.ts';
import { decisionsIn } from '../../../shared/monitor/journal/corrections.ts';
import { fitSpanUs } from '../../../shared/monitor/journal/fits.ts';
import { messagesIn } from '../../../shared/monitor/journal/messages.ts';
import { isShown } from '../../../shared/monitor/viewer-data.ts';
import { clusterOf, journalRun, limitsAt, trueStateAt } from '../swarm/journal-run.ts';
import { recalculateConvergence, recalculateCorrection } from './calculator.ts';

/** The parts of a page's store from which the Clocks view cuts an ordinary correction. */
export function pageOf(run) {
  const [events, messages] = [run.history.filter(isShown), messagesIn(run.history)];
  const nodesAt = (atUs) =>
    run.nodeLabels.nodes.map(({ id }) => {
      const line = run.history.findLast((e) => e.kind === 'clock.line' && e.node === id && e.trueUs <= atUs);
      return { id, state: trueStateAt(run, id, atUs), clock: { driftPpm: line?.driftPpm } };
    });
  return {
    decisions: decisionsIn(events),
    events: { between: (fromUs, toUs) => events.filter(({ trueUs }) => fromUs <= trueUs && trueUs <= toUs) },
    messages: { between: (fromUs, toUs) => messages.filter(({ sentUs }) => fromUs <= sentUs && sentUs <= toUs) },
    snapshots: {
      at: (atUs) => ({ state: { nodes: nodesAt(atUs) } }),
      between: (atUs) => [{ state: { clockLimits: limitsAt(run, atUs) } }],
    },
  };
}

/** `tuning` is that of a scenario file. */
export const clockRun = (edits, { clock, tuning = {}, size = 5, drifts = 'real', ...rest }) => {
  const run = journalRun(edits, {
    scenario: { ...clusterOf(size, drifts), tuning: drifts === 'large' ? { drifts, ...tuning } : tuning },
    instead: { clock, mutex: null },
    size,
    drifts,
    ...rest,
  });
  return { ...run, context: `${run.context} with ${JSON.stringify(tuning)}` };
};

/** Recalculates every convergence and every ordinary correction of a run. Returns the ordinary ones. */
export function recalculateRun(run) {
  const page = pageOf(run);
  const corrections = page.decisions.map((one) => correctionAt(page, one, one.event.trueUs + 1e6, fitSpanUs));
  for (const episode of run.journal.episodes) if (episode.kind === 'convergence') recalculateConvergence(run, episode);
  for (const correction of corrections) recalculateCorrection(run, correction);
  return corrections;
}
