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
  /** Its options let other such sockets bind the same address. */
  isShared?: boolean;
  /** The real port that takes the connections, once a TCP socket listens. */
  backlog?: number;
  /** The file descriptor of that socket, which a child process may inherit. */
  backlogNumber?: number;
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
/** Processes that have the same port and name no address get one here. */
const givenNetwork = '127.0.2.';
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
  /** In the order of binding. A closed socket stays until its real port is used again, because its messages may be on their way. */
  readonly #endpoints = new Map<string, Endpoint>();
  /** The address of each process that has one. Processes with different ports may have the same. */
  readonly #hosts = new Map<number, string>();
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

  update(protocol: Protocol, real: number, change: Partial<Endpoint>): void {
    const endpoint = this.find(protocol, real);
    if (endpoint !== undefined) Object.assign(endpoint, change);
  }

  closeAll(process: number): void {
    for (const endpoint of this.#endpoints.values()) if (endpoint.process === process) endpoint.isOpen = false;
  }

  /** Returns `false` if the address is in use. Port 0 means the real port. */
  bind({ process, protocol, host: named, port, real, isShared = false }: Omit<Endpoint, 'isOpen'>): boolean {
    const host = isGroup(named) ? anyHost : named;
    const isTaken = (other: Endpoint): boolean =>
      !(isShared && other.isShared) &&
      other.host === host &&
      (other.process === process || (host !== anyHost && host !== ownHost));
    if (port !== 0 && this.#listOnPort(protocol, port).some(isTaken)) return false;
    const key = `${protocol} ${real}`;
    this.#endpoints.delete(key);
    this.#endpoints.set(key, { process, protocol, host, port: port || real, real, isShared, isOpen: true });
    if (!isLocal(host) && !this.#hosts.has(process)) this.#hosts.set(process, host);
    return true;
  }

  /** No target means that nothing listens there. */
  route(sender: number, protocol: Protocol, host: string, port: number): Route {
    const found = (targets: readonly Endpoint[]): Route => ({ kind: 'found', targets });
    const listens = ({ isOpen, backlog }: Endpoint): boolean => isOpen && (protocol === 'udp' || backlog !== undefined);
    const onPort = [...this.#endpoints.values()].filter((each) => each.protocol === protocol && each.port === port);
    if (protocol === 'udp' && isGroup(host)) return found(onPort.filter(listens));
    // Of a process's sockets on one port, the last to bind receives, as on Linux.
    const local = onPort.filter((each) => listens(each) && isLocal(each.host));
    const unnamed = [...new Map(local.map((each) => [each.process, each])).values()];
    if (isLocal(host)) {
      const own = unnamed.find(({ process }) => process === sender);
      if (own !== undefined) return found([own]);
      return unnamed.length > 1 ? { kind: 'unclear-address' } : found(unnamed);
    }
    const known = onPort.filter((each) => (isLocal(each.host) ? this.#hosts.get(each.process) : each.host) === host);
    if (known.length > 0 || host.startsWith(givenNetwork)) return found(known.filter(listens).slice(-1));
    const isNew = ![...this.#hosts.values()].includes(host);
    if (isNew && isPublic(host)) return { kind: 'public-host' };
    const [only, second] = unnamed;
    if (only === undefined) return found([]);
    // If only the sender listens, the address may belong to a process that has not started.
    const mayBeOther = isNew && only.process === sender && this.#processCount > 1;
    if (second !== undefined || this.#hosts.has(only.process) || mayBeOther) return { kind: 'unclear-address' };
    this.#hosts.set(only.process, host);
    return found([only]);
  }

  /** The address that a receiver sees. A reply to it reaches the sender's process. */
  nameSender(protocol: Protocol, real: number): readonly [host: string, port: number] {
    const sender = this.find(protocol, real);
    if (sender === undefined) return [loopback, real];
    const { process, host, port } = sender;
    if (host !== anyHost && host !== ownHost) return [host, port];
    if (!this.#hosts.has(process) && this.#sharesPort(process)) this.#hosts.set(process, givenNetwork + (process + 1));
    return [this.#hosts.get(process) ?? (host === anyHost ? loopback : host), port];
  }

  #listOnPort(protocol: Protocol, port: number): readonly Endpoint[] {
    return this.listOpen().filter((each) => each.protocol === protocol && each.port === port);
  }

  #sharesPort(process: number): boolean {
    const own = this.listOpen().filter((each) => each.process === process);
    return own.some(({ protocol, port }) => this.#listOnPort(protocol, port).some((each) => each.process !== process));
  }
}
