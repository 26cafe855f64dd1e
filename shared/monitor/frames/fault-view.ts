/** An active fault that an operator injected. */
export interface FaultView {
  readonly id: number;
  readonly verb: string;
  /** The command's arguments, without the duration. */
  readonly args: readonly (string | number)[];
  /** The true time of the console's last state before the fault. The fault began at most a tenth of a second later. */
  readonly sinceUs: number;
  /** The true time at which the fault expires; `null` if it lasts until it is undone. */
  readonly untilUs: number | null;
  /** The command that undoes the fault. */
  readonly undo: { readonly verb: string; readonly args: readonly (string | number)[] };
}

/**
 * An `--nth` fault affects only the nth matching message, and is sent to a node only once. If it were sent again, the
 * node would restart its count and apply the fault to a second message.
 */
export const isNth = ({ args }: FaultView): boolean => args.some((arg) => `${arg}`.startsWith('nth='));
