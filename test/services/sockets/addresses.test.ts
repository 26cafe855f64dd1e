import { expect, it } from 'vitest';
import { AddressBook, lookUp } from '../../../services/sockets/addresses.ts';

/** Process i binds `hosts[i]` on port 5000, and has the real port 40000 + i. */
function bookOf(hosts, processCount = hosts.length + 1) {
  const book = new AddressBook(processCount);
  for (const [process, host] of hosts.entries())
    expect(book.bind({ process, protocol: 'udp', host, port: 5000, real: 40_000 + process })).toBe(true);
  return book;
}

function reach(book, sender, host, port = 5000) {
  const route = book.route(sender, 'udp', host, port);
  return route.kind === 'found' ? route.targets.map(({ process }) => process) : route.kind;
}

it.each([
  [['0.0.0.0'], 1, '127.0.0.1', [0]],
  [['0.0.0.0'], 1, '192.168.1.7', [0]],
  [['127.0.1.1'], 1, 'lab-pc-3', [0]],
  [['10.0.0.1', '10.0.0.2'], 0, '10.0.0.2', [1]],
  [['10.0.0.1', '10.0.0.2'], 0, '10.0.0.3', []],
  [['10.0.0.1'], 1, '127.0.0.1', []],
  [['203.0.113.5'], 1, '203.0.113.5', [0]],
  [['0.0.0.0'], 1, '203.0.113.5', 'public-host'],
  [['0.0.0.0'], 1, '2001:db8::1', 'public-host'],
  [['0.0.0.0', '0.0.0.0'], 1, '127.0.0.1', [1]],
  [['0.0.0.0', '0.0.0.0'], 2, '127.0.0.1', 'unclear-address'],
  [['0.0.0.0', '0.0.0.0'], 0, '10.0.0.2', 'unclear-address'],
  [['0.0.0.0'], 0, '10.0.0.2', 'unclear-address'],
  [['0.0.0.0', '0.0.0.0'], 2, '192.168.1.255', [0, 1]],
  [['224.1.1.1', '224.1.1.1'], 2, '224.1.1.1', [0, 1]],
])('with %j bound, process %i sends to %s and reaches %j', (hosts, sender, host, expected) =>
  expect(reach(bookOf(hosts), sender, host)).toEqual(expected),
);

it('lets processes with different ports have one address', () => {
  const book = bookOf(['0.0.0.0']);
  book.bind({ process: 1, protocol: 'udp', host: '0.0.0.0', port: 5001, real: 40_001 });
  expect([5000, 5001].map((port) => reach(book, 1, '10.0.0.1', port))).toEqual([[0], [1]]);
});

it('does not give the address of a closed socket to another process', () => {
  const book = bookOf(['10.0.0.1', '0.0.0.0']);
  book.find('udp', 40_000).isOpen = false;
  expect(reach(book, 2, '10.0.0.1')).toEqual([]);
});

it('does not give one process a second address', () => {
  const book = bookOf(['0.0.0.0']);
  const hosts = ['10.0.0.1', '10.0.0.2', '10.0.0.1'];
  expect(hosts.map((host) => reach(book, 1, host))).toEqual([[0], 'unclear-address', [0]]);
});

it.each([
  [['127.0.0.1']],
  [['0.0.0.0']],
  [['0.0.0.0', '0.0.0.0']],
  [['127.0.1.1', '127.0.1.1']],
  [['10.0.0.1', '10.0.0.2']],
])('with %j bound, a reply to the address of a sender reaches it', (hosts) => {
  const book = bookOf(hosts);
  expect(reach(book, 1, ...book.nameSender('udp', 40_000))).toEqual([0]);
});

it('refuses an address that is in use, until it is closed', () => {
  const book = bookOf(['127.0.0.1']);
  const second = { process: 1, protocol: 'udp', host: '127.0.0.1', port: 5000, real: 40_001 };
  expect([book.bind(second), book.bind({ ...second, protocol: 'tcp' })]).toEqual([false, true]);
  book.find('udp', 40_000).isOpen = false;
  expect(book.bind(second)).toBe(true);
});

it.each(['0.0.0.0', '127.0.0.1', '10.0.0.1'])('lets sockets share %s if all agree, and the last receives', (host) => {
  const book = new AddressBook(2);
  const bind = (real, isShared) => book.bind({ process: 0, protocol: 'udp', host, port: 5000, real, isShared });
  expect([bind(40_000, true), bind(40_001, false), bind(40_002, true)]).toEqual([true, false, true]);
  expect(book.route(1, 'udp', host, 5000).targets).toMatchObject([{ real: 40_002 }]);
});

it('reaches no TCP socket that does not listen', () => {
  const book = new AddressBook(2);
  book.bind({ process: 0, protocol: 'tcp', host: '0.0.0.0', port: 80, real: 40_000 });
  expect(book.route(1, 'tcp', '127.0.0.1', 80)).toEqual({ kind: 'found', targets: [] });
});

it('looks up local names, and no name on the Internet', () =>
  expect(
    ['', 'LocalHost', '::1', 'my-mac.example', 'node1', 'time.example'].map((name) => lookUp(name, 'My-Mac.example')),
  ).toEqual(['0.0.0.0', '127.0.0.1', '127.0.0.1', '127.0.1.1', 'node1', undefined]));
