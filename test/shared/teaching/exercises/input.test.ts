/** An exercise refuses bad input with a message that names the flag and the cause. */

import { expect, it } from 'vitest';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { readInput } from '../../../helpers/unit/solve.ts';

const times = { t0: '3:00:00', t1: '3:00:01', 'server-time': '3:00:05' };
const list = (length, item) => Array.from({ length }, (_, i) => item(i + 1)).join();

it.each([
  ['bully', { initiator: '10' }, '--initiator: process 10 is down, so it cannot start an election: use one of 1, 2,'],
  ['bully', { initiator: '11' }, '--initiator: there is no process 11: the processes are 1 to 10'],
  ['bully', { nodes: '7', down: '7', initiator: '0' }, 'the processes are 0 to 6. To add it, write --nodes 0-7'],
  ['bully', { down: '8,8' }, '--down: found 8 twice'],
  ['bully', { nodes: '2', down: '1,2' }, '--down: every process is down'],
  ['bully', { nodes: '1' }, '--nodes: found "1", expected ids such as 0-7, or a number of processes from 2 to 50'],
  ['bully', { nodes: '51' }, 'from 2 to 50'],
  ['ring', { order: '3' }, '--order: found only 1, expected at least 2 processes'],
  ['ring', { order: '3,5,3' }, '--order: found 3 twice'],
  ['ring', { order: '3-6-' }, 'expected ids with commas between them'],
  ['ring', { order: list(51, String) }, '--order: found 51 processes, expected at most 50'],
  ['ring', { order: '3,5,0', down: '4' }, '--down: there is no process 4: the processes are 3, 5, 0'],
  ['mutex', { algorithm: 'lamprot' }, '--algorithm: found "lamprot", expected central,'],
  ['mutex', { algorithm: 'program' }, '--algorithm: found "program"'],
  ['ring', { order: '0-50' }, '--order: found 51 processes'],
  ['ring', { algorithm: 'chang' }, 'expected ring, chang-roberts or hirschberg-sinclair'],
  ['mutex', { requests: '51' }, 'list the ones that exist, as in --nodes "1,51"'],
  ['mutex', { nodes: '3', requests: '4' }, '--requests: there is no process 4: the processes are 1 to 3'],
  ['mutex', { requests: '1=8,2' }, 'found "2", expected a timestamp for every request or for none'],
  ['mutex', { requests: '1:8,2:12' }, 'ID=TIMESTAMP such as 0=8,2=12'],
  ['mutex', { requests: '1=8,1=9' }, '--requests: found 1 twice'],
  ['mutex', { requests: '1=-8' }, 'expected a timestamp from 0'],
  ['mutex', { algorithm: 'central', requests: '1=8' }, 'central does not let processes enter in the order of'],
  ['cristian', { t0: '3:00' }, '--t1: the round trip is not known'],
  ['cristian', { 'min-delay': '2ms' }, '--round-trip: the round trip is not known'],
  ['cristian', { ...times, clients: 'A=+2s' }, 'already gives the clock of A'],
  ['cristian', { ...times, t0: '3:00:02' }, 'the reply arrives at 3:00:01, before the request is sent at 3:00:02'],
  ['cristian', { ...times, t0: '12:59:59', t1: '1:00:01' }, 'For 2 s after it, write --t1 13:00:01'],
  ['cristian', { ...times, t1: '4:00' }, 'the round trips take 1 h'],
  ['cristian', { ...times, t1: '20ms' }, '20ms is a duration, but 3:00:00 is a time of day'],
  ['cristian', { ...times, t0: '3:00:00,100' }, 'write a decimal point, as in 3:00:00.100'],
  ['cristian', { ...times, t0: '3:00:00:100' }, 'such as 3:00:00.100'],
  ['cristian', { ...times, 'round-trip': '2s' }, 'found 2 s, but 3:00:01 - 3:00:00 = 1 s'],
  ['cristian', { ...times, 'min-delay': '501ms' }, 'do not fit into a round trip of 1 s'],
  ['cristian', { ...times, 'min-delay': '0,2s' }, 'write a decimal point, as in 0.2s'],
  ['cristian', { 'round-trip': '2s,3s', 'server-time': '3:00' }, 'the number of values is 2, but --server-time has 1'],
  ['cristian', { 'round-trip': '22,5ms', 'server-time': '3:00' }, /as in 22\.5ms$/],
  ['cristian', { 'round-trip': '22', 'server-time': '3:00' }, 'the unit is missing'],
  ['cristian', { 'round-trip': '-2s', 'server-time': '3:00' }, 'expected a duration from 0'],
  ['cristian', { clients: 'PC=+1,5s' }, 'write a decimal point, as in +1.5s'],
  ['berkeley', { clocks: 'A=3:00:00,5,B=3:10' }, 'write a decimal point, as in 3:00:00.5'],
  ['berkeley', { clocks: 'A=3:00,3:25' }, 'found "3:25" without a name: name every value'],
  ['berkeley', { clocks: '3:00 PM,3:25' }, '3:25 has no AM or PM, but 3:00 PM has: write 3:25AM or 3:25PM'],
  ['berkeley', { clocks: '3:00 PM,15:25 PM' }, 'write 3:25PM or 15:25'],
  ['berkeley', { clocks: '3:00,3:25', limit: '1min' }, 'The next limit that gives one answer is --limit 25min'],
  ['berkeley', { clocks: '3:00,5:00,5:20,5:40', limit: '30min' }, 'so no set is the largest. The next limit'],
  ['berkeley', { limit: '±3s' }, 'so it has no sign'],
  ['berkeley', { limit: '30' }, 'the unit is missing'],
  ['mutex', { requests: '1,1' }, '--requests: found 1 twice'],
  ['cristian', { clients: 'pc,PC' }, '--clients: found PC twice'],
  ['cristian', { clients: 'server' }, 'the server is not a client'],
  ['cristian', { clients: '<b>' }, 'expected a name of up to 31 ASCII letters'],
  ['cristian', { t0: '1,000ms', t1: '2s', 'server-time': '3s' }, 'or no separator of thousands, as in 1000ms'],
  ['cristian', { clients: 'PC=5' }, 'the unit is missing'],
  ['berkeley', { clocks: 'A=3:00' }, 'expected at least 2 clocks'],
  ['berkeley', { clocks: 'A=3:00,B' }, '--clocks: found "B", expected a name and a time'],
  ['berkeley', { clocks: 'A=3:00,B=24:00' }, 'expected a time of day from 0:00 to 23:59:59'],
  ['berkeley', { clocks: 'A=3:00,B=3:5' }, 'expected a time of day'],
  ['berkeley', { clocks: 'A=0,B=3:00' }, 'B has a time of day, but the master has an offset'],
  ['berkeley', { clocks: 'A=0,B=13h' }, 'expected an offset from -12h to +12h'],
  ['berkeley', { clocks: list(51, (i) => `C${i}=0`) }, 'found 51 clocks'],
])('%s refuses %j', (name, input, message) =>
  expect(() => readInput(() => exercises[name].prepare(input, false))).toThrow(message),
);

it.each([
  ['berkeley', { clocks: 'A=3:00,B=5:01', limit: '3h' }, 'a limit of at most 1 h'],
  ['cristian', { clients: 'A=61min' }, 'at most 1 h off'],
  ['bully', { nodes: '1,100' }, 'reserves the id 100'],
  ['ring', { order: '1,100', down: 'none' }, 'reserves the id 100'],
])('%s refuses %j only on real nodes', (name, input, message) => {
  expect(() => readInput(() => exercises[name].prepare(input, true))).toThrow(message);
  expect(exercises[name].prepare(input, false).scenario.nodes).toHaveLength(2);
});

it.each([
  ['bully', { nodes: '5' }, { nodes: '5', down: '5', initiator: '1' }],
  ['bully', { down: '5' }, { nodes: '10', down: '5', initiator: '1' }],
  ['bully', { nodes: '8', initiator: '0' }, { nodes: '0-7', down: '7', initiator: '0' }],
  ['mutex', { nodes: '0-2' }, { algorithm: 'ricart-agrawala', nodes: '0-2', requests: '0,2' }],
  ['ring', { order: '5, 6, 7' }, { order: '5,6,7', down: '7', initiator: '5' }],
])('%s fills in the defaults of %j', (name, input, whole) =>
  expect(exercises[name].prepare(input, false).input).toEqual(whole),
);
