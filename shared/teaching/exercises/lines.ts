import { asOnSheet, corrected, type SheetWording } from '../../scenarios/catalog/sheet-wording.ts';
import type { Answer } from './types.ts';

/** Writes an answer's output twice: for the terminal, and for the worked answer. */
export const inBothWordings = (
  write: (wording: SheetWording) => readonly string[],
): Pick<Answer, 'lines' | 'workedLines'> => ({ lines: write(asOnSheet), workedLines: write(corrected) });

/** A worked answer shows a date only if the student typed one. */
export const withTypedDate = (wording: SheetWording, midnightUs: number | undefined): SheetWording =>
  midnightUs === undefined ? wording : { ...wording, hasDate: true };
