/** Gives the sentences of events the web UI's number formats. */

import { formatAll } from '../../core/text/plural.ts';
import { type EventSentence, sentenceOf, type Tone } from '../../runtime/sentences/events.ts';
import type { Style } from '../../runtime/sentences/grammar.ts';
import type { ConsoleEvent } from '../frames/live-frames.ts';
import { formatSigned, formatTimeSpan } from './format.ts';

export type { Tone };

export interface Sentence {
  readonly text: string;
  readonly tone: Tone;
}

type NameOf = (id: unknown) => string;

export function toWebSentence(event: ConsoleEvent, nameOf: NameOf): EventSentence | undefined {
  const style: Style = {
    tense: 'past',
    nameOf,
    listNodes: (ids) => formatAll(ids.map(nameOf)),
    formatSpan: formatTimeSpan,
    formatSigned,
  };
  const sentence = sentenceOf(event, style);
  return (
    sentence && { ...sentence, text: sentence.text.replaceAll("'", '’'), brief: sentence.brief.replaceAll("'", '’') }
  );
}

function isHidden(event: ConsoleEvent): boolean {
  switch (event.kind) {
    // A refused switch is the result of its command.
    case 'node.silent':
    case 'node.heard':
    case 'node.unswitched':
    case 'mutex.requested':
    case 'mutex.written':
    case 'mutex.exited':
    case 'ledger.refused':
    case 'transaction.committed':
      return true;
    case 'ledger.accepted':
      return !event.stale;
    case 'berkeley.adjusted':
      return event.how !== 'step';
    default:
      return false;
  }
}

/** Returns the sentence for an event, or `undefined` if the event does not belong among a node's recent events. */
export function toLogSentence(event: ConsoleEvent, nameOf: NameOf): Sentence | undefined {
  const sentence = isHidden(event) ? undefined : toWebSentence(event, nameOf);
  if (sentence === undefined) return undefined;
  // The page shows each node's role and id elsewhere.
  const text = event.kind === 'node.started' ? sentence.brief : sentence.text;
  return { text, tone: sentence.tone };
}
