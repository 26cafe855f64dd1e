import type { KnownState } from '../../data/history/partial-state.ts';
import { clocks, store } from '../../data/state/model.ts';
import { StepThroughButton } from '../step-through/button.tsx';
import { type Correction, listUnadjusted } from './corrections.ts';
import type { Clock } from './explanation.ts';
import { hasStory, tellCorrection } from './story.ts';

export const clocksOf = (state: KnownState): readonly Clock[] =>
  clocks.value.flatMap(({ id, hue }) => state.nodes.filter((node) => node.id === id).map((node) => ({ ...node, hue })));

interface Props {
  readonly state: KnownState;
  readonly correction: Correction | undefined;
}

/** The button that steps through a correction. */
export function StepThroughCorrection({ state, correction }: Props) {
  if (!hasStory(correction)) return null;
  const tell = () => {
    const atUs = store.playback.at(performance.now());
    return tellCorrection(
      correction,
      clocksOf(state),
      correction.kind === 'round' ? listUnadjusted(store, correction, atUs) : [],
    );
  };
  return <StepThroughButton tell={tell} />;
}
