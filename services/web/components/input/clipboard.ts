/**
 * Copies a text to the clipboard, and returns whether that succeeded. Call it directly in the handler of a click:
 * Safari refuses to copy after an `await`.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // The Clipboard API exists only on loopback or over TLS, so not on a console that a class opens over plain HTTP.
    return copyFromField(text);
  }
}

function copyFromField(text: string): boolean {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement('textarea'), { className: 'unseen', readOnly: true, value: text });
  field.style.position = 'fixed';
  document.body.append(field);
  field.focus({ preventScroll: true });
  field.select();
  const isCopied = document.execCommand('copy');
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  field.remove();
  return isCopied;
}
