/** How the clocks came together: History's chart, and the arithmetic of the correction that moved them most. */

import { useMemo } from 'preact/hooks';
import type { Convergence } from '../../../../shared/monitor/facts/episodes.ts';
import { explainCorrection } from '../../../../shared/monitor/steps/clocks/explain.ts';
import {
  convergenceExplainer,
  convergenceUpTo,
  describeConvergence,
  drawSamples,
} from '../../../../shared/monitor/steps/clocks/explainer.ts';
import type { Explanation } from '../../../../shared/monitor/steps/clocks/explanation.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { LessonPicture } from '../../components/panels/lesson-picture.tsx';
import { Picture } from '../../components/pictures/picture.tsx';
import { StepThroughButton } from '../../components/step-through/button.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { store } from '../../data/state/model.ts';
import './convergence.css';

/** A longer calculation is cut to its first line. Step through has all of it. */
const maxLines = 11;

function Arithmetic({ explanation }: { readonly explanation: Explanation }) {
  const { subject, outcome, working, key, picture } = explanation;
  return (
    <div class="correction">
      <h3>
        {subject}: {outcome}
      </h3>
      <ul class={`arithmetic of-${picture?.kind}`}>
        {(working.length > maxLines ? working.slice(0, 1) : working).map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <p class="key">
        {picture?.kind === 'offsets' && `Offsets count from ${picture.reference}. `}
        {key}
      </p>
    </div>
  );
}

interface Props {
  readonly convergence: Convergence;
  readonly atUs: number;
  readonly invitation: string | undefined;
}

export function ConvergencePicture({ convergence, atUs, invitation }: Props) {
  const [box, { width }] = useSize<HTMLDivElement>();
  const cluster = store.hello.value?.cluster;
  const nodeLabels = useMemo(() => labelNodes(cluster ?? []), [cluster]);
  const shown = convergenceUpTo(convergence, atUs);
  const { title, ending, content } = useMemo(() => {
    const { opening, ending } = describeConvergence(shown, nodeLabels);
    const [correction] = shown.corrections;
    const content = (
      <>
        <LessonPicture picture={drawSamples(shown, nodeLabels)} label={opening} isPart />
        {correction && <Arithmetic explanation={explainCorrection(correction, nodeLabels)} />}
      </>
    );
    return { title: opening, ending, content };
  }, [shown, nodeLabels]);
  return (
    <Picture
      name="convergence"
      title={title}
      ageUs={atUs - convergence.fromUs}
      sentence={
        <>
          {ending} <strong>{invitation}</strong>
        </>
      }
      button={<StepThroughButton tell={() => convergenceExplainer.story(shown, nodeLabels, width)} />}
    >
      <div class="drawing" ref={box}>
        {content}
      </div>
    </Picture>
  );
}
