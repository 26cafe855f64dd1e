/**
 * Whether the cluster is simulated in the browser. That is always so on the static site, which has no console, and otherwise if the URL contains a
 * run.
 */
import { parseUrlState } from './url-state.ts';

export const isSimulated = import.meta.env.MODE === 'site' || parseUrlState(location.hash).run !== undefined;
