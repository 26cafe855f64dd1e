/** How a sentence refers to a field: as an option of the command line, or by its label in the web UI and the reports. */
import { type AnyExerciseName, type Flag, fieldOf } from '../fields.ts';

export interface Voice {
  /** `--down`, or `“Crashed”`. */
  field(flag: Flag): string;
  /** `--down none`, or `none in “Crashed”`. */
  setting(flag: Flag, value: string): string;
  /** Asks for a field not to be given. */
  omit(flag: Flag): string;
  /** A value that a shell must not split. */
  literal(value: string): string;
}

/** PowerShell would split an unquoted list at its commas. */
const quoteForShell = (value: string): string => (/^[\w:.=+-]+$/.test(value) ? value : `"${value}"`);

export const optionVoice: Voice = {
  field: (flag) => `--${flag}`,
  setting: (flag, value) => `--${flag} ${quoteForShell(value)}`,
  omit: (flag) => `leave out --${flag}`,
  literal: quoteForShell,
};

export function labelVoice(exercise: AnyExerciseName): Voice {
  const field = (flag: Flag): string => `“${fieldOf(exercise, flag).label}”`;
  return {
    field,
    setting: (flag, value) => `${value} in ${field(flag)}`,
    omit: (flag) => `leave ${field(flag)} empty`,
    literal: (value) => value,
  };
}

/** For each kind, the function that writes its sentence. */
type Writers = Readonly<Record<string, (detail: never, voice: Voice, flag: Flag) => string | readonly string[]>>;

/** The union of the kinds, each with the data that its sentence needs. */
export type DetailOf<W extends Writers> = {
  [Kind in keyof W]: { readonly kind: Kind } & Readonly<
    Parameters<W[Kind]> extends [] ? unknown : Parameters<W[Kind]>[0]
  >;
}[keyof W];

/** The tabs and lines of a pasted table are shown as spaces. */
export function quote(text: string): string {
  const line = text.replaceAll(/\s*[\t\n]\s*/g, ' ');
  return JSON.stringify(line.length > 40 ? `${line.slice(0, 40)}...` : line);
}
