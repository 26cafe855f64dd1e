/** What is done to the links of a whole cluster reaches every node, also those that were away meanwhile. */
import { expect, it } from 'vitest';
import { LinkFaults } from '../../../../../services/console/control/link-faults.ts';
import type { SendCommand } from '../../../../../services/console/control/process-control.ts';
import { newRoom } from '../cast.ts';

const room = newRoom();
const [kmc, mit] = room.nodes;

function begin(): { readonly links: LinkFaults; readonly said: string[]; readonly away: Set<string>; pass(us: number): void } {
  let now = 0;
  const said: string[] = [];
  const away = new Set<string>();
  const tell: SendCommand = (node, verb, args) => {
    if (away.has(node.name)) return Promise.resolve({ ok: false, error: 'is down' });
    if (node === mit) said.push([verb, ...args].join(' '));
    return Promise.resolve({ ok: true });
  };
  const pass = (us: number): void => {
    now += us;
  };
  return { links: new LinkFaults(room, tell, () => now), said, away, pass };
}

it('a deed is told to every node, in words that it reads', async () => {
  const { links, said } = begin();
  expect(await links.execute('partition', ['1/mit', '30s'])).toEqual({ ok: true, understood: true, fault: 1 });
  expect(await links.execute('heal', [])).toEqual({ ok: true, understood: true });
  expect(said).toEqual(['partition kmc/mit 30000000us', 'heal']);
  expect(await links.execute('lose', ['kmc/nobody', '0.1'])).toMatchObject({
    ok: false,
    understood: false,
    error: expect.stringContaining('there is no node nobody: use one of kmc'),
  });
});

it('a node that is back is told what is in force, for as long as that still lasts', async () => {
  const { links, said, pass } = begin();
  await links.execute('lose', ['kmc/mit', '0.1', '10s']);
  await links.execute('partition', ['kmc/mit', '30s']);
  said.length = 0;
  pass(12_000_000);
  await links.syncNode(mit ?? expect.fail());
  expect(said).toEqual(['partition kmc/mit 18000000us']);
});

it('one of several deeds can be undone: the others are done again', async () => {
  const { links, said } = begin();
  await links.execute('heal', []);
  await links.execute('lose', ['kmc/mit', '0.1', '10s']);
  await links.execute('partition', ['kmc/mit', '30s']);
  const [lose, partition] = room.activeFaults.at(0);
  expect([lose?.args, partition?.args]).toEqual([['kmc/mit', '0.1'], ['kmc/mit']]);
  said.length = 0;
  expect(await links.execute('heal', [lose?.id ?? 0])).toEqual({ ok: true, understood: true });
  expect(said).toEqual(['heal', 'partition kmc/mit 30000000us']);
  expect(await links.execute('heal', [lose?.id ?? 0])).toMatchObject({
    ok: false,
    understood: false,
    error: expect.stringContaining('nothing is in force'),
  });
});

it('a node that missed the end of a deed is told of that first', async () => {
  const { links, said, away } = begin();
  await links.execute('partition', ['kmc/mit']);
  away.add('mit');
  await links.execute('heal', []);
  away.clear();
  said.length = 0;
  await links.syncNode(mit ?? expect.fail());
  await links.syncNode(kmc ?? expect.fail());
  expect(said).toEqual(['heal']);
});

it('link faults are read as in a timeline', async () => {
  const { links, said } = begin();
  await links.execute('partition', ['KMC, mit / master', '--for', '6 s']);
  await links.execute('drop', ['bully.ok', 'kmc:mit']);
  expect(said).toEqual(['partition kmc,mit/master 6000000us', 'lose kmc:mit 1 message=bully.ok nth=1']);
});

it('an --nth fault is listed, is not sent again, and ends with the healing of another', async () => {
  const { links, said } = begin();
  await links.execute('heal', []);
  const { fault } = await links.execute('drop', ['bully.ok', 'kmc:mit', '--for', '5s']);
  expect(room.activeFaults.at(0)).toMatchObject([{ id: fault, verb: 'lose', args: ['kmc:mit', '1', 'message=bully.ok', 'nth=1'], untilUs: 5e6 }]);
  said.length = 0;
  await links.syncNode(mit ?? expect.fail());
  expect(said).toEqual([]);
  const other = await links.execute('partition', ['kmc/mit']);
  await links.execute('heal', [other.fault ?? 0]);
  expect(room.activeFaults.at(0)).toEqual([]);
});
