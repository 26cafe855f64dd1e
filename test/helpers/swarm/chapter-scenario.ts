/**
 * Short random scenarios with the settings that the chapters suggest, and at most two faults or two stalls. A run ends soon after its
 * last fault, so that its end finds the lock at any stage of a recovery. No fault ends after the run.
 */
import { stringify } from 'yaml';
import { choices } from '../../../shared/runtime/wire/wire.ts';
import { readScenarioSource } from '../../../shared/scenarios/file/source.ts';
import { chapterDelays, chapterHolds, Dice } from './scenario-generator.ts';

export function readScenarioText(text) {
  const read = readScenarioSource(Buffer.from(text), 'a.yaml');
  if (!read.ok) throw new Error(`${read.error}\n${text}`);
  return read.scenario;
}

function drawElection(dice) {
  const safe = { algorithm: 'bully', mode: 'safe' };
  const manual = { algorithm: 'bully', begins: 'manual' };
  return dice.pick(['off', 'off', 'bully', 'bully', 'bully', safe, safe, manual, dice.pick(choices.election)]);
}

function drawFault(dice, nodes, algorithm) {
  const node = dice.pick([dice.pick(nodes), dice.pick(nodes), nodes.at(-1)]);
  const order = dice.shuffled(nodes);
  const cut = dice.integer(1, nodes.length - 1);
  return dice.pick([
    ...[`kill ${node}`, `kill ${node}`, `kill ${node}`, `pause ${node}`, `pause ${node}`],
    `partition ${order.slice(0, cut)}${dice.pick(['/', '/', ':'])}${order.slice(cut)}`,
    dice.pick([`lose ${node} 0.5`, `delay ${node} constant:400ms`, `slow ${node} 4`]),
    dice.pick([`restart ${node}`, `resume ${node}`, `stop ${node}`, 'heal', `switch --mutex ${algorithm}`]),
  ]);
}

/** A stall, and a second one that begins during it. Either may end first. */
function drawStalls(dice, nodes, fromMs, spanMs) {
  const node = dice.pick(nodes);
  const firstEndMs = dice.integer(fromMs + 1, spanMs);
  const secondMs = dice.integer(fromMs, firstEndMs - 1);
  const secondEndMs = dice.integer(secondMs + 1, spanMs);
  return [
    `${fromMs}ms stall ${node} ${firstEndMs - fromMs}ms`,
    `${secondMs}ms stall ${node} ${secondEndMs - secondMs}ms`,
  ];
}

/** The text of a scenario file. */
export function drawChapterScenario(seed, locks = choices.mutex) {
  const dice = new Dice(seed, false, 'chapter scenario');
  const nodes = [...'abcdefghij'].slice(0, dice.pick([2, 3, 3, 3, 4, 4, 5, 5, dice.integer(6, 10)]));
  const delay = dice.chance(0.3) ? dice.pick(chapterDelays) : undefined;
  const scale = ['500ms', '1s'].includes(delay) ? 4 : 1;
  const firstMs = scale * dice.integer(2_000, 4_000);
  const times = [firstMs, firstMs + dice.integer(0, dice.pick([200, 3_000]))].slice(0, dice.pick([1, 1, 2]));
  const spanMs = times.at(-1) + dice.integer(1, scale * dice.pick([700, 3_000, 8_000]));
  const faults = times.map((at) => {
    const fault = drawFault(dice, nodes, dice.pick(locks));
    const lasts = dice.integer(100, 4_000);
    const isTimed = !/^(?:restart|resume|stop|heal|switch)/.test(fault) && at + lasts < spanMs && dice.chance(0.5);
    return `${at}ms ${fault}${isTimed ? ` --for ${lasts}ms` : ''}`;
  });
  const mutex = {
    algorithm: dice.pick(locks),
    hold: dice.pick(['100ms', '300ms', ...chapterHolds]),
    think: dice.pick(['100ms', '1s', '2s', '5s']),
    onCrash: dice.pick(['block', 'suspect']),
    ...dice.some(0.08, { links: 'fair-loss', yields: false }),
    ...dice.some(0.3, { tree: dice.pick(['star', 'line']) }),
  };
  const election = drawElection(dice);
  const timeline = dice.chance(0.15) ? drawStalls(dice, nodes, firstMs, spanMs) : faults;
  return stringify({
    lockstep: 5,
    name: `seed-${seed}`,
    seed,
    nodes,
    election,
    mutex,
    ...(delay && { delay }),
    span: `${spanMs}ms`,
    timeline: timeline.filter((line) => election !== 'off' || !line.includes('switch')),
  });
}
