/**
 * Asks somebody outside to do something to a node, over any line that carries messages: the launcher that started this process, or a
 * helper on the host of the containers.
 */
import type { Act, OutsideVerb, Result } from './outside.ts';

/** What the console asks, and what it hears in answer. */
export interface ActMessage {
  readonly type: 'act';
  readonly id: number;
  readonly verb: OutsideVerb;
  readonly node: string;
  /** In microseconds: after that it is undone. */
  readonly lasts?: number;
}
export interface ActedMessage extends Result {
  readonly type: 'acted';
  readonly id: number;
}

export interface ActLine {
  readonly act: Act;
  /** To be called with each message that comes in; all but answers are left alone. */
  hear(message: unknown): void;
  /** Nobody answers any more. */
  lost(): void;
}

const answerMs = 15_000;

/** `who` is named where no answer comes. */
export function actLine(who: string, say: (message: ActMessage) => void): ActLine {
  const waiting = new Map<number, (result: Result) => void>();
  let asked = 0;
  return {
    act: (verb, node, lasts) =>
      new Promise((resolve) => {
        asked += 1;
        const id = asked;
        const late = setTimeout(() => finish({ ok: false, error: `${who} does not answer` }), answerMs);
        const finish = (result: Result): void => {
          clearTimeout(late);
          waiting.delete(id);
          resolve(result);
        };
        waiting.set(id, finish);
        say({ type: 'act', id, verb, node, ...(lasts === undefined ? {} : { lasts }) });
      }),
    hear(message) {
      const { type, id, ok, error } = (message ?? {}) as Partial<ActedMessage>;
      if (type !== 'acted' || id === undefined || ok === undefined) return;
      waiting.get(id)?.(error === undefined ? { ok } : { ok, error });
    },
    lost() {
      for (const finish of waiting.values()) finish({ ok: false, error: `${who} is gone` });
    },
  };
}
