/** Distinguishes messages without labels: the line style shows the protocol family, and the shape shows the purpose. */

import type { Purpose } from '../../../shared/core/descriptor.ts';
import { programFamilyOf } from '../../../shared/core/message-names.ts';
import { familyLines } from '../../../shared/diagrams/palette.ts';
import { purposeOf, senderOf } from '../../../shared/monitor/sentences/algorithms.ts';

export const families = ['clock', 'election', 'lock', 'ledger'] as const;
export type Family = (typeof families)[number];
export type Shape = 'request' | 'answer' | 'order' | 'token';

export interface Line {
  /** The name of a colour. */
  readonly colour: string;
  readonly width: number;
}

/** Any other purpose is drawn as an answer. */
const shapes: Readonly<Partial<Record<Purpose, Shape>>> = {
  request: 'request',
  renewal: 'request',
  announcement: 'order',
  release: 'order',
  inquiry: 'order',
  token: 'token',
};

export const familyOf = (kind: string): Family => programFamilyOf(kind) ?? senderOf(kind)?.family ?? 'ledger';
export const lineOf = (kind: string): Line => familyLines[familyOf(kind)];
export const shapeOf = (kind: string): Shape => shapes[purposeOf(kind)] ?? 'answer';
