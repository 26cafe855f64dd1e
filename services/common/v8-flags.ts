/** Sets flags of V8, the JavaScript engine. A flag only tunes the speed or the memory use, so the program also works without it. */
import { setFlagsFromString } from 'node:v8';

/** Call this only after the imports, because the compile cache is valid only for the flags with which it was filled. */
export function setV8Flags(flags: readonly string[]): void {
  // V8 prints an error for a flag that it does not know, and other versions may have other flags.
  if (process.versions.node.startsWith('24.')) for (const flag of flags) setFlagsFromString(flag);
}
