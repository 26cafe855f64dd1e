/** The descriptor of the Bully algorithm: source, assumptions and message cost. */
import { type About, synchronous } from '../descriptor.ts';
import { planted } from '../options.ts';
import { safeBully } from '../safe-bully/about.ts';
import { classic } from '../variant.ts';
import { bully as createAlgorithm } from './bully.ts';
import { cost, timeOuts, timesOf } from './cost.ts';
import { purposes } from './purposes.ts';

export const bully = {
  name: 'bully',
  title: 'Bully',
  source: "H. Garcia-Molina 1982, IEEE ToC C-31(1):48-59, in Tanenbaum's form",
  purposes,
  commands: ['bully.coordinator'],
  timers: ['bully.answer', 'bully.coordinator'],
  joinKind: 'bully.election',
  safety: synchronous,
  liveness: synchronous,
  cost: (conditions, participants) => cost(conditions, participants),
  worst: { calls: 'lowest', form: 'n² − 1' },
  timeouts: timeOuts,
  laps: 0,
  variant: (options) => classic(planted(options, createAlgorithm(timesOf(options)))),
  safe: safeBully,
} as const satisfies About;
