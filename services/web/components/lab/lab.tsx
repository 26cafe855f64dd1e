/** The Lab view of a simulated run: its set-up, the user's changes, the result, and comparison with another run. */

import { beside } from '../../simulation/source.ts';
import { isLecture } from '../../state/model.ts';
import { Now } from '../panels/now.tsx';
import { Stage } from '../topology/stage.tsx';
import { Beside, Compared } from './compare.tsx';
import { Done } from './done.tsx';
import { Guides, Told, telling } from './guide.tsx';
import { Outcome } from './outcome.tsx';
import { Search } from './search.tsx';
import { SetUp } from './set-up.tsx';
import './lab.css';

export function Lab() {
  if (beside.value !== undefined)
    return (
      <>
        <Beside />
        <Compared />
      </>
    );
  return (
    <div class="with-stage lab tall">
      <Stage />
      <aside>
        <Now />
        {telling.value !== undefined && <Told {...telling.value} />}
        {telling.value === undefined && !isLecture.value && (
          <div class="panel bench">
            <SetUp />
            <Done />
            <Outcome />
            <Search />
            <details open>
              <summary>Guided runs</summary>
              <Guides />
            </details>
          </div>
        )}
      </aside>
    </div>
  );
}
