/** The Verdicts view: the result of checking each invariant against the history so far. */
import type { EvidenceView } from '../../../console/protocol/live-frames.ts';
import { east, nameOf, store } from '../../state/model.ts';
import { shortTerms, timeOfDay } from '../../text/format.ts';
import { rules } from '../../text/rules.ts';
import { shapes } from '../widgets/icons.tsx';

/** The icon and label of each verdict, most severe first. */
export const words = {
  bug: { shape: shapes.bad, tone: 'bad', text: 'bug' },
  'expected-violation': { shape: shapes.warn, tone: 'warn', text: 'violated, as expected' },
  'at-risk': { shape: shapes.warn, tone: 'warn', text: 'at risk' },
  inconclusive: { shape: shapes.plain, tone: 'plain', text: 'inconclusive' },
  holds: { shape: shapes.good, tone: 'good', text: 'holds' },
} as const;

function summariseVerdicts(verdicts: readonly (keyof typeof words)[]): string {
  const holding = verdicts.filter((verdict) => verdict === 'holds').length;
  if (holding < verdicts.length) return `${holding} of ${verdicts.length} invariants hold, checked against the recorded history`;
  return holding === 0 ? 'checked against the recorded history' : `all ${holding} invariants hold, checked against the recorded history`;
}

const severityOrder = Object.keys(words);

/** Moves the playhead to an event of the evidence, and selects its node. */
function showEvidence({ node, trueUs }: EvidenceView): void {
  store.chosen.value = nameOf(node);
  store.playback.seek(trueUs);
}

export function Verdicts() {
  const wallUs = store.hello.value?.wallUs ?? 0;
  const verdicts = (store.shown.value?.verdicts ?? []).toSorted((a, b) => severityOrder.indexOf(a.verdict) - severityOrder.indexOf(b.verdict));
  return (
    <section class="panel verdicts" aria-labelledby="verdicts-title">
      <div class="panel-head">
        <h2 id="verdicts-title">
          Verdicts <span class="soft">{summariseVerdicts(verdicts.map(({ verdict }) => verdict))}</span>
        </h2>
      </div>
      <ul>
        {verdicts.map(({ rule, verdict, detail, evidence = [] }) => {
          const { shape: Shape, tone, text } = words[verdict];
          return (
            <li key={rule} class={tone}>
              <Shape />
              <strong>{rule}</strong> <span class="word">{text}</span>
              {Object.hasOwn(rules, rule) && (
                <span class="demands">
                  {rules[rule]?.statement} <span class="soft">{rules[rule]?.source}</span>
                </span>
              )}
              {detail !== '' && <span class="detail">{shortTerms(detail)}</span>}
              {evidence.length > 0 && (
                <span class="evidence">
                  {evidence.map((item) => (
                    <button key={`${item.node} ${item.incarnation} ${item.seq} ${item.kind}`} type="button" onClick={() => showEvidence(item)}>
                      {nameOf(item.node)}: {item.kind} <span class="soft">{timeOfDay(wallUs + item.trueUs, east())}</span>
                    </button>
                  ))}
                </span>
              )}
            </li>
          );
        })}
        {verdicts.length === 0 && <li class="plain">No invariant has been checked yet.</li>}
      </ul>
    </section>
  );
}
