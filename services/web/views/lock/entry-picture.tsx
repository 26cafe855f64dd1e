/** The diagram of one entry, or of the episode that the view keeps. */

import { useMemo } from 'preact/hooks';
import type { OrdinaryEntry } from '../../../../shared/monitor/facts/episodes.ts';
import { hasEntered } from '../../../../shared/monitor/journal/lock-record.ts';
import { entryExplainer } from '../../../../shared/monitor/steps/lock/entry.ts';
import { lockExplainers } from '../../../../shared/monitor/steps/lock/explainers.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import type { DiagramPicture, GroupPicture } from '../../../../shared/monitor/steps/pictures.ts';
import type { Explainer, StoryStep } from '../../../../shared/monitor/steps/story.ts';
import { KeyItem } from '../../components/pictures/key.tsx';
import { Picture } from '../../components/pictures/picture.tsx';
import { StepThroughButton } from '../../components/step-through/button.tsx';
import { fitFontSize, GroupDiagram, largeFontSizeFor, StepDiagram } from '../../components/widgets/step-diagram.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { isLecture, store } from '../../data/state/model.ts';
import { type KeptEpisode, showPresent } from './kept-episode.ts';

type Shown = OrdinaryEntry | KeptEpisode;

const explainers = { ...lockExplainers, entry: entryExplainer };
/** The view has one figure, which scrolls if it must. */
const anyWidth = Number.POSITIVE_INFINITY;

export function EntryPicture({ shown, nowUs }: { readonly shown: Shown; readonly nowUs: number }) {
  const [box, size] = useSize<HTMLDivElement>();
  const nodeLabels = labelNodes(store.hello.value?.cluster ?? []);
  const explainer: Explainer<Shown> = explainers[shown.kind];
  // A new object would draw the diagram again, and reset its scrolling.
  const figure = useMemo(() => explainer.figures(shown, nodeLabels, anyWidth)[0] as StoryStep, [JSON.stringify(shown)]);
  const picture = figure.picture as DiagramPicture | GroupPicture;
  const { lanes, arrows, bars } = picture.kind === 'groups' ? picture.diagram : picture;
  // The panel beside a crash has the rest of its headline.
  const title =
    shown.kind === 'crash'
      ? `Before and after ${nodeLabels.nameOf(shown.node)}’s crash`
      : explainer.headline(shown, nodeLabels);
  const normalSize = lanes.length > 7 ? 12 : 14;
  const fontSize = isLecture.value ? Math.max(normalSize, largeFontSizeFor(size, lanes.length)) : normalSize;
  const isEntry = shown.kind === 'entry';
  return (
    <Picture
      name="entry"
      title={title}
      ageUs={isEntry && !hasEntered(shown.subject) ? nowUs - shown.subject.requestUs : undefined}
      sentence={
        <>
          {figure.note} {!isEntry && 'Shown until your next action. '}
          {!isEntry && (
            <button type="button" class="link" onClick={showPresent}>
              Back to the present
            </button>
          )}
        </>
      }
      button={<StepThroughButton tell={() => explainer.story(shown, nodeLabels, size.width)} />}
    >
      <div class="drawing" style={{ '--lanes': lanes.length }} ref={box}>
        {picture.kind === 'groups' ? (
          <GroupDiagram
            picture={picture}
            label={title}
            fontSize={fitFontSize(picture, size.width, normalSize, fontSize)}
          />
        ) : (
          <StepDiagram diagram={picture} label={title} fontSize={fontSize} showsEnd={false} />
        )}
      </div>
      <p class="key">
        <span>time → (not to scale)</span>
        {bars.some(({ kind }) => kind === 'waits') && <KeyItem sample="wait" text="waiting" />}
        {!isEntry && <KeyItem sample="inside" text="holding the lock" />}
        {arrows.some(({ outcome }) => outcome === 'lost') && <KeyItem sample="lost" text="lost" />}
      </p>
    </Picture>
  );
}
