/**
 * Opens the history that `lockstep replay --web` serves. The query of the URL may name a time span to show, and a
 * family of messages, such as `election`.
 */

import { families } from '../../styles/message-style.ts';
import { fitDiagram } from '../state/diagram-span.ts';
import { store, view } from '../state/model.ts';
import { labErrors } from './errors.ts';
import { openFile } from './source.ts';

export async function openServedHistory(query: URLSearchParams): Promise<void> {
  const response = await fetch('history.jsonl').catch(() => undefined);
  if (response?.ok !== true) {
    labErrors.value = [
      'The history is not served here. Run lockstep replay FILE --web, and open the URL that it prints.',
    ];
    return;
  }
  const fromUs = Number(query.get('from'));
  const toUs = Number(query.get('until'));
  const family = families.find((name) => name === query.get('only'));
  const showSpan = (): void => {
    store.playback.seek(toUs);
    fitDiagram({ fromUs, toUs }, family && [family]);
  };
  const hasSpan = fromUs < toUs;
  // The span is shown in the space-time diagram, which not every view has.
  if (hasSpan) view.value = 'room';
  await openFile(
    new File([await response.blob()], query.get('history') || 'history.jsonl'),
    hasSpan ? showSpan : undefined,
  );
}
