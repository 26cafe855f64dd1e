/** A text as part of a URL: compressed with raw DEFLATE, and encoded as base64url. */

export async function compressForUrl(text: string): Promise<string> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  const bytes = new Uint8Array(await new Response(compressed).arrayBuffer());
  const encoded = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return encoded.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/**
 * Returns `undefined` if the text has more than `maxLength` characters. A short URL can expand a thousandfold, so
 * decompression stops at that limit. Throws if the data is damaged.
 */
export async function decompressFromUrl(data: string, maxLength: number): Promise<string | undefined> {
  const bytes = Uint8Array.from(atob(data.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
  const reader = new Blob([bytes])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  for (let text = ''; text.length <= maxLength; ) {
    const { done, value } = await reader.read();
    if (done) return text;
    text += value;
  }
  await reader.cancel();
  return undefined;
}
