/**
 * Decides which process an address means. A program names any host and port, while its socket has a free `real` port on
 * loopback. A process is known by its position on the command line.
 */
import { BlockList, isIP } from 'node:net';

export type Protocol = 'tcp' | 'udp';

export interface Endpoint {
  readonly process: number;
  readonly protocol: Protocol;
  readonly host: string;
  readonly port: number;
  readonly real: number;
  /** The real port that takes the connections, once a TCP socket listens. */
  backlog?: number;
  /** The listener that a TCP socket has connected to. */
  server?: Endpoint | undefined;
  isOpen: boolean;
}

export type Route =
  | { readonly kind: 'found'; readonly targets: readonly Endpoint[] }
  | { readonly kind: 'public-host' | 'unclear-address' };

const anyHost = '0.0.0.0';
const loopback = '127.0.0.1';
/** The address of `gethostname()`. As with `anyHost`, every process may bind the same port on it. */
const ownHost = '127.0.1.1';
const isLocal = (host: string): boolean => [anyHost, loopback, ownHost].includes(host);
const isGroup = (host: string): boolean => isIP(host) === 4 && /^2(?:2[4-9]|3\d)\.|\.255$/.test(host);

const privateRanges = new BlockList();
for (const range of [
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
]) {
  const [network = '', bits] = range.split('/');
  privateRanges.addSubnet(network, Number(bits));
}

function isPublic(host: string): boolean {
  if (isIP(host) === 4) return !privateRanges.check(host);
  if (isIP(host) === 6) return !/^f[c-e]/.test(host);
  return host.includes('.') && !/\.(?:local|lan|home|internal)$/.test(host);
}

/** Returns `undefined` for a name on the Internet. The name of a computer in a lab stands for its address. */
export function lookUp(name: string, computerName: string): string | undefined {
  const host = name.toLowerCase();
  if (host === '' || host === '::') return anyHost;
  if (host === 'localhost' || host === '::1') return loopback;
  if (host === '<broadcast>') return '255.255.255.255';
  if (host === computerName.toLowerCase()) return ownHost;
  return isIP(host) === 0 && isPublic(host) ? undefined : host;
}

export class AddressBook {
  /** A closed socket stays until its real port is used again, because its messages may be on their way. */
  readonly #endpoints = new Map<string, Endpoint>();
  readonly #owners = new Map<string, number>();
  readonly #processCount: number;

  constructor(processCount: number) {
    this.#processCount = processCount;
  }

  find(protocol: Protocol, real: number): Endpoint | undefined {
    return this.#endpoints.get(`${protocol} ${real}`);
  }

  listOpen(): readonly Endpoint[] {
    return [...this.#endpoints.values()].filter(({ isOpen }) => isOpen);
  }

  /** Returns `false` if the address is in use. Port 0 means the real port. */
  bind({ process, protocol, host: named, port, real }: Omit<Endpoint, 'isOpen'>): boolean {
    const host = isGroup(named) ? anyHost : named;
    const isTaken = (other: Endpoint): boolean =>
      other.host === host && (other.process === process || (host !== anyHost && host !== ownHost));
    if (port !== 0 && this.#listOnPort(protocol, port).some(isTaken)) return false;
    this.#endpoints.set(`${protocol} ${real}`, { process, protocol, host, port: port || real, real, isOpen: true });
    if (!isLocal(host)) this.#owners.set(host, process);
    return true;
  }

  /** No target means that nothing listens there. */
  route(sender: number, protocol: Protocol, host: string, port: number): Route {
    const found = (targets: readonly Endpoint[]): Route => ({ kind: 'found', targets });
    const listeners = this.#listOnPort(protocol, port).filter(({ backlog }) => protocol === 'udp' || backlog);
    if (protocol === 'udp' && isGroup(host)) return found(listeners);
    const unnamed = listeners.filter((each) => isLocal(each.host));
    const ownedBy = (owner: number | undefined): readonly Endpoint[] =>
      unnamed.filter(({ process }) => process === owner).slice(0, 1);
    if (this.#owners.has(host)) {
      const exact = listeners.filter((each) => each.host === host);
      return found(exact.length > 0 ? exact : ownedBy(this.#owners.get(host)));
    }
    if (isPublic(host) && !isLocal(host)) return { kind: 'public-host' };
    if (isLocal(host) && ownedBy(sender).length > 0) return found(ownedBy(sender));
    const [only, second] = unnamed;
    if (second !== undefined) return { kind: 'unclear-address' };
    if (only === undefined || isLocal(host)) return found(unnamed);
    // The address may belong to a process that does not listen yet.
    if (this.#addressOf(only.process) !== undefined || (only.process === sender && this.#processCount > 1))
      return { kind: 'unclear-address' };
    this.#owners.set(host, only.process);
    return found(unnamed);
  }

  /** The address that a receiver sees. A reply to it reaches the sender's process. */
  nameSender(protocol: Protocol, real: number): readonly [host: string, port: number] {
    const sender = this.find(protocol, real);
    if (sender === undefined) return [loopback, real];
    const { process, host, port } = sender;
    if (host !== anyHost && host !== ownHost) return [host, port];
    if (this.#addressOf(process) === undefined && this.#sharesPort(process))
      this.#owners.set(`127.0.2.${process + 1}`, process);
    return [this.#addressOf(process) ?? (host === anyHost ? loopback : host), port];
  }

  #listOnPort(protocol: Protocol, port: number): readonly Endpoint[] {
    return this.listOpen().filter((each) => each.protocol === protocol && each.port === port);
  }

  #addressOf(process: number): string | undefined {
    return [...this.#owners].find(([, owner]) => owner === process)?.[0];
  }

  #sharesPort(process: number): boolean {
    const own = this.listOpen().filter((each) => each.process === process);
    return own.some(({ protocol, port }) => this.#listOnPort(protocol, port).some((each) => each.process !== process));
  }
}
