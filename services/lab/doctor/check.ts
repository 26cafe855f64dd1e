/** One line of the output of `doctor`. */
import { adaptCommands } from '../../common/cli/invocation.ts';

type CheckStatus = 'ok' | 'warning' | 'problem';

/** Printed by `--json`: `what` is the requirement, `is` its status, and `says` the message. */
export interface DoctorCheck {
  readonly what: string;
  readonly is: CheckStatus;
  readonly says: string;
  /** Docker's own message, if it gave one. */
  readonly error?: string;
}

export const check = (requirement: string, status: CheckStatus, message: string, error: string = ''): DoctorCheck => ({
  what: requirement,
  is: status,
  says: adaptCommands(message),
  ...(error !== '' && { error }),
});
