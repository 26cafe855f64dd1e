import { useMemo } from 'preact/hooks';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { Language } from '../../coursework/program-runner/messages.ts';
import { findRepeatedMethods } from './repeated-methods.ts';

interface Props {
  readonly text: string;
  readonly language: Language;
  readonly goToLine: (line: number) => void;
}

/** Names only the first repeated method, so that the editor keeps its space. */
export function RepeatedMethodNote({ text, language, goToLine }: Props) {
  const [repeated] = useMemo(() => findRepeatedMethods(text, language), [text, language]);
  if (repeated === undefined) return null;
  const { name, lines } = repeated;
  const lastLine = Math.max(...lines);
  return (
    <p class="error-box warn" role="status">
      <span>
        <code>{name}</code> is defined {lines.length === 2 ? 'twice' : `${lines.length} times`}, in lines{' '}
        {formatAll(lines.map(String))}. Only the last one is used, so keep just the one that you want.
      </span>
      <button type="button" onClick={() => goToLine(lastLine)}>
        Go to line {lastLine}
      </button>
    </p>
  );
}
