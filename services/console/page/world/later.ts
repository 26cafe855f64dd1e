/** What the worker fetches once a cluster is at work: together these are smaller than apart. */
export { scenarios } from '../../../../shared/scenarios/index.ts';
export { Recording } from './recording.ts';
export { search } from './search.ts';
