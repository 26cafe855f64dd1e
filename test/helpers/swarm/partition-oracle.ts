/** Checks the sentences about a partition as a whole against the history of a `journalRun`. */
import { plain } from '../sim/stories.ts';
import { areSame, cutRules, expectTrue, idsIn, spanOf } from './change-oracle.ts';
import { aroundPauses, healAfter, trueLeadersAt } from './true-leaders.ts';

function leaderRules(run, opening, atUs) {
  const are = (ids) => aroundPauses(run, atUs).some((us) => areSame(ids, trueLeadersAt(run, us)));
  return [
    [new RegExp(`^${opening}, there is no leader$`), () => are([])],
    [new RegExp(`^${opening}, (.+) (?:is the only leader|lead at the same time)$`), (names) => are(idsIn(run, names))],
  ];
}

function partitionRules(run, { fromUs, toUs }, text) {
  const next = run.journal.episodes.find((one) => one.kind === 'partition' && one.fromUs > fromUs)?.fromUs ?? Infinity;
  const healedUs = healAfter(run, fromUs) <= next ? healAfter(run, fromUs) : undefined;
  const lastUs = healedUs === undefined ? toUs : healedUs - 1;
  return [
    [/^(?:The partition|it) ended after (.+)$/, (time) => time === spanOf(healedUs - fromUs)],
    [
      /^(.+) led at the same time$/,
      (names) => aroundPauses(run, lastUs).some((us) => areSame(idsIn(run, names), trueLeadersAt(run, us))),
    ],
    ...leaderRules(run, 'At that moment', (text.startsWith('The partition ended') ? healedUs : fromUs) - 1),
    ...leaderRules(run, 'With the links still cut', lastUs),
    ...leaderRules(run, 'After that', toUs),
    ...cutRules(run, fromUs),
  ];
}

export function expectTruePartitionText(run, partition, text, context) {
  // The sides of a partition are separated by semicolons too.
  const clauses = plain(text)
    .split(/\.(?: |$)|; (?=it |[^;]* led)/)
    .filter(Boolean);
  for (const clause of clauses) expectTrue(clause, partitionRules(run, partition, text), context);
}
