import type { StateView } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { CommandResponse } from '../../connection/api.ts';

/** The cluster's answer to the command in an edit. */
export interface EditAnswer {
  readonly response: CommandResponse;
  /** The leader and its term just before the command. */
  readonly before?: Pick<StateView, 'leader' | 'term'>;
}
/** By the index of the edit. An edit has no answer until the run has reached it. */
export type EditAnswers = ReadonlyMap<number, EditAnswer>;

export const refusal = (error: string): EditAnswer => ({ response: { ok: false, error } });
