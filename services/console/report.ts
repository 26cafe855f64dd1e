/**
 * Formats the report that is printed once the cluster is ready: the URLs to open, and a first command to try.
 *
 * The token is in the URL's fragment. Browsers do not send the fragment, so the token appears in no request and in no
 * server log.
 */

import { termNumberOf } from '../../shared/core/protocol.ts';
import { describeDuration } from '../../shared/core/text/duration.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';

export interface ClusterUrls {
  readonly consoleUrl: string;
  readonly token: string;
  readonly grafanaUrl?: string | null;
  readonly prometheusUrl?: string | null;
}

export const webUiUrl = ({ consoleUrl, token }: Pick<ClusterUrls, 'consoleUrl' | 'token'>): string =>
  `${consoleUrl.replace(/\/$/, '')}/#token=${token}`;

export function formatUrlLines(urls: ClusterUrls): readonly string[] {
  const { grafanaUrl, prometheusUrl } = urls;
  const lines = [`  Web UI        ${webUiUrl(urls)}`];
  const others = [
    ...(grafanaUrl ? [`  Grafana       ${grafanaUrl}`] : []),
    ...(prometheusUrl ? [`${grafanaUrl ? '   ' : ''}  Prometheus  ${prometheusUrl}`] : []),
  ].join('');
  return others === '' ? lines : [...lines, others];
}

/** Synchronised clocks are never this far apart. */
const largeSpreadUs = 50_000;

export function formatLeaderLine(state: Pick<StateView, 'leader' | 'term'>, spreadUs: number | null): string {
  const term = termNumberOf(state.term) ?? '-';
  const leader = state.leader === null ? 'No leader yet' : `Leader ${state.leader} (term ${term})`;
  if (spreadUs === null) return `  ${leader}   spread not known yet`;
  const hint = spreadUs > largeSpreadUs ? ' -> watch it fall' : '';
  return `  ${leader}   spread ${describeDuration(spreadUs)}${hint}`;
}

/** The command ends the line, so that it is easy to copy. */
export const formatSuggestion = (command: string): string => `  Open a second terminal. Try:  ${command}`;
