/**
 * All that an operator may do, while the switch is on: to the leader, to the chosen node, to links, and to what everybody runs. What
 * is in force stands behind it, with the time that it has left.
 */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { elect, enter, kill, pause, restart, resume, scramble, spells } from '../../control/deeds.ts';
import { armed, asked, can, doubted, perform, send } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { isPaused } from '../../text/faults.ts';
import { Ask } from '../widgets/ask.tsx';
import { AlgorithmsDialog } from './algorithms.tsx';
import { ClockDialog } from './clock.tsx';
import { InForce, undoAll } from './in-force.tsx';
import { listenToArmedKeys } from './keys.ts';
import { LinksDialog } from './links.tsx';
import { PartitionDialog } from './partition.tsx';
import { Toasts } from './toasts.tsx';
import { TroubleDialog } from './trouble.tsx';
import './operate.css';

export function Operate() {
  const leave = (): void => {
    asked.value = undefined;
  };
  useEffect(
    () =>
      listenToArmedKeys({
        k: killLeader,
        e: callElection,
        n: () => perform(enter(chosen())),
        p: () => (asked.value = { about: 'partition' }),
        b: undoAll,
      }),
    [],
  );
  if (can.value === null) return null;
  const node = store.selected.value ?? '';
  const question = asked.value;
  return (
    <>
      {armed.value && (
        <section class="operate" aria-label="Operate">
          <button type="button" onClick={killLeader} aria-keyshortcuts="k">
            Kill leader <kbd>k</kbd>
          </button>
          <button type="button" onClick={callElection} aria-keyshortcuts="e">
            Elect <kbd>e</kbd>
          </button>
          <button type="button" onClick={() => (asked.value = { about: 'partition' })} aria-keyshortcuts="p">
            Partition <kbd>p</kbd>
          </button>
          <button type="button" onClick={() => perform(scramble)} disabled={!store.shown.value?.leader}>
            Scramble clocks
          </button>
          <button type="button" onClick={() => (asked.value = { about: 'links' })}>
            Links
          </button>
          <button type="button" onClick={() => (asked.value = { about: 'algorithms' })}>
            Algorithms
          </button>
          <button type="button" onClick={() => (asked.value = { about: 'trouble' })}>
            Trouble
          </button>
          <NodeDeeds node={node} clock={() => (asked.value = { about: 'clock' })} />
          <InForce />
        </section>
      )}
      {question?.about === 'partition' && <PartitionDialog beyond={question.beyond} leave={leave} />}
      {question?.about === 'links' && <LinksDialog leave={leave} />}
      {question?.about === 'algorithms' && <AlgorithmsDialog leave={leave} />}
      {question?.about === 'trouble' && <TroubleDialog leave={leave} />}
      {question?.about === 'clock' && <ClockDialog node={node} leave={leave} />}
      <Doubt />
      <Toasts />
    </>
  );
}

const chosen = (): string => store.selected.peek() ?? '';

function killLeader(): void {
  const leader = store.shown.peek()?.leader;
  if (leader) perform(kill(leader));
}

/** By the chosen node, if it has a vote and is up, or else by the lowest that is. */
function callElection(): void {
  const members = (store.shown.peek()?.nodes ?? []).filter(({ role, up }) => role === 'member' && up);
  const caller = members.find(({ name }) => name === chosen()) ?? members[0];
  if (caller !== undefined) perform(elect(caller.name));
}

/** What can be done to the chosen node, as it is. */
function NodeDeeds({ node, clock }: { readonly node: string; readonly clock: () => void }) {
  const lasts = useSignal<string>('5s');
  const view = store.shown.value?.nodes.find(({ name }) => name === node);
  const stands = isPaused(store.shown.value, node);
  const resumable = can.value?.resume !== 'line';
  if (view === undefined) return null;
  return (
    <fieldset class="chosen" aria-label={`What is done to ${node}`}>
      <strong>{node}</strong>
      {view.up ? (
        <>
          <button type="button" onClick={() => perform(kill(node))}>
            Kill
          </button>
          <button type="button" onClick={() => perform(pause(node, lasts.value, resumable))}>
            Pause
          </button>
          <select aria-label="Pause for" value={lasts.value} onChange={(event) => (lasts.value = event.currentTarget.value)}>
            {spells.map(({ value, text }) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
          {view.role === 'member' && (
            <button type="button" onClick={() => perform(enter(node))} aria-keyshortcuts="n">
              Enter <kbd>n</kbd>
            </button>
          )}
          <button type="button" onClick={clock}>
            Clock
          </button>
        </>
      ) : (
        <button type="button" onClick={() => perform(stands ? resume(node) : restart(node))}>
          {stands ? 'Resume' : 'Restart'}
        </button>
      )}
    </fieldset>
  );
}

/** Where more is lost than a lesson, it is asked first. */
function Doubt() {
  const doubt = doubted.value;
  if (doubt === undefined) return null;
  return (
    <Ask title="Really?" does="Do it" answer={() => void send(doubt.deed)} leave={() => (doubted.value = undefined)}>
      <p>{doubt.why}</p>
    </Ask>
  );
}
