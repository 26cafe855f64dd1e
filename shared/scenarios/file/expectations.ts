/** Resolves the names in the `expect` field of a scenario file. */
import { invariants } from '../../checkers/invariants.ts';
import type { VerdictKind } from '../../checkers/verdict.ts';
import { parseProgramName } from '../../core/message-names.ts';
import { didYouMean, findNode, listChoices, matchName } from '../../core/text/names.ts';
import { isHousekeeping } from '../../runtime/node/routing.ts';
import { messageKinds } from '../../runtime/wire/wire.ts';
import { type Expected, groupsOf } from '../expectations.ts';
import type { ScenarioNode } from '../scenario.ts';
import type { ScenarioFile } from './fields.ts';
import { type ReportMistake, requireNode, resolveLeader } from './references.ts';
import { mismatch } from './values.ts';

/** The history does not record background messages such as heartbeats, so they cannot be counted. */
const messageGroups = [...new Set(messageKinds.filter((kind) => !isHousekeeping(kind)).flatMap(groupsOf))];

/** Reports each unknown node and each unknown kind of message. */
export function resolveExpected(
  field: ScenarioFile['expect'],
  nodes: readonly ScenarioNode[],
  report: ReportMistake,
): Expected {
  const { leader, leaders, entries, messages = {}, clocks = {}, within } = field;
  return {
    leader: leader === undefined ? undefined : resolveLeader(leader, nodes, report),
    leaders,
    entries,
    messages: Object.entries(messages).flatMap(([text, range]) => {
      const group = parseProgramName(text) === undefined ? matchName(text, messageGroups) : text;
      const allowed =
        'a kind of message such as bully.ok, an algorithm such as bully, or one of clock, election and mutex';
      if (group === undefined)
        report(['expect', 'messages', text], mismatch(text, allowed, didYouMean(text, messageGroups)));
      return group === undefined ? [] : [{ group, range }];
    }),
    clocks: Object.entries(clocks).flatMap(([text, offset]) => {
      const isAll = findNode(nodes, text) === undefined && matchName(text, ['all']) !== undefined;
      const node = isAll ? null : requireNode(text, nodes, ['expect', 'clocks', text], report);
      return node === undefined ? [] : [{ node, offset, within }];
    }),
  };
}

/** Keys the expected verdicts by the exact name of their invariant. Reports each unknown invariant. */
export function resolveVerdicts(
  verdicts: Readonly<Record<string, VerdictKind>>,
  report: ReportMistake,
): Readonly<Record<string, VerdictKind>> {
  const resolved: Record<string, VerdictKind> = {};
  for (const [text, verdict] of Object.entries(verdicts)) {
    const invariant = matchName(text, invariants);
    if (invariant === undefined)
      report(['expect', 'verdicts', text], mismatch(text, listChoices(invariants), didYouMean(text, invariants)));
    else resolved[invariant] = verdict;
  }
  return resolved;
}
