/** Passes what happens on a node's connections to its runtime, its log and its metrics. */
import { createLogThrottle, routineLevel, sanitise } from '../common/log.ts';
import type { NodeContext } from './context.ts';
import { createHandshakeReporter } from './log/warnings.ts';
import type { TransportHandlers } from './mesh/transport.ts';

export function createTransportHandlers(node: NodeContext, onSuperseded: (reason: string) => void): TransportHandlers {
  const { config, log, metrics, runtime } = node;
  const { meters } = metrics;
  const connectionLevel = routineLevel(config.logFormat, 'info');
  const throttle = createLogThrottle();
  const reportHandshakeFailure = createHandshakeReporter(node);
  return {
    onFrame(from, frame, arrived) {
      if (frame.type !== 'line') return runtime().receive(from, frame, arrived);
      runtime().setPeerSegment(from, frame.line);
    },
    onConnected(peer, isReconnect) {
      log[connectionLevel]({ peer: peer.name }, `connected to ${peer.name}`);
      if (isReconnect) meters.add({ metric: 'lockstep_peer_reconnects_total', labels: {}, value: 1 });
      runtime().handleConnected(peer.id);
    },
    onDisconnected(peer, reason) {
      log[connectionLevel]({ peer: peer.name }, `lost the connection to ${peer.name}: ${sanitise(reason)}`);
      metrics.onDisconnected(peer);
      runtime().handleDisconnected(peer.id);
    },
    onUnreachable: (peer) => runtime().handleUnreachable(peer.id),
    onRejected(peer, reason, detail) {
      throttle(`${peer.name} ${reason}`, (repeats) =>
        log.warn({ peer: peer.name, reason, ...repeats }, `rejected a message from ${peer.name}: ${sanitise(detail)}`),
      );
      meters.add({ metric: 'lockstep_frames_rejected_total', labels: { reason }, value: 1 });
    },
    onHandshakeFailed: (peer, reason, detail) =>
      reportHandshakeFailure(peer?.name ?? 'an unknown peer', reason, detail),
    onSuperseded(peer) {
      const label = `${config.self.id} (${config.self.name})`;
      onSuperseded(
        `another process with the id ${label} started later and is connected to ${peer.name}: give each node a unique NODE_ID`,
      );
    },
  };
}
