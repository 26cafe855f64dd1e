/**
 * How work passes from a tab at `localhost` to a tab that it opens at the printed address. An iframe would not do,
 * because browsers give it a storage of its own, and a URL would leave a copy in the browser's history.
 *
 * The new tab says `ready`, and gets the `work`. Only when it says `stored` does the first tab remove its own copy,
 * and say `removed`.
 */
export type ToLocalhost = { readonly is: 'ready' | 'stored' };
export type FromLocalhost = Parcel | { readonly is: 'removed' };

export interface Parcel {
  readonly is: 'work';
  /** As from "Save my work". */
  readonly zip: Uint8Array<ArrayBuffer>;
  /** The stored texts that no zip file has. */
  readonly notes: string | undefined;
  readonly tabTexts: Readonly<Record<string, string | undefined>>;
  /** The parts of the URL that the student has asked for. */
  readonly search: string;
  readonly hash: string;
}

export function listenTo<Message>(tab: Window, origin: string, onMessage: (message: Message) => void): void {
  addEventListener('message', (event) => {
    if (event.origin === origin && event.source === tab) onMessage(event.data);
  });
}
