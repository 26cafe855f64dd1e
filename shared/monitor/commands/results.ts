/** What a command answers, on a live cluster and on one that is simulated in a browser. */

export interface Result {
  readonly ok: boolean;
  readonly error?: string;
  /** What the user can type on the host, if the console cannot execute the command itself. */
  readonly shellCommand?: string;
  /** The fault's number, which `heal` takes to revert it. */
  readonly fault?: number;
  /** The member that `kill holder` has killed. */
  readonly holder?: string;
  /** The clock steps that the command `scramble` applied. */
  readonly steps?: readonly { readonly node: string; readonly byUs: number }[];
}

export interface CommandOutcome extends Result {
  /** `false` if the command is invalid, for example if its name or its node is unknown. Nothing was executed. */
  readonly understood: boolean;
  /** The term has changed since the operator saw it, so nothing was executed. */
  readonly outdated?: true;
}

/** The errors of a command that did not reach its node, or got no reply. */
export const deliveryErrorsOf = (name: string): { readonly down: string; readonly silent: string } => ({
  down: `${name} is down`,
  silent: `${name} does not answer`,
});

/** The errors of a process command that does not suit the state of the process. */
export const processErrorsOf = (name: string): { readonly notRunning: string; readonly notPaused: string } => ({
  notRunning: `${name} is not running`,
  notPaused: `${name} is not paused`,
});

/** A member's answer to the command `stay`, until it has entered the critical section. */
export const notInsideYet = 'not inside yet';

/** A node that has not replied to a command within this time does not answer. */
export const commandTimeoutMs = 3_000;
