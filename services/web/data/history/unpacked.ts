/**
 * Replaces `services/web/data/history/packed.ts` in the static site (the build of the web UI that has no console). The
 * site's runs are short and are recomputed after every edit, so packing would only cost time.
 */
export const packed =
  <T>(value: T) =>
  (): T =>
    value;
