/**
 * Reads a scenario file for the Scenarios view, and refuses one that a browser tab cannot run. This module loads zod
 * and yaml, so import it on demand.
 */

import { groupDigits, maxHistoryLines, maxRunLength, maxRunNodes } from '../../../../../shared/formats/limits.ts';
import { workloadOf } from '../../../../../shared/runtime/program/member.ts';
import { estimateRunSize } from '../../../../../shared/scenarios/file/size.ts';
import { readScenarioSource } from '../../../../../shared/scenarios/file/source.ts';
import type { Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { inLockstepFolder } from '../../../text/commands.ts';
import { maxSpan } from './max-span.ts';
import type { SharedRunResult } from './shared-run.ts';

const maxHeartbeats = 5_000_000;
/**
 * In characters. A saved run holds both this text and the user's edits, so the text may take only a part of
 * `maxRunLength`.
 */
const maxTextLength = maxRunLength / 4;

function findObstacle(scenario: Scenario, text: string): string | undefined {
  const { nodes, span } = scenario;
  const { events, heartbeats } = estimateRunSize(scenario);
  if (text.length > maxTextLength) return `it is longer than ${groupDigits(maxTextLength)} characters`;
  if (nodes.length > maxRunNodes) return `it has ${groupDigits(nodes.length)} nodes, and the limit is ${maxRunNodes}`;
  if (span > maxSpan) return `its span is ${span / 1e6} s, and the limit is ${maxSpan / 1e6} s`;
  if (events > maxHistoryLines) return `its run has more than ${groupDigits(maxHistoryLines)} events`;
  return heartbeats > maxHeartbeats ? `its run has more than ${groupDigits(maxHeartbeats)} heartbeats` : undefined;
}

/** `source` names the file in messages. An error has one line for each mistake. */
export function readScenarioRun(bytes: Uint8Array, source: string): SharedRunResult {
  const read = readScenarioSource(bytes, source);
  if (!read.ok) return read;
  const { scenario, expected, text } = read;
  if (workloadOf(scenario) !== undefined)
    return {
      ok: false,
      error: `${source} needs your own program. Run it ${inLockstepFolder}: npx lockstep run FILE --program "COMMAND"`,
    };
  const obstacle = findObstacle(scenario, text);
  if (obstacle !== undefined)
    return {
      ok: false,
      error: `${source} is too large for a browser tab: ${obstacle}. Run it ${inLockstepFolder}: npx lockstep run FILE`,
    };
  // Expectations contain functions, which cannot be sent to the worker. The worker builds the expectations again from
  // `expected`.
  const parsed = { scenario: { ...scenario, expectations: [] }, expected };
  return { ok: true, shared: { scenario: { file: text, parsed }, seed: scenario.seed, edits: [] } };
}
