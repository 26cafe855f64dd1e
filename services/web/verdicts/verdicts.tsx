/** The Verdicts view: the result of checking each invariant against the history so far. */
import type { EvidenceView } from '../../console/protocol/live-frames.ts';
import { verdictStyles } from '../components/widgets/verdict-styles.ts';
import { nameOf, store, utcOffsetMinutes } from '../state/model.ts';
import { withMessageNames } from '../text/algorithms.ts';
import { formatTimeOfDay, shortenTerms } from '../text/format.ts';
import { invariantDescriptions } from '../text/invariants.ts';

function summariseVerdicts(verdicts: readonly (keyof typeof verdictStyles)[]): string {
  const holding = verdicts.filter((verdict) => verdict === 'holds').length;
  if (holding < verdicts.length)
    return `${holding} of ${verdicts.length} invariants hold, checked against the recorded history`;
  return holding === 0
    ? 'checked against the recorded history'
    : `all ${holding} invariants hold, checked against the recorded history`;
}

const severityOrder = Object.keys(verdictStyles);

/** Shows the time of an event that is evidence for a verdict, and selects the event's node. */
function showEvidence({ node, trueUs }: EvidenceView): void {
  store.chosen.value = nameOf(node);
  store.playback.seek(trueUs);
}

export function Verdicts() {
  const wallUs = store.hello.value?.wallUs ?? 0;
  const verdicts = (store.shown.value?.verdicts ?? []).toSorted(
    (a, b) => severityOrder.indexOf(a.verdict) - severityOrder.indexOf(b.verdict),
  );
  return (
    <section class="panel verdicts" aria-labelledby="verdicts-title">
      <div class="panel-head">
        <h2 id="verdicts-title">
          Verdicts <span class="soft">{summariseVerdicts(verdicts.map(({ verdict }) => verdict))}</span>
        </h2>
      </div>
      <p class="soft">
        Each invariant depends on assumptions, for example that no message is lost.{' '}
        <strong>Violated, as expected</strong>: an assumption was broken and the invariant failed.{' '}
        <strong>At risk</strong>: an assumption was broken, but the invariant has not failed. <strong>Bug</strong>: it
        failed although its assumptions held. <strong>Inconclusive</strong>: the recorded events are not enough to
        decide.
      </p>
      <ul>
        {verdicts.map(({ rule, verdict, detail, evidence = [] }) => {
          const { shape: Shape, tone, text } = verdictStyles[verdict];
          return (
            <li key={rule} class={tone}>
              <Shape />
              <strong>{rule}</strong> <span class="word">{text}</span>
              {Object.hasOwn(invariantDescriptions, rule) && (
                <span class="demands">
                  {invariantDescriptions[rule]?.statement}{' '}
                  <span class="soft">({invariantDescriptions[rule]?.source})</span>
                </span>
              )}
              {detail !== '' && <span class="detail">{withMessageNames(shortenTerms(detail))}</span>}
              {evidence.length > 0 && (
                <span class="evidence">
                  {evidence.map((item) => (
                    <button
                      key={`${item.node} ${item.incarnation} ${item.seq} ${item.kind}`}
                      type="button"
                      onClick={() => showEvidence(item)}
                    >
                      {nameOf(item.node)}: {item.kind}{' '}
                      <span class="soft">{formatTimeOfDay(wallUs + item.trueUs, utcOffsetMinutes())}</span>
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
