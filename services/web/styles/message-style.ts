/** How messages are told apart where there is no room for their names: by the colour of their family, and a shape for what they are. */
import type { Purpose } from '../../../shared/model/descriptor.ts';
import { purposeOf, senderOf } from '../text/algorithms.ts';

export const families = ['clock', 'election', 'lock', 'ledger'] as const;
export type Family = (typeof families)[number];
export type Shape = 'request' | 'answer' | 'order' | 'token';

/** What is none of these answers something. */
const shapes: Readonly<Partial<Record<Purpose, Shape>>> = {
  request: 'request',
  renewal: 'request',
  announcement: 'order',
  release: 'order',
  inquiry: 'order',
  token: 'token',
};

export const familyOf = (kind: string): Family => senderOf(kind)?.family ?? 'ledger';
export const shapeOf = (kind: string): Shape => shapes[purposeOf(kind)] ?? 'answer';
