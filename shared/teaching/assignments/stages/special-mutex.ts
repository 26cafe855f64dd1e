/** The special cases of the lock stages. */
import { type Duration, microseconds, milliseconds, seconds, sum } from '../../../core/time.ts';
import { programLimits } from '../../../runtime/program/protocol.ts';
import type { TimelineEntry } from '../../../scenarios/scenario.ts';
import { recoveryTime, waitLimit } from '../checks/mutex.ts';
import { enters } from '../checks/mutex-hints.ts';
import { endOf } from '../checks/periods.ts';
import { nameOf } from '../text.ts';
import { createSetup, request, requestInTurn } from './mutex.ts';
import { exclusion, permission, progress } from './rules.ts';
import { crash, type Setup, type SpecialCase } from './stage.ts';

const rules = { checks: [exclusion, progress], algorithmChecks: [] } as const;

const addEntries = (setup: Setup, entries: readonly TimelineEntry[]): Setup => ({
  ...setup,
  timeline: [...setup.timeline, ...entries].toSorted((a, b) => a.at - b.at),
  span: microseconds(Math.max(...entries.map(endOf)) + recoveryTime + waitLimit),
});

/**
 * In an ordinary run, the holder of a token may make its next request within the time limit, and pass the token on
 * when it leaves. Here each request is the only one until its limit. A token is usually not at n2 at first. It must then
 * go to a lower node, go to a higher node, and serve its own holder.
 */
export const loneRequest: SpecialCase = {
  description: 'One node wants to enter, and no other node does for more than 5 s.',
  ...rules,
  draw: ({ random }) =>
    createSetup(random, 3, requestInTurn([2, 1, 3, 3], seconds(1), sum(waitLimit, milliseconds(500)))),
};

const maxStepsInPause = programLimits.stepsPerRun / 4;

export const longPause: SpecialCase = {
  description: 'A node pauses for up to 70 s in the critical section, while another node wants to enter.',
  ...rules,
  draw({ random, rehearse }) {
    // A coordinator is usually the lowest or the highest node, and must go on running.
    const alone = createSetup(random, 3, [request(2, seconds(1))]);
    const entry = rehearse(alone).steps.find(enters);
    if (entry === undefined) return alone;
    const at = microseconds(entry.at + milliseconds(20));
    const pauseFor = (lasts: Duration): Setup =>
      addEntries(alone, [{ at, verb: 'pause', node: nameOf(2), lasts }, request(3, sum(at, milliseconds(100)))]);
    // A node may ask again and again while it waits. A long pause must not take it over the limit on steps.
    const sample = seconds(4);
    const steps = rehearse(pauseFor(sample)).steps.filter((step) => at < step.at && step.at < at + sample);
    const affordable = Math.floor((sample * maxStepsInPause) / steps.length);
    return pauseFor(microseconds(Math.min(seconds(70), affordable)));
  },
};

/** A reply to the request from before the crash would arrive before the reply to the new one. */
export const waiterRestarts: SpecialCase = {
  description: 'A waiting node restarts. It wants to enter again just as the other node leaves.',
  ...rules,
  algorithmChecks: permission,
  draw({ random, rehearse }) {
    const entries = [
      request(1, seconds(1)),
      request(2, milliseconds(1_050)),
      crash(2, milliseconds(1_130), milliseconds(20)),
    ];
    const setup = createSetup(random, 2, entries, 'long');
    const exit = rehearse(setup).steps.find(({ input }) => input.type === 'release');
    return exit === undefined ? setup : addEntries(setup, [request(2, microseconds(exit.at + milliseconds(1)))]);
  },
};

/**
 * The first node and the restarted node have the same timestamp, and n2 has raised the first node's clock. The two
 * orders of the ids cover both rules for a tie.
 */
export const repeatedRequest = (first: number, restarted: number): SpecialCase => ({
  description: 'Two nodes wait for a node that is down. That node restarts, and at once wants to enter.',
  ...rules,
  draw: ({ random }) =>
    createSetup(random, 3, [
      crash(restarted, milliseconds(900), milliseconds(600)),
      request(first, seconds(1)),
      request(2, milliseconds(1_200)),
      request(restarted, milliseconds(1_501)),
    ]),
});
