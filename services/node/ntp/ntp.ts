/**
 * A minimal, stateless NTPv4 server (RFC 5905), so that an independent NTP client can check this node's disciplined
 * clock (the raw clock plus all corrections).
 *
 * The disciplined clock's value is the host's monotonic counter plus the clock's error. The server converts it to a
 * time of day: it adds the host's wall clock and subtracts the counter. The result is the wall clock plus the error. So
 * the offset that a client on the same host measures is the node's true error.
 *
 * Any client that reaches the UDP port can forge its address. So a reply is never longer than its request, only
 * requests are answered, and each address has a rate limit. A client above the limit gets one kiss-o'-death reply
 * (NTP's request to slow down) a second.
 */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { isIPv6 } from 'node:net';
import { elapsed, magnitude, minus, none, sum, type TrueTime } from '../../../shared/core/time.ts';
import { syncStateOf } from '../../../shared/runtime/node/node.ts';
import { trueNow } from '../../common/clock.ts';
import { WallAnchor } from '../../common/wall-anchor.ts';
import { TokenBucket } from '../mesh/rate-limit.ts';
import type { LocalSnapshot } from '../runtime.ts';
import { encodeReply, parseRequest, rateKissOfDeath, type ServerState } from './ntp-packet.ts';

type Result = 'answered' | 'ignored' | 'limited';

export interface NtpSetup {
  readonly host: string;
  readonly port: number;
  /** Returns the node's state at an instant. */
  readonly snapshot: (at: TrueTime) => LocalSnapshot;
  /** The port opens before the node starts, and there is no snapshot until then. */
  readonly isStarted: () => boolean;
  readonly onResult: (result: Result) => void;
  readonly onError: (error: Error) => void;
}

/** A starting client sends eight requests within seconds, and several clients may share an address. */
const addressLimit = { perSecond: 20, burst: 50 };
const warningLimit = { perSecond: 1, burst: 1 };
/** Addresses can be forged, so the total rate and the number of tracked addresses are limited too. */
const totalLimit = { perSecond: 200, burst: 400 };
const maxAddresses = 512;

/** The clock counts whole microseconds, and 2^-19 s is the smallest power of two that is at least 1 µs. */
const precision = -19;

/** The rate limits of one address. */
interface Client {
  readonly answers: TokenBucket;
  readonly warnings: TokenBucket;
}

export class NtpServer {
  readonly #setup: NtpSetup;
  readonly #socket: Socket;
  readonly #wall = new WallAnchor();
  readonly #clients = new Map<string, Client>();
  readonly #total = new TokenBucket(trueNow(), totalLimit);

  constructor(setup: NtpSetup) {
    this.#setup = setup;
    this.#socket = createSocket(isIPv6(setup.host) ? 'udp6' : 'udp4');
    this.#socket.on('message', (bytes, from) => setup.onResult(this.#handleDatagram(trueNow(), bytes, from)));
  }

  /** Rejects if the port cannot be opened. */
  listen(): Promise<void> {
    const { host, port, onError } = this.#setup;
    return new Promise((resolve, reject) => {
      this.#socket.once('error', reject);
      this.#socket.bind({ address: host, port, exclusive: true }, () => {
        this.#socket.off('error', reject).on('error', onError);
        resolve();
      });
    });
  }

  close(): void {
    this.#socket.close();
  }

  #handleDatagram(arrived: TrueTime, bytes: Uint8Array, from: RemoteInfo): Result {
    const { snapshot, isStarted } = this.#setup;
    if (!isStarted()) return 'ignored';
    const request = parseRequest(bytes);
    // A datagram can have source port 0, but no reply can be sent there.
    if (request === undefined || from.port === 0) return 'ignored';
    const { answers, warnings } = this.#trackClient(from.address, arrived);
    const tooOften = !answers.tryTake(arrived);
    if ((tooOften && !warnings.tryTake(arrived)) || !this.#total.tryTake(arrived)) return 'limited';

    const atArrival = snapshot(arrived);
    const anchor = this.#wall.now();
    const receivedAt = anchor + atArrival.reading.clock;
    const age = correctionAge(atArrival);
    const transmittedAt = anchor + snapshot(trueNow()).reading.clock;
    const setAt = age === undefined ? undefined : receivedAt - age;
    const reply = encodeReply(request, {
      ...(tooOften ? rateKissOfDeath : serverStateOf(atArrival)),
      precision,
      setAt,
      receivedAt,
      transmittedAt,
    });
    // Send errors are ignored: the client retries.
    this.#socket.send(reply, from.port, from.address, () => undefined);
    return tooOften ? 'limited' : 'answered';
  }

  #trackClient(address: string, now: TrueTime): Client {
    const client = this.#clients.get(address) ?? {
      answers: new TokenBucket(now, addressLimit),
      warnings: new TokenBucket(now, warningLimit),
    };
    // Reinsert the client, so that the map's first entry is the least recently used.
    this.#clients.delete(address);
    this.#clients.set(address, client);
    for (const oldest of this.#clients.keys()) {
      if (this.#clients.size <= maxAddresses) break;
      this.#clients.delete(oldest);
    }
    return client;
  }
}

/**
 * Describes this clock relative to the leader's. In NTP, half the root delay plus the root dispersion is the maximum
 * difference between the two clocks. Here that maximum is the error bound plus the part of the offset that the node has
 * not corrected yet. A node without an error bound reports that it is not synchronised.
 */
export function serverStateOf({
  clock: { offsetFromLeaderUs, boundUs },
  state,
}: Pick<LocalSnapshot, 'clock' | 'state'>): ServerState {
  const { status, leading, leader, errorBound } = syncStateOf(state);
  if (offsetFromLeaderUs === null || boundUs === null || leader === undefined)
    return {
      leap: 3,
      stratum: 0,
      rootDelay: 0,
      rootDispersion: 0,
      reference: ascii(status === 'disrupted' ? 'STEP' : 'INIT'),
    };
  if (leading) return { leap: 0, stratum: 1, rootDelay: 0, rootDispersion: 0, reference: ascii('LOCL') };
  const error = errorBound?.error ?? none;
  return {
    leap: 0,
    stratum: 2,
    rootDelay: sum(error, error),
    rootDispersion: sum(minus(boundUs, error), magnitude(offsetFromLeaderUs)),
    reference: referenceIdOf(leader),
  };
}

/** The time since the clock was last corrected. It is zero for a synchronised leader, whose clock is the reference. */
function correctionAge({ state, reading }: LocalSnapshot): number | undefined {
  const { leading, status, errorBound } = syncStateOf(state);
  if (leading) return status === 'synchronized' ? 0 : undefined;
  return errorBound && elapsed(errorBound.asOf, reading.raw);
}

const ascii = (code: 'LOCL' | 'INIT' | 'STEP'): Uint8Array => Buffer.from(code, 'ascii');

/**
 * The reference id: 0.0.0.5 for node 5. A client that finds its own address in this field assumes that it and the
 * server follow each other. No host has an address like 0.0.0.5, so that cannot happen.
 */
const referenceIdOf = (id: number): Uint8Array => Uint8Array.of(0, 0, id >> 8, id);
