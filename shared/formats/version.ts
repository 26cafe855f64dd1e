/** The newest version of each stored format that the command line and the web UI share. */

export interface Format {
  /** In JSON, the value of the key `format`. In YAML, the key whose value is the version. */
  readonly id: string;
  /** The name of such a file in error messages. */
  readonly noun: string;
  /** The newest version that this build writes. It reads every version from 1 up to this one. */
  readonly version: number;
}

export const historyFormat = { id: 'lockstep-history', noun: 'history', version: 7 } as const satisfies Format;
export const scenarioFormat = { id: 'lockstep', noun: 'scenario', version: 7 } as const satisfies Format;
export const assignmentFormat = { id: 'lockstep-assignment', noun: 'assignment', version: 4 } as const satisfies Format;
export const savedRunFormat = { id: 'lockstep-run', noun: 'run', version: 5 } as const satisfies Format;
export const savedWorkFormat = { id: 'lockstep-work', noun: 'zip file', version: 3 } as const satisfies Format;
/** What the zip file of saved work has beside its programs and their libraries. */
export const savedWorkNames = {
  list: 'lockstep-work.json',
  otherTexts: 'other-texts',
  morePrograms: 'more-programs',
} as const;
export const assignmentUrlFormat = {
  id: 'lockstep-assignment-url',
  noun: 'assignment',
  version: 1,
} as const satisfies Format;

/** Returns an error message if this build cannot read `version`. */
export function versionError({ noun, version: newest }: Format, version: unknown): string | undefined {
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1)
    return `the format version of this ${noun} is ${JSON.stringify(version)?.slice(0, 40) ?? 'missing'}; expected a number from 1 to ${newest}`;
  if (version <= newest) return undefined;
  return `this ${noun} has format version ${version}, but this Lockstep reads versions 1 to ${newest}. Update Lockstep to open it.`;
}
