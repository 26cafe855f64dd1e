/** The values of `--on`, and the phrase that the output uses for each. */

export const runtimeNames = ['simulator', 'processes', 'docker'] as const;
export type Runtime = (typeof runtimeNames)[number];

export const runtimePhrases: Readonly<Record<Runtime, string>> = {
  simulator: 'in the simulator',
  processes: 'as real processes',
  docker: 'in containers',
};
