/** The History view: the journal, or a table of the events that the page has, and a menu to save them. */

import { useSignal } from '@preact/signals';
import { JournalList } from '../../components/journal/journal-list.tsx';
import { Select } from '../../components/widgets/select.tsx';
import { openEpisodeId } from '../../data/control/past-links.ts';
import { allNodes, store } from '../../data/state/model.ts';
import { EventTable } from './event-table.tsx';
import { SaveHistory } from './save-history.tsx';

const scopes = { journal: 'episodes', events: 'all events', everything: 'all events and messages' } as const;
type Scope = keyof typeof scopes;

export function History() {
  const scope = useSignal<Scope>('journal');
  const text = useSignal('');
  const node = useSignal('');
  const isJournal = scope.value === 'journal';
  const findOpenEpisode = () => store.journal.episodes.find(({ id }) => isJournal && id === openEpisodeId.peek());
  return (
    <section class="panel history" aria-labelledby="history-title">
      <div class="panel-head">
        <h2 id="history-title">
          History <span class="soft">{!isJournal && 'up to the playhead, '}newest first</span>
        </h2>
        {!isJournal && (
          <>
            <input
              type="search"
              placeholder="Filter"
              aria-label="Filter"
              value={text.value}
              onInput={(e) => (text.value = e.currentTarget.value)}
            />
            <Select
              aria-label="Node"
              options={[['', 'all nodes'], ...allNodes.value.map(({ id, name }) => [`${id}`, name] as const)]}
              value={node.value}
              onChange={(id) => (node.value = id)}
            />
          </>
        )}
        <Select
          aria-label="Show"
          options={Object.entries(scopes)}
          value={scope.value}
          onChange={(name) => (scope.value = name as Scope)}
        />
        <SaveHistory findEpisode={findOpenEpisode} />
      </div>
      {isJournal ? (
        <JournalList />
      ) : (
        <EventTable text={text.value} node={node.value} hasMessages={scope.value === 'everything'} />
      )}
    </section>
  );
}
