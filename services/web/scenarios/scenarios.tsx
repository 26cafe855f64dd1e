/**
 * The Scenarios view of a simulated run: its set-up, the user's changes, the result, and comparison with another run.
 */

import { AsideNotes } from '../components/panels/aside-notes.tsx';
import { StatusPanel } from '../components/panels/status-panel.tsx';
import { Topology } from '../components/topology/topology.tsx';
import { comparedExperiment } from '../simulation/source.ts';
import { isLecture } from '../state/model.ts';
import { ComparisonTable, SideBySide } from './compare.tsx';
import { EditList } from './edit-list.tsx';
import { ModelCheckPanel } from './model-check.tsx';
import { RunResultPanel } from './run-result.tsx';
import { SetUp } from './set-up.tsx';
import './scenarios.css';

export function Lab() {
  if (comparedExperiment.value !== undefined)
    return (
      <>
        <SideBySide />
        <ComparisonTable />
      </>
    );
  return (
    <div class="with-stage lab tall">
      <Topology />
      <aside>
        <AsideNotes />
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
