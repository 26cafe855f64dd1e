/** The lab: what runs in the page, what was done to it, what came out, and the same beside it with something else. */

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
              <summary>Guided runs, with a question each</summary>
              <Guides />
            </details>
          </div>
        )}
      </aside>
    </div>
  );
}
