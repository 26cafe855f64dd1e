/** What the reader asks about an input that has two likely meanings. It is refused like any other mistake. */
import { formatAll } from '../../../core/text/plural.ts';
import type { Flag, Input } from '../fields.ts';
import { formatLength, halfDay } from '../format.ts';
import { quote, type Voice } from './voice.ts';

/** For each meaning, the new text of the fields that must change. A meaning that has no answer is left out. */
type Meanings = { meanings: readonly (Input | undefined)[] };

export const ntpOrder =
  'T1 is when the client sends, T2 when the server receives, T3 when it replies, and T4 when the reply arrives';

function describeFields(fields: Input, { literal, setting }: Voice, asked: Flag): string {
  const entries = Object.entries(fields) as [Flag, string][];
  const isOnlyAsked = entries.every(([flag]) => flag === asked);
  return formatAll(entries.map(([flag, text]) => (isOnlyAsked ? literal(text) : setting(flag, text))));
}

/** `write` gives the question, and then the words that lead to the advice on each meaning. */
const ask =
  <Detail>(write: (detail: Detail) => readonly string[]) =>
  (detail: Detail & Meanings, voice: Voice, flag: Flag): string => {
    const [question, ...cases] = write(detail);
    const advice = detail.meanings.flatMap((fields, i) =>
      fields === undefined ? [] : `${cases[i]}, write ${describeFields(fields, voice, flag)}`,
    );
    return `${question} ${advice.join('. ')}`;
  };

type Text = { text: string };

export const questions = {
  noon: ask(({ early, late, apartUs }: { early: string; late: string; apartUs: number }) => [
    `is ${early} after ${late}, or before it?`,
    `For ${formatLength(halfDay - apartUs)} after it`,
    `For ${formatLength(apartUs)} before it`,
  ]),
  'decimal-time': ask(({ text }: Text) => [
    `is ${text} a time of day, or a decimal number?`,
    'For times of day',
    'For decimal numbers',
  ]),
  'signed-clock': ask(({ text }: Text) => [
    `is ${text} an offset from the master's clock, or the value of a clock?`,
    'For offsets',
    'For values',
  ]),
  master: ask(({ named, first }: { named: string; first: string }) => [
    `is ${named} the master, or ${first}, which comes first?`,
    `For ${named}`,
    `For ${first}`,
  ]),
  'one-direction': ask(({ label }: { label: string }) => [
    `does the value of ${quote(label)} apply to one direction, or to both?`,
    'For one direction',
    'For both',
  ]),
  'whose-delay': ask(({ label }: { label: string }) => [
    `is ${quote(label)} the delay of the request, or of the reply?`,
    'For the request',
    'For the reply',
  ]),
  epochs: ask(() => ['does one clock count from 1900, as NTP does, and the other from 1970, as Unix does?', 'If so']),
  'ntp-order': ask(() => [
    `a reply is earlier than its request. Are the times in the wrong order? ${ntpOrder}.`,
    'If the order is right, as it can be in symmetric mode',
  ]),
  'zero-down': ask(() => [
    'does 0 mean that no process has crashed, or that process 0 has?',
    'For no process',
    'For process 0',
  ]),
  'highest-down': ask(({ name }: { name: string }) => [
    `are all processes running, or has the highest, ${name}, crashed?`,
    'If all are running',
    `If ${name} has crashed`,
  ]),
  'pair-order': ask(() => [
    'is a pair (id, timestamp), or (timestamp, id)?',
    'If the id comes first',
    'If the timestamp comes first',
  ]),
  'in-turn': ask(() => [
    'are the requests made one after another, or at the same time?',
    'For requests in this order',
    'For requests at the same time',
  ]),
  dots: ask(({ text }: Text) => [
    `are the dots in ${quote(text)} events, or ticks without an event?`,
    'For events',
    'For ticks',
  ]),
  'named-like-messages': ask(({ from, to }: { from: string; to: string }) => [
    `is there a message from ${from} to ${to}, or are these local events?`,
    'For messages',
    'For local events',
  ]),
};
