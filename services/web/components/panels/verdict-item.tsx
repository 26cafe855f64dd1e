/** One invariant in the Verdicts view. Its statement, its assumption and its evidence open on a click. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Problem } from '../../../../shared/checkers/standing.ts';
import {
  causesOf,
  type Evidence,
  type Judgement,
  nameCauses,
  type Verdict,
} from '../../../../shared/checkers/verdict.ts';
import { type Assumption, assumptions } from '../../../../shared/core/assumptions.ts';
import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { isSkipped } from '../../../../shared/monitor/sentences/caveats.ts';
import { toLogSentence, toWebSentence } from '../../../../shared/monitor/sentences/events.ts';
import { canShowInstant } from '../../data/control/past-links.ts';
import { nameOf, store, timeOfDay } from '../../data/state/model.ts';
import { invariantDescriptions } from '../../text/invariants.ts';
import { violationTitleOf } from '../../text/violation-titles.ts';
import { formatAge } from '../pictures/picture.tsx';
import { StatusIcon } from '../widgets/icons.tsx';
import { verdictStyles } from '../widgets/verdict-styles.ts';
import { followLink, reopenEvidence } from './verdict-links.ts';

export const ageOf = (atUs: number): string => formatAge(store.shownUs() - atUs);

/** An invariant that is violated now, or was violated earlier. */
export function Violation({ problem }: { readonly problem: Problem }) {
  const { verdict, atUs, severity, when, of } = problem;
  const { rule, under, summary } = of;
  const { text } = verdictStyles[verdict];
  const tone = severity === 'bad' ? 'bad' : 'warn';
  const isPast = when === 'earlier';
  return (
    <Item
      verdict={of}
      judgement={problem}
      className={`violation ${tone} ${severity === 'good' ? '' : 'is-urgent'}`}
      summary={
        <>
          <span class="line-1">
            <StatusIcon tone={tone} />
            <strong>{violationTitleOf(rule)}</strong> <code>{rule}</code>{' '}
            <span class="when">
              {verdict === 'expected-violation' ? 'expected after a fault' : text}
              {isPast && under !== undefined && `, under ${titleOf(under)}`}
              {isPast && of.lastUs !== undefined && `, last seen ${ageOf(of.lastUs)}`}
            </span>
          </span>{' '}
          <span>
            {isPast && atUs !== undefined && `${(of.lastUs ?? atUs) > atUs ? 'For example, ' : ''}${ageOf(atUs)}: `}
            {problem.finding}.
          </span>{' '}
          <Cause {...problem} isPast={isPast} />
        </>
      }
    >
      <p>{statementOf(rule)}</p>
      {summary && <p>In total, {summary}.</p>}
    </Item>
  );
}

/** An invariant for which no violation was seen. */
export function Invariant({ verdict }: { readonly verdict: Verdict }) {
  const { tone } = verdictStyles[verdict.verdict];
  return (
    <Item
      verdict={verdict}
      judgement={verdict}
      className={`invariant ${tone}`}
      summary={
        <span class="line-1">
          <StatusIcon tone={tone} />
          <span>
            {statementOf(verdict.rule)} <code>{verdict.rule}</code>
          </span>
        </span>
      }
    >
      <p>
        {verdict.finding !== '' && `So far, ${verdict.finding}.`} <Cause {...verdict} />
      </p>
    </Item>
  );
}

const statementOf = (rule: string): string => invariantDescriptions[rule]?.statement ?? '';

export function Cause({ isPast, ...judgement }: Judgement & { readonly isPast?: boolean }) {
  const { verdict, cause } = judgement;
  if (cause === undefined)
    return verdict === 'bug' ? <span>No fault explains this: every assumption held.</span> : null;
  if (verdict !== 'inconclusive' && verdict !== 'at-risk')
    return <span class="soft">{nameCauses(judgement, { when: isPast ? ' at that time' : '' })}.</span>;
  const doubt = isSkipped(judgement) ? 'The check was skipped' : 'It is unclear whether this is a bug';
  return (
    <span class="soft">
      {verdict === 'inconclusive' ? `${doubt}, because` : 'But'} {cause.description}.
    </span>
  );
}

/** The released statements say "raw clock", which only the reference explains. */
const assumptionTexts: Readonly<Record<Assumption, string>> = {
  ...assumptions,
  'bounded-drift': 'no clock drifts faster than a known limit',
  'steady-rates': 'a clock’s drift changes only gradually',
  'continuous-clocks': 'no fault makes a clock jump',
};

interface ItemProps {
  readonly verdict: Verdict;
  readonly judgement: Judgement;
  readonly className: string;
  readonly summary: ComponentChildren;
  readonly children: ComponentChildren;
}

function Item({ verdict: { rule, evidence = [] }, judgement, className, summary, children }: ItemProps) {
  const source = invariantDescriptions[rule]?.source;
  const assumed = new Set(causesOf(judgement).map(({ assumption }) => assumptionTexts[assumption]));
  const details = useRef<HTMLDetailsElement>(null);
  useEffect(() => reopenEvidence(rule, details.current as HTMLDetailsElement), []);
  return (
    <details ref={details} class={className}>
      <summary>{summary}</summary>
      <div>
        {children}
        {assumed.size > 0 && <p>The check assumes that {[...assumed].join(', and that ')}.</p>}
        {evidence.map((item) => (
          <EvidenceLine key={`${item.node} ${item.incarnation} ${item.seq} ${item.kind}`} rule={rule} evidence={item} />
        ))}
        {source !== undefined && <p class="soft">Source: {source}</p>}
      </div>
    </details>
  );
}

/** Evidence names only an event's kind. Its sentence needs the event itself, which the page may not have. */
function describeEvidence({ node, kind, trueUs }: Evidence): string {
  const events = [...store.events.between(trueUs, trueUs), ...store.journal.changes.flatMap(({ events }) => events)];
  const event = events.find((one) => one.trueUs === trueUs && one.node === node && one.kind === kind);
  const text = event && (toLogSentence(event, nameOf) ?? toWebSentence(event, nameOf))?.text;
  return (
    text ??
    (kind === 'clock.line' || kind === 'clock.fault' ? `${nameOf(node)}’s clock` : `An event at ${nameOf(node)}`)
  );
}

function EvidenceLine({ rule, evidence }: { readonly rule: string; readonly evidence: Evidence }) {
  const { trueUs, node } = evidence;
  const line = (
    <>
      <time>{timeOfDay(trueUs)}</time> {describeEvidence(evidence)}
    </>
  );
  if (!canShowInstant(trueUs)) return <p>{line}</p>;
  return (
    <p>
      <button type="button" class="link" title="Show this moment" onClick={() => followLink(trueUs, { rule, node })}>
        {line}
      </button>
    </p>
  );
}
