/** Saves a text or bytes as a file in the user's downloads. */
export function download(content: BlobPart, name: string, type: string): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  // Safari may first ask the user for permission, and reads the URL only afterwards.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
