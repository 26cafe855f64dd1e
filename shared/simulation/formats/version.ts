/** The version marker that stored formats share: the keys `format` and `version`. */

export interface Format {
  /** The value of the key `format`. */
  readonly id: string;
  /** The name of such a file in error messages. */
  readonly noun: string;
  /** The newest version that this build writes. It reads every version from 1 up to this one. */
  readonly version: number;
}

export const historyFormat = { id: 'lockstep-history', noun: 'history', version: 6 } as const satisfies Format;
export const savedRunFormat = { id: 'lockstep-run', noun: 'run', version: 3 } as const satisfies Format;
export const savedWorkFormat = { id: 'lockstep-work', noun: 'zip file', version: 2 } as const satisfies Format;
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
