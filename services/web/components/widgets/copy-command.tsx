/** Shows the shell command that kills or restarts the selected node, with a Copy button. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { copyText } from '../../input/clipboard.ts';
import { store } from '../../state/model.ts';
import { placeOf, shellCommandFor } from '../../text/commands.ts';

export function CopyCommand({ node, up }: { readonly node: string; readonly up: boolean }) {
  const code = useRef<HTMLElement>(null);
  const copied = useSignal('');
  const command = shellCommandFor(store.hello.value, up ? 'kill' : 'restart', node);

  async function copy(): Promise<void> {
    if (await copyText(command)) copied.value = command;
    else if (code.current !== null) getSelection()?.selectAllChildren(code.current);
  }

  return (
    <div class="copy-line">
      <span class="note">Type {placeOf(command)}:</span>
      <code ref={code}>{command}</code>
      <button type="button" onClick={() => void copy()} aria-label={`Copy: ${command}`}>
        {copied.value === command ? 'Copied' : 'Copy'}
      </button>
    </div>
  );
}
