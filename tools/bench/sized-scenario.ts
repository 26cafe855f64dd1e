/** The scenario file with which the commands and the web UI are timed. */
export const scenarioOfSize = (size: number): string => `lockstep: 1
name: bench
nodes: 5
election: bully
mutex: central
span: ${30 * size}s
timeline: [10s kill master, 20s restart master]
`;
