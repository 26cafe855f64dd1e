/** What the history and the timeline of a `journalRun` say of its leaders. */
import { microsecondsOf, trueStateAt } from './journal-run.ts';

export const membersOf = ({ cast }) => cast.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
const leadKinds = ['election.elected', 'election.stepped-down', 'node.started'];

/** The running members that believe that they lead, after the events of `atUs`. */
export const trueLeadersAt = (run, atUs) =>
  membersOf(run).filter((node) => {
    const last = run.history.findLast((e) => e.node === node && e.trueUs <= atUs && leadKinds.includes(e.kind));
    return last?.leader === node && trueStateAt(run, node, atUs) === 'running';
  });

/** The console notices a pause, and its end, with its next snapshot. */
export const aroundPauses = (run, atUs) =>
  run.states.some(({ state }) => state === 'paused') ? [atUs, atUs - 110_000, atUs + 110_000] : [atUs];

export const healAfter = (run, fromUs) =>
  run.edits
    .filter((line) => line.endsWith(' heal'))
    .map((line) => microsecondsOf(line.split(' ')[0]))
    .find((us) => us > fromUs);
