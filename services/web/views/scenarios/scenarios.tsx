/**
 * The Scenarios view of a simulated cluster: the list of scenarios, or the run with its set-up, the user's changes and
 * its result, or two runs side by side.
 */

import { useEffect, useRef } from 'preact/hooks';
import { StatusPanel } from '../../components/panels/status-panel.tsx';
import { Topology } from '../../components/topology/topology.tsx';
import { chooseRun, comparison, isScenarioListOpen } from '../../data/simulation/source.ts';
import { isLecture } from '../../data/state/model.ts';
import { ComparisonTable, SideBySide } from './compare.tsx';
import { EditList } from './edit-list.tsx';
import { ModelCheckPanel } from './model-check.tsx';
import { RunResultPanel } from './run-result.tsx';
import { type OpenerProps, ScenarioList } from './scenario-list.tsx';
import { FileField, SetUp } from './set-up.tsx';
import './scenarios.css';

const RunButton = ({ experiment, children }: OpenerProps) => (
  <button type="button" onClick={() => chooseRun(experiment)}>
    {children}
  </button>
);

/** The list and the run replace each other, so the one that appears takes the keyboard focus. */
export function Scenarios() {
  const isListOpen = isScenarioListOpen.value;
  const wasListOpen = useRef(isListOpen);
  useEffect(() => {
    if (wasListOpen.current !== isListOpen) document.querySelector<HTMLElement>('main .switches-list')?.focus();
    wasListOpen.current = isListOpen;
  }, [isListOpen]);
  if (!isListOpen) return <Run />;
  return (
    <ScenarioList
      sentence="It is simulated in your browser, where you can add faults and undo them."
      Opener={RunButton}
    >
      <FileField />
      <button type="button" class="switches-list" onClick={() => (isScenarioListOpen.value = false)}>
        Show the current run
      </button>
    </ScenarioList>
  );
}

function Run() {
  if (comparison.value !== undefined)
    return (
      <>
        <SideBySide {...comparison.value} />
        <ComparisonTable {...comparison.value} />
      </>
    );
  return (
    <div class="with-stage lab tall">
      <Topology />
      <aside>
        <StatusPanel />
        {!isLecture.value && (
          <div class="panel bench">
            <SetUp />
            <EditList />
            <RunResultPanel />
            <ModelCheckPanel />
          </div>
        )}
      </aside>
    </div>
  );
}
