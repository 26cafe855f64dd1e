/** The warnings of a node that come from no event of its history. */
import { describeDuration } from '../../../shared/core/text/duration.ts';
import {
  abandonedMembers,
  detectorDefaults,
  detectorTimeout,
  isWaitingForMembers,
} from '../../../shared/runtime/node/node.ts';
import { createLogThrottle, routineLevel, sanitise } from '../../common/log.ts';
import type { HandshakeFailure } from '../../common/net/handshake.ts';
import type { Ticker } from '../../common/ticker.ts';
import type { NodeContext } from '../context.ts';

/** Warns once, when the wait for the other members has ended. */
export function warnOfMissingMembers({ log, nameOf, runtime }: NodeContext, ticker: Ticker): void {
  let isOver = false;
  ticker.onTick(() => {
    if (isOver || isWaitingForMembers(runtime().state)) return;
    isOver = true;
    const missing = abandonedMembers(runtime().state).map(nameOf);
    const pronoun = missing.length === 1 ? 'it' : 'them';
    if (missing.length > 0)
      log.warn({ missing }, `waited for ${missing.join(', ')} to start; the cluster goes on without ${pronoun}`);
  });
}

/** `isExplained` means that the log has already named the cause. */
export function reportStall({ config, log, metrics, runtime }: NodeContext, forUs: number, isExplained: boolean): void {
  // Peers tolerate a shorter stall, and any stall while the members wait for each other.
  const isNoticed =
    forUs > detectorTimeout(config.node.election?.detector ?? detectorDefaults) &&
    !isWaitingForMembers(runtime().state);
  const text = `was paused or too busy to run for ${describeDuration(forUs)}`;
  log[isNoticed && !isExplained ? 'warn' : routineLevel(config.logFormat, 'warn')]({ forUs }, text);
  metrics.meters.add({ metric: 'lockstep_stalls_total', labels: {}, value: 1 });
}

export function createHandshakeReporter({
  log,
  metrics,
}: NodeContext): (peerName: string, reason: HandshakeFailure, detail: string) => void {
  const throttle = createLogThrottle();
  let hasNamedVersion = false;
  return (peerName, reason, detail) => {
    // Another version stays until the user acts, and the remedy is the same for every peer.
    if (reason !== 'version' || !hasNamedVersion)
      throttle(`${peerName} ${reason}`, (repeats) =>
        log.warn({ reason, ...repeats }, `the handshake with ${peerName} failed: ${sanitise(detail)}`),
      );
    hasNamedVersion ||= reason === 'version';
    metrics.meters.add({ metric: 'lockstep_peer_auth_failures_total', labels: { reason }, value: 1 });
  };
}
