import type { Decision } from '../../../../shared/monitor/facts/episodes.ts';
import { fitSpanUs } from '../../../../shared/monitor/journal/fits.ts';
import { explainCorrection } from '../../../../shared/monitor/steps/clocks/explain.ts';
import type { Explanation } from '../../../../shared/monitor/steps/clocks/explanation.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { StepThroughButton } from '../../components/step-through/button.tsx';
import { store } from '../../data/state/model.ts';
import { correctionAt } from './corrections.ts';

export const explainAt = (decision: Decision, atUs: number, spanUs?: number): Explanation =>
  explainCorrection(correctionAt(store, decision, atUs, spanUs), labelNodes(store.hello.peek()?.cluster ?? []));

/** The button that steps through a correction. A refusal has no steps. */
export function StepThroughCorrection({ decision }: { readonly decision: Decision | undefined }) {
  if (decision === undefined || decision.kind === 'refusal') return null;
  const nowUs = (): number => Math.max(store.playback.at(performance.now()), store.shownUs());
  return <StepThroughButton tell={() => explainAt(decision, nowUs(), fitSpanUs).story} />;
}
