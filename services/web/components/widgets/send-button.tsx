/** The button for every command. It shows that its commands are working, and keeps the focus when it goes off. */
import type { ComponentProps } from 'preact';
import type { OperatorCommand } from '../../data/control/commands.ts';
import { requestAll } from '../../data/control/operator.ts';
import { isWorking } from '../../data/control/working.ts';

type Props = ComponentProps<'button'> & {
  /** Without a command, the button is off. */
  readonly commands: readonly OperatorCommand[];
  readonly reportsSuccess?: boolean;
  readonly onSent?: () => void;
};

export function SendButton({ commands, reportsSuccess = true, onSent, ...attributes }: Props) {
  const isOff = commands.length === 0;
  const isBusy = !isOff && commands.every(isWorking);
  const onClick = ({ detail }: MouseEvent): void => {
    // By the second click of a double click, this place may offer another command, such as to kill the next leader.
    if (isOff || isBusy || detail > 1) return;
    requestAll(commands, { reportsSuccess });
    onSent?.();
  };
  return <button {...attributes} type="button" aria-disabled={isOff || isBusy} aria-busy={isBusy} onClick={onClick} />;
}
