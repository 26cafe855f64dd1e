/**
 * Routes WebSocket upgrades on the published port. Browsers let any site open a WebSocket to any server, so each path
 * has its own admission rule. Other requests are rejected before the upgrade.
 */
import type { IncomingHttpHeaders, IncomingMessage, Server } from 'node:http';
import { type WebSocket, WebSocketServer } from 'ws';
import { rejectUpgrade } from '../../common/net/http.ts';
import { payloadLimits, socketLimits } from '../../common/net/socket-limits.ts';
import { type Access, isAllowedHost, pathOf } from './access.ts';

export interface SocketEndpoint {
  admits(headers: IncomingHttpHeaders): boolean;
  handleOpen(socket: WebSocket, request: IncomingMessage): void;
}

const limits = { noServer: true, ...socketLimits, ...payloadLimits(16 * 1024) };

export function routeWebSockets(
  server: Server,
  access: Access,
  endpoints: Readonly<Record<string, SocketEndpoint>>,
): void {
  const sockets = new WebSocketServer(limits);
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy());
    const path = pathOf(access, request.url ?? '').split('?')[0] ?? '';
    const endpoint = Object.hasOwn(endpoints, path) ? endpoints[path] : undefined;
    if (endpoint === undefined) return rejectUpgrade(socket, '404 Not Found');
    if (!isAllowedHost(access, request.headers) || !endpoint.admits(request.headers))
      return rejectUpgrade(socket, '403 Forbidden');
    sockets.handleUpgrade(request, socket, head, (opened) => endpoint.handleOpen(opened, request));
  });
}
