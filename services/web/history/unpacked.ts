/** Takes the place of `time/packed.ts` in the site, whose runs are short and are told anew with every edit. */
export const packed =
  <T>(value: T) =>
  (): T =>
    value;
