/** The Verdicts view: what is violated, what was violated earlier and what holds, beside the faults that led to it. */

import { useLayoutEffect } from 'preact/hooks';
import { type Problem, splitByStanding } from '../../../../shared/checkers/standing.ts';
import type { Verdict } from '../../../../shared/checkers/verdict.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { withoutOutdated } from '../../../../shared/monitor/sentences/alerts.ts';
import { skippedVerdictsOf, summarisedProblemsOf } from '../../../../shared/monitor/sentences/caveats.ts';
import type { Tone } from '../../../../shared/monitor/sentences/events.ts';
import { currentStatusSentence } from '../../components/panels/status-panel.tsx';
import { ageOf, Invariant, Violation } from '../../components/panels/verdict-item.tsx';
import { enterVerdicts, followLink } from '../../components/panels/verdict-links.ts';
import { useCoarseInstant } from '../../components/pictures/picture.tsx';
import { StatusIcon, statusIcons } from '../../components/widgets/icons.tsx';
import { verdictLineOf } from '../../data/analysis/summary-lines.ts';
import { canShowInstant } from '../../data/control/past-links.ts';
import { effectInstantOf } from '../../data/history/effect-instant.ts';
import { nameOf, store } from '../../data/state/model.ts';
import { violationTitleOf } from '../../text/violation-titles.ts';
import { type Effects, groupByCause } from './effects.ts';
import { type Incident, incidentsAt } from './incidents.ts';
import './verdicts.css';

export function Verdicts() {
  // This hook also keeps the displayed state up to date, which no playback control does in this view.
  const atUs = useCoarseInstant();
  useLayoutEffect(enterVerdicts, []);
  const incidents = incidentsAt(store, atUs, nameOf);
  const state = store.shown.value;
  if (state === undefined) return null;
  const { atRisk, held } = splitByStanding(withoutOutdated(state));
  const problems = summarisedProblemsOf(state);
  const { text, tone } = verdictLineOf(state);
  const risks = atRisk.map(describeCauseOf);
  const undecided = problems.flatMap(({ when, of }) => (when === 'undecided' ? of : []));
  const skipped = skippedVerdictsOf(state);
  const earlier = problems.filter(({ when }) => when === 'earlier');
  const expected = earlier.filter(({ verdict }) => verdict === 'expected-violation');
  const subject = pluralise(held.length, held.length < state.verdicts.length ? 'other invariant' : 'invariant');
  return (
    <div class="verdicts-view">
      <section class="panel" aria-labelledby="verdicts-title">
        <h2 id="verdicts-title" class={tone}>
          <StatusIcon tone={tone} /> {text}
        </h2>
        <p class="soft">An invariant is a property that an algorithm guarantees while its assumptions hold.</p>
        <Violations title="Violated at the last check" problems={problems.filter(({ when }) => when === 'now')} />
        <Violations title="Violated earlier" problems={earlier.filter((problem) => !expected.includes(problem))} />
        <EarlierEffects groups={groupByCause(expected, incidents, nameOf)} />
        <Invariants
          tone="plain"
          verdicts={undecided}
          text={`${pluralise(undecided.length, 'invariant')} cannot be decided because ${describeCauseOf(undecided[0])}`}
        />
        <Invariants
          tone="plain"
          verdicts={skipped}
          text={`${pluralise(skipped.length, 'check was', 'checks were')} skipped`}
        />
        <Invariants
          tone="warn"
          verdicts={atRisk}
          text={`${pluralise(atRisk.length, 'invariant holds but is', 'invariants hold but are')} at risk, ${new Set(risks).size > 1 ? 'for example ' : ''}because ${risks[0]}`}
        />
        <Invariants
          tone={tone === 'good' ? 'good' : 'plain'}
          verdicts={held}
          isOpen={problems.every(({ when }) => when === 'undecided')}
          text={`${subject} ${held.length === 1 ? 'holds' : 'hold'}`}
        />
      </section>
      <Incidents incidents={incidents.slice(-maxIncidents)} />
    </div>
  );
}

const describeCauseOf = (verdict: Verdict | undefined): string =>
  verdict?.cause?.description ?? 'an assumption is broken';

const Violations = ({ title, problems }: { readonly title: string; readonly problems: readonly Problem[] }) =>
  problems.length === 0 ? null : (
    <section aria-label={title}>
      <h3>{title}</h3>
      {problems.map((problem) => (
        <Violation key={problem.of.rule} problem={problem} />
      ))}
    </section>
  );

/**
 * A verdict keeps only its latest expected violation, so a card may not have all that its fault did, and states no number.
 * The fault itself may still last.
 */
const EarlierEffects = ({ groups }: { readonly groups: readonly Effects[] }) =>
  groups.length === 0 ? null : (
    <section aria-label="Earlier violations, by fault">
      <h3>Earlier violations, by fault</h3>
      {groups.map(({ cause, atUs, problems }) => (
        <details key={`${atUs} ${cause}`} class="violation warn">
          <summary>
            <span class="line-1">
              <statusIcons.warn />
              <strong>{cause}</strong> {atUs !== undefined && <span class="when">{ageOf(atUs)}</span>}
            </span>{' '}
            <span class="effects">{problems.map(({ of }) => violationTitleOf(of.rule)).join('. ')}.</span>
          </summary>
          <div>
            {problems.map((problem) => (
              <Violation key={problem.of.rule} problem={problem} />
            ))}
          </div>
        </details>
      ))}
    </section>
  );

interface InvariantsProps {
  readonly tone: Tone;
  readonly text: string;
  readonly verdicts: readonly Verdict[];
  readonly isOpen?: boolean;
}

/** One line that opens a list of invariants. */
function Invariants({ tone, text, verdicts, isOpen = false }: InvariantsProps) {
  return verdicts.length === 0 ? null : (
    <details class={`invariants ${tone}`} open={isOpen}>
      <summary>
        <span class="line-1">
          <StatusIcon tone={tone} />
          {text}
        </span>
      </summary>
      {verdicts.map((verdict) => (
        <Invariant key={verdict.rule} verdict={verdict} />
      ))}
    </details>
  );
}

const maxIncidents = 10;

function Incidents({ incidents }: { readonly incidents: readonly Incident[] }) {
  const status = currentStatusSentence();
  return (
    <section class="panel incidents" aria-labelledby="incidents-title">
      <h2 id="incidents-title">What happened</h2>
      {status && incidents.length === 0 && <p class="soft">No faults or leader changes were recorded.</p>}
      <ol>
        {incidents.map(({ atUs, text, tone, events }) => (
          <li key={`${atUs} ${text}`} class={tone === 'bad' ? 'fault' : ''}>
            {canShowInstant(atUs) ? (
              <button
                type="button"
                class="link"
                title="Show this moment"
                onClick={() => followLink(effectInstantOf(store, events))}
              >
                {ageOf(atUs)}
              </button>
            ) : (
              <span>{ageOf(atUs)}</span>
            )}
            {text}
          </li>
        ))}
        {status && (
          <li class="present">
            <span>Now</span>
            {status.text}
          </li>
        )}
      </ol>
    </section>
  );
}
