/**
 * Who may open a WebSocket to the published port, and at which path. Browsers let any page open one to anywhere, so that each path
 * has a rule of its own about who may come, and everything else is refused before a socket is opened.
 */
import type { IncomingHttpHeaders, IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { payload, socketLimits } from '../../common/net/socket-limits.ts';
import { type Access, knownHost, pathOf } from './access.ts';

export interface Door {
  admits(headers: IncomingHttpHeaders): boolean;
  opened(socket: WebSocket, request: IncomingMessage): void;
}

const limits = { noServer: true, ...socketLimits, ...payload(16 * 1024) };

export function openDoors(server: Server, access: Access, doors: Readonly<Record<string, Door>>): void {
  const sockets = new WebSocketServer(limits);
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy());
    const path = pathOf(access, request.url ?? '').split('?')[0] ?? '';
    const door = Object.hasOwn(doors, path) ? doors[path] : undefined;
    if (door === undefined) return refuse(socket, '404 Not Found');
    if (!knownHost(access, request.headers) || !door.admits(request.headers)) return refuse(socket, '403 Forbidden');
    sockets.handleUpgrade(request, socket, head, (opened) => door.opened(opened, request));
  });
}

function refuse(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}
