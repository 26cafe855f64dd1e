/** What the worker fetches once a cluster is at work: together these are smaller than apart. */
export { scenarios } from '../../../../shared/scenario/catalog/index.ts';
export { search } from '../experiment/search.ts';
export { Recording } from './recording.ts';
