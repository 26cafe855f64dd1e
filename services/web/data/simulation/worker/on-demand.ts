/**
 * Modules that the worker loads on demand. They are bundled into one file, which is smaller than three separate files.
 */
export { scenarios } from '../../../../../shared/scenarios/catalog/index.ts';
export { search } from '../experiment/search.ts';
export { Recording } from './recording.ts';
