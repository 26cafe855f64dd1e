/**
 * Whether the cluster is simulated in the browser. That is always so on the static site, which has no console.
 * Elsewhere it is so if the URL contains a run, names a history that `lockstep replay --web` serves, or asks for a
 * simulation.
 */
import { parseUrlState } from './url-state.ts';

const query = new URLSearchParams(location.search);
export const isStaticSite = import.meta.env.MODE === 'site';
export const hasServedHistory = !isStaticSite && query.has('history');
export const isSimulated =
  isStaticSite || hasServedHistory || query.has('simulated') || parseUrlState(location.hash).run !== undefined;

/** The query of a page that has left the live cluster for one lesson, and returns to it afterwards. */
export const lessonQuery = '?simulated=lesson';
