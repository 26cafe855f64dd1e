/** Buttons that inject a fault into a single message. The simulation runs again with that one change. */
import { simulatorApi } from '../../data/connection/api.ts';
import type { Message } from '../../data/history/messages.ts';
import { nameOf } from '../../data/state/model.ts';
import { selectMessage } from '../input/message-selection.ts';

const faultLabels = { drop: 'Drop it', delay: 'Delay it', duplicate: 'Duplicate it' } as const;

export function MessageFaultButtons({
  message: { kind, from, to, sentUs, delayUs, outcome },
}: {
  readonly message: Message;
}) {
  if (outcome !== 'received') return null;
  const injectFault = (command: string): void => {
    simulatorApi.addEdit?.(`${command} ${kind} ${nameOf(from)}:${nameOf(to)} ${delayUs}us`, sentUs);
    void selectMessage(undefined);
  };
  return (
    <>
      {Object.entries(faultLabels).map(([command, text]) => (
        <button key={command} type="button" onClick={() => injectFault(command)}>
          {text}
        </button>
      ))}
    </>
  );
}
