/** The run on the site's home page: the default cluster of `docker compose up`. */

import { type Duration, milliseconds, seconds } from '../../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../../shared/runtime/faults/delay.ts';
import { defaultNodes, toScenarioNodes } from '../../../../../shared/scenarios/default-cluster.ts';
import type { Scenario } from '../../../../../shared/scenarios/scenario.ts';
import type { Experiment } from './experiment.ts';
import { maxSpan } from './max-span.ts';

/** Shared URLs name these scenarios, so a change here changes their runs. */
const withoutLiveSettings: Scenario = {
  name: 'default-cluster',
  title: 'The cluster of docker compose up, with real drifts and the timeouts of a scenario.',
  seed: 1,
  nodes: toScenarioNodes(defaultNodes, 'real'),
  clock: 'berkeley',
  election: {},
  mutex: { workload: { think: seconds(2), shortest: milliseconds(50), longest: milliseconds(200) } },
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  // The first correction waits, so that a visitor sees the clocks apart.
  tuning: { berkeley: { settle: seconds(3), firstRound: 'mean' }, cristian: { settle: seconds(3.5) } },
  span: seconds(120),
  timeline: [],
  expectations: [],
};

const withRealDrifts: Scenario = {
  ...withoutLiveSettings,
  name: 'compose-cluster',
  title: 'The cluster of docker compose up, with real drifts.',
  election: { waitsForMembers: true, minAnswerWithin: milliseconds(400) },
};

export const homeScenario: Scenario = {
  ...withRealDrifts,
  name: 'drifting-cluster',
  title: 'The cluster of docker compose up, without faults.',
  nodes: toScenarioNodes(defaultNodes, 'large'),
  tuning: { ...withRealDrifts.tuning, drifts: 'large' },
};

export const homeScenarios: readonly Scenario[] = [homeScenario, withRealDrifts, withoutLiveSettings];
const isHome = (scenario: Experiment['scenario']): boolean => homeScenarios.some(({ name }) => name === scenario);

/** The clocks and the election have settled this long after any command. */
const aftermath = seconds(60);

/** The span of a scenario with a command at `atUs`. Only the home page's run grows, so that its buttons stay on. */
export const spanWithCommandAt = ({ name, span }: Scenario, atUs: number): Duration =>
  isHome(name) ? (Math.max(span, Math.min(maxSpan, atUs + aftermath)) as Duration) : span;

/** Whether a command at the end of a run, which is at `endUs`, would make it longer. */
export const canContinue = ({ scenario }: Experiment, endUs: number): boolean => isHome(scenario) && endUs < maxSpan;

export const homeExperiment: Experiment = { scenario: homeScenario.name, edits: [] };

/** Whether an experiment is the home page's, apart from the visitor's faults. */
export const isHomeRun = ({ scenario, seed, instead }: Experiment): boolean =>
  isHome(scenario) && seed === undefined && instead === undefined;
