/**
 * A shared URL holds a scenario, and not its run, so it shows the same run only while the algorithms take the same
 * steps. These records show that steps have changed, not that they are wrong. Name an intended change in the changelog.
 */
import { hash } from 'node:crypto';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from './scenario-of.ts';

const nodes = {
  kmc: { offset: '300ms', drift: '80ppm' },
  mit: { offset: '-200ms', drift: '-60ppm' },
  sols: { offset: '5ms', drift: '20ppm' },
  master: { offset: '-40ms', drift: '-90ppm' },
};

const faults = [
  { timeline: ['9s kill master --for 4s', '25s kill mit --for 1s'] },
  { timeline: ['5s kill master --for 3s'], delay: 'uniform:30ms:90ms' },
  { timeline: ['5s partition kmc,mit/sols,master --for 12s', '7s step mit 400ms', '7s step kmc 400ms'] },
  { timeline: ['7s step master 2s', '14900ms step master -15ms', '20s step kmc -1s', '25s freeze master --for 5s'] },
  { timeline: ['5s freeze kmc --for 6s', '8s drift mit 30000ppm', '20s pause master 8s'] },
  { timeline: ['10s step sols 1h', '16s kill master --for 6s', '28s step master -1h'] },
  { timeline: ['4s lose all 0.3 --for 9s', '15s duplicate all 0.5', '20s partition master/kmc,mit,sols --for 8s'] },
];

/** One line for each run, with a hash of the events of its clocks. */
export function recordReplays(clock, tunings) {
  const lines = tunings.flatMap((tuning) =>
    faults.map((fields) => {
      const cluster = { nodes, clock, tuning: { [clock]: tuning }, election: 'bully', span: '36s' };
      const { history } = runScenario(scenarioOf({ ...cluster, ...fields }));
      const events = history.filter(({ kind }) => !/^(?:message|heartbeat|node)\./.test(kind));
      return `${hash('sha256', JSON.stringify(events)).slice(0, 12)} ${Object.values(tuning)}: ${fields.timeline.join('; ')}\n`;
    }),
  );
  return lines.join('');
}
