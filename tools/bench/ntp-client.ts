/** Reads how far an NTP server on loopback is ahead of the host's clock (RFC 5905, section 8). */
import { createSocket, type Socket } from 'node:dgram';
import { loopback } from '../../services/launcher/ports.ts';

/** The first byte of a request: version 4, mode 3 (client). */
const requestHeader = 0x23;
const packetBytes = 48;
const since1900 = 2_208_988_800;
const timeoutMs = 200;
const attempts = 3;

/** Times are in microseconds since this process started, which keeps their full precision. */
const originMs = performance.timeOrigin;
const now = (): number => performance.now() * 1_000;
function readTimestampUs(packet: Buffer, at: number): number {
  const seconds = packet.readUInt32BE(at) - since1900 - originMs / 1_000;
  return seconds * 1e6 + (packet.readUInt32BE(at + 4) / 2 ** 32) * 1e6;
}

/** Reads NTP's short format (16.16 fixed-point seconds) as microseconds. */
const readShortUs = (packet: Buffer, at: number): number => (packet.readUInt32BE(at) / 2 ** 16) * 1e6;

export interface NtpReading {
  readonly offsetUs: number;
  readonly delayUs: number;
  /** The server's own error bound relative to its source (root distance: RFC 5905, section 11.1). */
  readonly boundUs: number;
}

export class NtpClient {
  readonly #socket: Socket = createSocket('udp4');

  /**
   * Returns the reading with the shortest round trip of three, or `undefined` if the server does not answer or is not
   * synchronised.
   */
  async read(port: number): Promise<NtpReading | undefined> {
    const readings: NtpReading[] = [];
    for (let i = 0; i < attempts; i++) {
      const reading = await this.#query(port);
      if (reading !== undefined) readings.push(reading);
    }
    return readings.toSorted((a, b) => a.delayUs - b.delayUs)[0];
  }

  close(): void {
    this.#socket.close();
  }

  #query(port: number): Promise<NtpReading | undefined> {
    return new Promise((resolve) => {
      const request = Buffer.alloc(packetBytes);
      request[0] = requestHeader;
      const finish = (reading: NtpReading | undefined): void => {
        clearTimeout(timer);
        this.#socket.off('message', handlePacket);
        resolve(reading);
      };
      const handlePacket = (packet: Buffer, from: { readonly port: number }): void => {
        const received = now();
        if (from.port !== port || packet.length < packetBytes) return;
        const isSynchronised = (packet[1] ?? 0) > 0 && (packet[0] ?? 0) >> 6 !== 3;
        const arrived = readTimestampUs(packet, 32);
        const left = readTimestampUs(packet, 40);
        const boundUs = readShortUs(packet, 4) / 2 + readShortUs(packet, 8);
        const reading = {
          offsetUs: (arrived - sent + left - received) / 2,
          delayUs: received - sent - (left - arrived),
          boundUs,
        };
        finish(isSynchronised ? reading : undefined);
      };
      const timer = setTimeout(() => finish(undefined), timeoutMs);
      this.#socket.on('message', handlePacket);
      const sent = now();
      this.#socket.send(request, port, loopback);
    });
  }
}
