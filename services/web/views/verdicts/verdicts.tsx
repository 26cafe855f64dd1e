/** The Verdicts view: what is wrong now, what went wrong earlier and what holds, beside the faults that led to it. */

import { recurrenceGap } from '../../../../shared/checkers/limits.ts';
import { type Problem, problemsOf, splitByStanding } from '../../../../shared/checkers/standing.ts';
import type { Verdict } from '../../../../shared/checkers/verdict.ts';
import { isSilent } from '../../../../shared/core/node-state.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { describeCheckDelay } from '../../../console/protocol/caveats.ts';
import { isScramble } from '../../../console/protocol/highlights.ts';
import { currentStatusSentence } from '../../components/panels/status-panel.tsx';
import { statusIcons } from '../../components/widgets/icons.tsx';
import { nameOf, store } from '../../data/state/model.ts';
import { withMessageNames } from '../../text/algorithms.ts';
import type { Tone } from '../../text/event-sentences.ts';
import { useCoarseInstant } from '../overview/picture.tsx';
import { verdictLineOf } from '../overview/summary-lines.ts';
import { incidentsOf } from './incidents.ts';
import { ageOf, Invariant, showInstant, Violation } from './verdict-item.tsx';
import './verdicts.css';

const recurrenceNote = `These findings are updated once a second. A violation that repeats counts as “now” until ${recurrenceGap / 1e6} s have passed without it. An overlap in the critical section also counts while its cause lasts.`;

const silenceNote =
  'A paused or unreachable node does not count as crashed: it can still believe that it leads, or holds the lock.';

export function Verdicts() {
  const { nodes = [], verdicts = [], checkDelayUs = 0 } = store.shown.value ?? {};
  const { undecided, atRisk, held } = splitByStanding(verdicts);
  const problems = problemsOf(verdicts);
  const { text, tone } = verdictLineOf({ verdicts });
  const Icon = statusIcons[tone];
  const risks = atRisk.map(({ cause }) => cause?.description);
  const isScrambled = isScramble(store.highlights.convergences.at(store.shownUs()));
  const other = held.length < verdicts.length ? 'other ' : '';
  return (
    <div class="verdicts-view">
      <section class="panel" aria-labelledby="verdicts-title">
        <h2 id="verdicts-title" class={tone}>
          <Icon /> {text}
        </h2>
        <p class="soft">
          An invariant is a promise of an algorithm. It depends on assumptions, which a fault or a busy machine can
          break. It is listed once there is something to check, so the list can grow.{' '}
          {describeCheckDelay({ checkDelayUs })}
        </p>
        <Violations title="Wrong now" problems={problems.filter(({ when }) => when === 'now')} />
        {problems.some(({ when }) => when === 'now') && (
          <p class="soft">
            {nodes.some(({ state }) => isSilent(state)) && silenceNote} {recurrenceNote}
          </p>
        )}
        <Violations title="Wrong earlier" problems={problems.filter(({ when }) => when === 'earlier')} />
        {problems.some(({ when, of }) => when === 'earlier' && of.rule.startsWith('election.')) && (
          <p class="soft">Every election interrupts election.agreement, so it does not count as “wrong earlier”.</p>
        )}
        {isScrambled && problems.some(({ of }) => of.rule === 'clock.bound') && (
          <p class="soft">
            The clocks jumped one after another. So a “true offset” above can be from just before the leader’s clock
            jumped.
          </p>
        )}
        <Invariants
          tone="plain"
          verdicts={undecided}
          text={`${pluralise(undecided.length, 'invariant')} cannot be decided, because ${undecided[0]?.cause?.description}`}
        />
        <Invariants
          tone="warn"
          verdicts={atRisk}
          text={`${pluralise(atRisk.length, 'invariant holds, but is', 'invariants hold, but are')} at risk, ${new Set(risks).size > 1 ? 'for example ' : ''}because ${withMessageNames(risks[0] ?? 'an assumption is broken')}`}
        />
        <Invariants
          tone="good"
          verdicts={held}
          isOpen={problems.every(({ when }) => when === 'undecided')}
          text={`${pluralise(held.length, `${other}invariant`)} ${held.length === 1 ? 'holds' : 'hold'}`}
        />
      </section>
      <Incidents />
    </div>
  );
}

const Violations = ({ title, problems }: { readonly title: string; readonly problems: readonly Problem[] }) =>
  problems.length === 0 ? null : (
    <section aria-label={title}>
      <h3>{title}</h3>
      {problems.map((problem) => (
        <Violation key={problem.of.rule} problem={problem} />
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
  const Icon = statusIcons[tone];
  return verdicts.length === 0 ? null : (
    <details class={`invariants ${tone}`} open={isOpen}>
      <summary>
        <span class="line-1">
          <Icon />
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

function Incidents() {
  const status = currentStatusSentence();
  // This hook also keeps the displayed state up to date, which no playback control does in this view.
  const atUs = useCoarseInstant();
  const events = store.events.between(0, atUs);
  const incidents = incidentsOf(events, atUs, nameOf, store.setups.setupAt(events[0]?.trueUs ?? 0)).slice(
    -maxIncidents,
  );
  return (
    <section class="panel incidents" aria-labelledby="incidents-title">
      <h2 id="incidents-title">What happened</h2>
      {incidents.length === 0 && <p class="soft">This page has seen no fault and no change of leader lately.</p>}
      <ol>
        {incidents.map(({ atUs, text, tone }) => (
          <li key={`${atUs} ${text}`} class={tone}>
            <button type="button" title="Show this instant in the Cluster view" onClick={() => showInstant(atUs)}>
              {ageOf(atUs)}
            </button>
            {text}
          </li>
        ))}
        <li class="present">
          <span>Now</span>
          {status?.text}
        </li>
      </ol>
    </section>
  );
}
