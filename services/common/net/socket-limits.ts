/**
 * The limits of every WebSocket between programs, the same on both ends. The defaults of the library are made for the
 * open web: 100 MiB a message, compression, half a minute to close.
 */
import { largestFrame } from '../../../shared/wire.ts';

/**
 * A frame may arrive in any number of pieces: a slow line or a proxy hands on what it has. Each costs some hundred bytes of memory
 * besides its own, so that pieces of 64 bytes on average are the smallest that are put up with.
 */
export const payload = (bytes: number) => ({ maxPayload: bytes, maxBufferedChunks: bytes / 64 });

export const socketLimits = {
  ...payload(largestFrame),
  maxFragments: 16,
  maxPendingAutoPongs: 8,
  perMessageDeflate: false,
  closeTimeout: 2_000,
};

/** An answer to a dial is waited for as long as six pings take: two packets may be lost on the way. */
export const answerMs = (pingMs: number): number => 6 * pingMs;

/** For the side that dials. */
export const dialLimits = (pingMs: number) => ({ ...socketLimits, handshakeTimeout: answerMs(pingMs), followRedirects: false });
