/**
 * Whether the cluster is simulated in the browser. That is always so on the static site, which has no console.
 * Elsewhere it is so if the URL contains a run, names a history that `lockstep replay --web` serves, or asks for a
 * simulation. It also stays so after a reload if the URL could not contain the run.
 */
import { runTextOf, savedRun } from './navigation.ts';

const query = new URLSearchParams(location.search);
export const isStaticSite = import.meta.env.MODE === 'site';
export const hasServedHistory = !isStaticSite && query.has('history');
const hasRun = runTextOf(location.hash) !== undefined || savedRun().recording !== undefined;
export const isSimulated = isStaticSite || hasServedHistory || query.has('simulated') || hasRun;

/** The query of a page that is simulated only for as long as its lesson lasts. */
export const lessonQuery = '?simulated=lesson';

/** Whether the page has left the live cluster for one lesson, and returns to it afterwards. */
export const returnsToLiveCluster = !isStaticSite && location.search === lessonQuery;
