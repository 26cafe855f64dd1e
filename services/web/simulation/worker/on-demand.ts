/** Modules that the worker loads on demand. One chunk is smaller than three. */
export { scenarios } from '../../../../shared/scenario/catalog/index.ts';
export { search } from '../experiment/search.ts';
export { Recording } from './recording.ts';
