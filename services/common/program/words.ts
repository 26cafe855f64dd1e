/** Splits text into words, and removes the quotes around a word. `plainWord` matches a word without quotes. */
export function splitWords(text: string, plainWord = /\S+/): readonly string[] {
  const words = text.match(new RegExp(`"[^"]*"|'[^']*'|${plainWord.source}`, 'g')) ?? [];
  return words.map((word) => word.replace(/^(["'])(.*)\1$/s, '$2'));
}
