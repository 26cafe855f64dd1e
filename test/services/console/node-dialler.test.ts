/** How the console finds a node that has restarted at another address. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parseCluster } from '../../../services/common/cluster.ts';
import * as addresses from '../../../services/common/net/addresses.ts';
import { createNodeDialler } from '../../../services/console/node-dialler.ts';
import { fakeDialling } from '../../helpers/unit/fake-connections.ts';

const { cluster } = parseCluster('1=a@a.invalid:7001,2=b@b.invalid:7002');
const [member, moved] = cluster;
const newAddress = '192.0.2.9';

let dialler;
let request;
const dialMoved = () => dialler.dial(moved, {});
const askMember = () => vi.advanceTimersToNextTimerAsync();

beforeEach(() => {
  fakeDialling();
  request = vi.spyOn(addresses, 'requestAddresses').mockResolvedValue(new Map([[moved.id, newAddress]]));
  dialler = createNodeDialler(cluster, {}, 500);
  dialler.dial(member, {}).open('192.0.2.1');
  const old = dialMoved();
  old.open('192.0.2.2');
  old.terminate();
});
afterEach(() => request.mockRestore());

it('tries the address that a member gives once, and then the name again', async () => {
  await askMember();
  expect(request).toHaveBeenCalledExactlyOnceWith(expect.anything(), member, '192.0.2.1');
  expect([dialMoved().address, dialMoved().address]).toEqual([newAddress, undefined]);
});

it('gives up a slow attempt only once for each new address', async () => {
  const first = dialMoved();
  await askMember();
  const second = dialMoved();
  await askMember();
  expect([first.closedWith, second.closedWith]).toEqual([1006, undefined]);
});

it('keeps its attempt and asks again while the member gives no address', async () => {
  await askMember();
  const attempt = dialMoved();
  request.mockResolvedValue(undefined);
  await askMember();
  await askMember();
  expect(request).toHaveBeenCalledTimes(3);
  expect(attempt.closedWith).toBeUndefined();
});

it('stops asking and forgets the suggested address when the node is back', async () => {
  await askMember();
  const attempt = dialMoved();
  await askMember();
  attempt.open(newAddress);
  await askMember();
  expect(request).toHaveBeenCalledTimes(2);
  attempt.terminate();
  expect(dialMoved().address).toBeUndefined();
});
