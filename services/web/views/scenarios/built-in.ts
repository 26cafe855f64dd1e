/**
 * The names and titles of the built-in scenarios, by topic. The build inserts them (services/web/vite.config.ts),
 * because an import of the scenarios themselves would add their algorithms to the page's first download.
 */
declare const SCENARIO_TOPICS: readonly {
  readonly title: string;
  readonly scenarios: readonly { readonly name: string; readonly title: string }[];
}[];

export const scenarioTopics = SCENARIO_TOPICS;
