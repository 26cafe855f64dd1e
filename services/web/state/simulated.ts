/**
 * Whether the cluster is simulated in the browser. That is always so on the static site, which has no console, and otherwise if the URL contains a
 * run or names a served history.
 */
import { parseUrlState } from './url-state.ts';

export const hasServedHistory = import.meta.env.MODE !== 'site' && new URLSearchParams(location.search).has('history');
export const isSimulated = import.meta.env.MODE === 'site' || hasServedHistory || parseUrlState(location.hash).run !== undefined;
