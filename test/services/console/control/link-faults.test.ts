/** A link fault reaches every node, including a node that was down when it was injected. */
import { expect, it } from 'vitest';
import { LinkFaults } from '../../../../services/console/control/link-faults.ts';
import type { SendCommand } from '../../../../services/console/control/process-control.ts';
import { createMonitor, startNodes } from '../../../helpers/unit/fake-nodes.ts';

const monitor = createMonitor();
const [kmc, mit] = monitor.nodes;

function setUp(): {
  readonly links: LinkFaults;
  readonly sent: string[];
  readonly down: Set<string>;
  advance(us: number): void;
} {
  let now = 0;
  const sent: string[] = [];
  const down = new Set<string>();
  const send: SendCommand = (node, verb, args) => {
    if (down.has(node.name)) return Promise.resolve({ ok: false, error: 'is down', isUndelivered: true });
    if (node === mit) sent.push([verb, ...args].join(' '));
    return Promise.resolve({ ok: true });
  };
  const advance = (us: number): void => {
    now += us;
  };
  return { links: new LinkFaults(monitor, send, () => now), sent, down, advance };
}

it('a fault is sent to every node in canonical form', async () => {
  const { links, sent } = setUp();
  expect(await links.execute('partition', ['1/mit', '30s'])).toEqual({ ok: true, understood: true, fault: 1 });
  expect(await links.execute('heal', [])).toEqual({ ok: true, understood: true });
  expect(sent).toEqual(['partition kmc/mit 30000000us', 'heal']);
  expect(await links.execute('lose', ['kmc/nobody', '0.1'])).toMatchObject({
    ok: false,
    understood: false,
    error: expect.stringContaining('there is no node nobody: use one of kmc'),
  });
});

it('a node that reconnects receives the active faults with their remaining duration', async () => {
  const { links, sent, advance } = setUp();
  await links.execute('lose', ['kmc/mit', '0.1', '10s']);
  await links.execute('partition', ['kmc/mit', '30s']);
  sent.length = 0;
  advance(12_000_000);
  await links.syncNode(mit ?? expect.fail());
  expect(sent).toEqual(['partition kmc/mit 18000000us']);
});

it('undoing one of several faults heals all links and injects the others again', async () => {
  const { links, sent } = setUp();
  await links.execute('heal', []);
  await links.execute('lose', ['kmc/mit', '0.1', '10s']);
  await links.execute('partition', ['kmc/mit', '30s']);
  const [lose, partition] = monitor.activeFaults.at(0);
  expect([lose?.args, partition?.args]).toEqual([['kmc/mit', '0.1'], ['kmc/mit']]);
  sent.length = 0;
  expect(await links.execute('heal', [lose?.id ?? 0])).toEqual({ ok: true, understood: true });
  expect(sent).toEqual(['heal', 'partition kmc/mit 30000000us']);
  expect(await links.execute('heal', [lose?.id ?? 0])).toMatchObject({
    ok: false,
    understood: false,
    error: expect.stringContaining('there is no active fault'),
  });
});

it('a node that missed a heal receives it when it reconnects', async () => {
  const { links, sent, down } = setUp();
  await links.execute('partition', ['kmc/mit']);
  down.add('mit');
  await links.execute('heal', []);
  down.clear();
  sent.length = 0;
  await links.syncNode(mit ?? expect.fail());
  await links.syncNode(kmc ?? expect.fail());
  expect(sent).toEqual(['heal']);
});

it('link faults are read as in a timeline', async () => {
  const { links, sent } = setUp();
  await links.execute('partition', ['KMC, mit / master', '--for', '6 s']);
  await links.execute('drop', ['bully.ok', 'kmc:mit']);
  expect(sent).toEqual(['partition kmc,mit/master 6000000us', 'lose kmc:mit 1 message=bully.ok nth=1']);
});

it('an --nth fault is listed, is not resent, and ends when another fault is healed', async () => {
  const { links, sent } = setUp();
  await links.execute('heal', []);
  const { fault } = await links.execute('drop', ['bully.ok', 'kmc:mit', '--for', '5s']);
  expect(monitor.activeFaults.at(0)).toMatchObject([
    { id: fault, verb: 'lose', args: ['kmc:mit', '1', 'message=bully.ok', 'nth=1'], untilUs: 5e6 },
  ]);
  sent.length = 0;
  await links.syncNode(mit ?? expect.fail());
  expect(sent).toEqual([]);
  const other = await links.execute('partition', ['kmc/mit']);
  await links.execute('heal', [other.fault ?? 0]);
  expect(monitor.activeFaults.at(0)).toEqual([]);
});

it('a console that restarts takes over the faults of the first node that reports any', async () => {
  const [restarted, sent] = [createMonitor(), []];
  const send = async (node, verb, args) => ({ ok: sent.push([node.name, verb, ...args].join(' ')) > 0 });
  const links = new LinkFaults(restarted, send, () => 50e6);
  links.adopt([
    { verb: 'lose', args: ['kmc/mit', '0.1', '10s'], agoUs: 12e6 },
    { verb: 'partition', args: ['kmc/mit', '30s'], agoUs: 12e6 },
  ]);
  links.adopt([{ verb: 'partition', args: ['kmc/master', '30s'], agoUs: 0 }]);
  expect(restarted.activeFaults.at(50e6)).toMatchObject([{ verb: 'partition', args: ['kmc/mit'], untilUs: 68e6 }]);
  expect(sent).toContain('mit partition kmc/mit 18000000us');
});

it.each([
  [{ isUndelivered: true }, { ok: true }],
  [{}, { ok: false, error: 'mit rejected the command: mit does not answer' }],
])('tells a rejection from a lost command by %j, not by its text', async (kind, outcome) => {
  const running = createMonitor();
  startNodes(running, {});
  running.tick(100_000);
  const send = async ({ name }) =>
    name === 'mit' ? { ok: false, error: 'mit does not answer', ...kind } : { ok: true };
  expect(await new LinkFaults(running, send, () => 0).execute('heal', [])).toEqual({ ...outcome, understood: true });
});
