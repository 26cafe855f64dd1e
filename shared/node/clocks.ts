/** The clock rule that a node runs, as one part: each input goes to the rule whose name it bears. */
import { type Berkeley, berkeley } from '../clocks/berkeley/berkeley.ts';
import { type Cristian, cristian } from '../clocks/cristian/cristian.ts';
import type { About } from '../clocks/descriptor.ts';
import type { Discipline } from '../clocks/disciplines/index.ts';
import { clockRules } from '../clocks/index.ts';
import { type Marzullo, marzullo, defaults as marzulloDefaults } from '../clocks/marzullo/marzullo.ts';
import type { Effect, Input, Member, Reading } from '../protocol.ts';
import type { Clock, Node, NodeConfig } from './words.ts';

export interface ClockTurn {
  readonly state: Clock;
  readonly effects: readonly Effect<Node>[];
}

export interface Clocks {
  start(rule: Clock['rule'], member: Member, now: Reading): ClockTurn;
  /** Another rule, for a clock that goes on as it is: how often it was corrected counts on. */
  exchange(clock: Clock, rule: Clock['rule'], member: Member, now: Reading): ClockTurn;
  /** `undefined` for an input that belongs to another rule than the one that runs. */
  step(clock: Clock, input: Input<Node>, now: Reading): ClockTurn | undefined;
}

type Configured = Pick<NodeConfig, 'cristian' | 'berkeley' | 'marzullo'>;

/** The rule as it is, or with a bug. */
const planted = <R>(plant: ((rule: R) => R) | undefined, rule: R): R => plant?.(rule) ?? rule;

/** The rules, by the discipline in which they run clocks. */
export function timekeeping(config: Configured): (discipline: Discipline) => Clocks {
  const known = new Map<Discipline, Clocks>();
  return (discipline) => {
    const before = known.get(discipline);
    if (before !== undefined) return before;
    const rules = clocks({ ...config, cristian: { ...config.cristian, discipline }, berkeley: { ...config.berkeley, discipline } });
    known.set(discipline, rules);
    return rules;
  };
}

function clocks({ cristian: ofCristian, berkeley: ofBerkeley, marzullo: ofMarzullo = marzulloDefaults }: Configured): Clocks {
  const rules = {
    cristian: planted(ofCristian.plant, cristian(ofCristian)),
    berkeley: planted(ofBerkeley.plant, berkeley(ofBerkeley)),
    marzullo: planted(ofMarzullo.plant, marzullo(ofMarzullo)),
  };

  return {
    start(rule, member, now) {
      const { state, effects } = rules[rule].start(member, now);
      return { state: { rule, state } as Clock, effects };
    },

    exchange({ state: { sync } }, rule, member, now) {
      const { state, effects } = rules[rule].start(member, now);
      return { state: { rule, state: { ...state, sync } } as Clock, effects };
    },

    step(clock, input, now) {
      switch (clock.rule) {
        case 'cristian': {
          if (!isCristians(input)) return undefined;
          const { state, effects } = rules.cristian.step(clock.state, input, now);
          return { state: { rule: 'cristian', state }, effects };
        }
        case 'berkeley': {
          if (!isBerkeleys(input)) return undefined;
          const { state, effects } = rules.berkeley.step(clock.state, input, now);
          return { state: { rule: 'berkeley', state }, effects };
        }
        case 'marzullo': {
          if (!isMarzullos(input)) return undefined;
          const { state, effects } = rules.marzullo.step(clock.state, input, now);
          return { state: { rule: 'marzullo', state }, effects };
        }
      }
    },
  };
}

/** An input of no rule in particular belongs to each. A client of several servers speaks Cristian's messages. */
function belongs(input: Input<Node>, rule: Clock['rule']): boolean {
  const { purposes, timers } = clockRules[rule] as About;
  return input.kind === 'message' ? Object.hasOwn(purposes, input.message.kind) : input.kind !== 'timer' || timers.includes(input.timer);
}
const isCristians = (input: Input<Node>): input is Input<Cristian> => belongs(input, 'cristian');
const isBerkeleys = (input: Input<Node>): input is Input<Berkeley> => belongs(input, 'berkeley');
const isMarzullos = (input: Input<Node>): input is Input<Marzullo> => belongs(input, 'marzullo');
