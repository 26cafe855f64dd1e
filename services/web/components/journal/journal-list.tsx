/** The journal's episodes, with the changes between them. One episode at a time is open, and shows its figures. */

import { useLayoutEffect, useMemo } from 'preact/hooks';
import { formatCount, pluralise } from '../../../../shared/core/text/plural.ts';
import type { Episode } from '../../../../shared/monitor/facts/episodes.ts';
import { maxChanges, maxEpisodes } from '../../../../shared/monitor/facts/journal.ts';
import { describeChangeInFull } from '../../../../shared/monitor/sentences/changes.ts';
import { damageSentence, describeGap } from '../../../../shared/monitor/sentences/gaps.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import type { NodeLabels } from '../../../../shared/monitor/steps/story.ts';
import { explainerOf } from '../../../../shared/monitor/steps/tell.ts';
import { openEpisodeId } from '../../data/control/past-links.ts';
import { pastTimeOfDay, store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { usePlayhead } from '../../data/state/use-playhead.ts';
import { LessonPicture } from '../panels/lesson-picture.tsx';
import { Working } from '../panels/step-screen.tsx';
import { StepThroughButton } from '../step-through/button.tsx';
import { useSize } from '../widgets/use-size.ts';
import './journal.css';

/** A simulated run is computed ahead of what the user has seen. */
const seenUntilUs = (): number => (isSimulated ? store.playback.live(performance.now()) : Number.POSITIVE_INFINITY);

const Time = ({ atUs }: { readonly atUs: number }) => <time>{pastTimeOfDay(atUs).slice(0, 8)}</time>;

/** With `kinds`, the list has only those episodes. */
export function JournalList({ kinds }: { readonly kinds?: readonly string[] }) {
  const { journal, hello } = store;
  const nodeLabels = useMemo(() => labelNodes(hello.value?.cluster ?? []), [hello.value]);
  const { episodes, changes, droppedEpisodes, droppedChanges, run } = journal;
  // The headline of a switch is the sentence of its change.
  const toldIds = new Set(episodes.flatMap((episode) => (episode.kind === 'switch' ? episode.cause.id : [])));
  const gaps = (run?.gaps ?? []).map((gap) => ({ ...gap, kind: 'gap', id: gap.fromUs }) as const);
  // A change comes before the episode that it causes, although a crash counts from the node's last report.
  const placeOf = ({ fromUs, cause }: Pick<Episode, 'fromUs'> & Partial<Pick<Episode, 'cause'>>): number =>
    Math.max(fromUs, cause?.fromUs ?? fromUs);
  const entries = [...gaps, ...changes.filter(({ id }) => !toldIds.has(id)), ...episodes]
    .filter((entry) => kinds?.includes(entry.kind) ?? true)
    .sort((a, b) => placeOf(a) - placeOf(b));
  const count = usePlayhead(() => {
    const untilUs = seenUntilUs();
    return entries.findLastIndex(({ fromUs }) => fromUs <= untilUs) + 1;
  }, [episodes, changes, run]);
  usePlayhead(
    () => journal.episodes !== episodes || journal.changes !== changes || journal.run !== run,
    [episodes, changes, run],
  );
  return (
    <section class="journal" tabIndex={0} aria-labelledby="history-title">
      <ol>
        {entries
          .slice(0, count)
          .reverse()
          .map((entry) =>
            'cause' in entry ? (
              <EpisodeItem key={entry.id} episode={entry} nodeLabels={nodeLabels} />
            ) : (
              <li key={`change ${entry.id}`} class="change">
                <Time atUs={entry.fromUs} />
                {entry.kind === 'gap' ? describeGap(entry) : describeChangeInFull(entry, nodeLabels.nameOf)}
              </li>
            ),
          )}
      </ol>
      {count === 0 && <p class="soft">Nothing has happened yet.</p>}
      {run?.isDamaged && <p class="soft dropped">{damageSentence}</p>}
      <Dropped count={droppedEpisodes} noun="episode" limit={maxEpisodes} />
      <Dropped count={droppedChanges} noun="change" limit={maxChanges} />
    </section>
  );
}

const Dropped = ({ count, noun, limit }: { readonly count: number; readonly noun: string; readonly limit: number }) =>
  count === 0 ? null : (
    <p class="soft dropped">
      Lockstep keeps {formatCount(limit)} {noun}s, so it has dropped {pluralise(count, `older ${noun}`)}.
    </p>
  );

interface EpisodeProps {
  readonly episode: Episode;
  readonly nodeLabels: NodeLabels;
}

function EpisodeItem({ episode, nodeLabels }: EpisodeProps) {
  const isOpen = openEpisodeId.value === episode.id;
  const headline = useMemo(() => explainerOf(episode).headline(episode, nodeLabels), [episode, nodeLabels]);
  return (
    <li class="episode">
      <button
        type="button"
        class="headline"
        aria-expanded={isOpen}
        onClick={() => (openEpisodeId.value = isOpen ? undefined : episode.id)}
      >
        <Time atUs={episode.fromUs} />
        <span>{headline}</span>
      </button>
      {isOpen && <Figures episode={episode} nodeLabels={nodeLabels} headline={headline} />}
    </li>
  );
}

function Figures({ episode, nodeLabels, headline }: EpisodeProps & { readonly headline: string }) {
  const [box, { width }] = useSize<HTMLDivElement>();
  const explainer = explainerOf(episode);
  const figures = useMemo(
    () => (width > 0 ? explainer.figures(episode, nodeLabels, width) : []),
    [episode, nodeLabels, width],
  );
  const hasFigures = figures.length > 0;
  useLayoutEffect(() => box.current?.parentElement?.scrollIntoView({ block: 'nearest' }), [hasFigures]);
  const members = nodeLabels.nodes.filter(({ role }) => role === 'member').length;
  return (
    <div class="figures" ref={box} style={{ '--lanes': members }}>
      <StepThroughButton tell={() => explainer.story(episode, nodeLabels, width)} />
      {figures.map(({ text, picture, working, note }, i) => (
        <figure key={i}>
          {text !== `${headline}.` && <figcaption>{text}</figcaption>}
          <LessonPicture picture={picture} label={`Diagram: ${text}`} isPart />
          <Working lines={working} />
          {note && <p class="soft">{note}</p>}
        </figure>
      ))}
    </div>
  );
}
