/** What can be done to a single message: the run is played again, and nothing but this message fares differently. */
import { inPage } from '../../connection/api.ts';
import type { Message } from '../../history/messages.ts';
import { choose } from '../../input/choice.ts';
import { everybody } from '../../state/model.ts';

const deeds = { drop: 'Drop it', delay: 'Delay it', duplicate: 'Send it twice' } as const;

export function Meddle({ message: { kind, from, to, sentUs, delayUs, fate } }: { readonly message: Message }) {
  const nameOf = (id: number): string => everybody.value.find((node) => node.id === id)?.name ?? `${id}`;
  if (fate !== 'received') return null;
  const meddle = (verb: string): void => {
    inPage.command?.({ verb, args: [kind, `${nameOf(from)}:${nameOf(to)}`, `${delayUs}us`], atUs: sentUs });
    void choose(undefined);
  };
  return (
    <>
      {Object.entries(deeds).map(([verb, text]) => (
        <button key={verb} type="button" onClick={() => meddle(verb)}>
          {text}
        </button>
      ))}
    </>
  );
}
