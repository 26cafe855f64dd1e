/**
 * Type-level tests: a dashboard that Grafana would reject must not compile. `test/project/types.test.ts` runs the compiler
 * on this file.
 */
import type { Dashboard, Defaults, Link, Options, Override } from '../../../grafana/build/schema.ts';

export const rejected = [
  // @ts-expect-error an invalid value of an option
  { custom: { drawStyle: 'curve' } } satisfies Defaults<'timeseries'>,
  // @ts-expect-error an option of another kind of panel
  { showValue: 'never', colorMode: 'value' } satisfies Partial<Options<'state-timeline'>>,
  // @ts-expect-error a misspelt option in an override
  { id: 'custom.lineStile', value: { fill: 'dash' } } satisfies Override['properties'][number],
  // @ts-expect-error a link without its required fields
  { type: 'link', title: 'Console', url: '$console' } satisfies Link,
  // @ts-expect-error a field that no dashboard has
  { schemaVersion: 42, templating: {}, annotations: {}, panels: [], autoRefresh: '1s' } satisfies Dashboard,
];
