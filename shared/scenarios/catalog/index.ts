/** All built-in scenarios, by topic. Those from the lab sheet come first. */
import type { Scenario } from '../scenario.ts';
import { berkeleyClient, berkeleyFour, berkeleyJoining } from './berkeley-four.ts';
import {
  convergence,
  labSheetAverage,
  majorityGate,
  majorityGateOff,
  outlier,
  outlierByMean,
} from './clock/averaging.ts';
import { slewBackward, slewForward } from './clock/correction.ts';
import {
  asymmetry,
  asymmetryAssumed,
  containment,
  holdover,
  intersections,
  noWidening,
  threshold,
} from './clock/estimation.ts';
import { driftChange, leaderChangeKeepsRate, stripTail, stripUniform } from './clock/fitting.ts';
import { asymmetryStrip, berkeleyRates, frequency, sawtooth } from './clock/rates.ts';
import { falsetickers, noMajority } from './clock/selection.ts';
import { commitWait } from './clock/transactions.ts';
import { cristianClient, cristianDevices } from './cristian-devices.ts';
import { bully9Crashed, bully10Crashed, ring8Crashed, ring678Crashed } from './election/lab-sheet.ts';
import { splitClassic, splitSafe } from './election/split.ts';
import { memberReturns } from './member-returns.ts';
import { deadlock, permissionMissing, permissionSkipped, tokensLost, yielding } from './mutex/crash.ts';
import { coordinatorKilled, holderPaused, holderPausedUnfenced } from './mutex/lease.ts';
import { mutualExclusion, otherLocks } from './mutex/turns.ts';

export const scenarioTopics: readonly { readonly title: string; readonly scenarios: readonly Scenario[] }[] = [
  {
    title: 'The lab sheet: clocks and elections',
    scenarios: [
      cristianDevices,
      berkeleyFour,
      bully10Crashed,
      bully9Crashed,
      ring8Crashed,
      ring678Crashed,
      cristianClient,
      berkeleyClient,
      berkeleyJoining,
    ],
  },
  { title: 'Locks: each algorithm at work', scenarios: [mutualExclusion, ...otherLocks] },
  { title: 'Partitions and restarts', scenarios: [splitClassic, splitSafe, memberReturns] },
  {
    title: 'Locks: crashes and deadlock',
    scenarios: [
      holderPaused,
      holderPausedUnfenced,
      coordinatorKilled,
      ...tokensLost,
      permissionMissing,
      permissionSkipped,
      deadlock,
      yielding,
    ],
  },
  {
    title: 'Clocks: Cristian’s error bound',
    scenarios: [containment, threshold, intersections, noWidening, asymmetry, asymmetryAssumed, holdover],
  },
  {
    title: 'Clocks: drift and slewing',
    scenarios: [sawtooth, frequency, stripUniform, stripTail, asymmetryStrip, driftChange, slewForward, slewBackward],
  },
  {
    title: 'Clocks: Berkeley’s average',
    scenarios: [labSheetAverage, outlier, outlierByMean, majorityGate, majorityGateOff, convergence, berkeleyRates],
  },
  {
    title: 'Clocks: failing servers, transactions',
    scenarios: [leaderChangeKeepsRate, falsetickers, noMajority, commitWait],
  },
];

export const scenarios: readonly Scenario[] = scenarioTopics.flatMap((topic) => topic.scenarios);
