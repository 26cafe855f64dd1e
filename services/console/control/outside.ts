/**
 * Who kills, restarts, pauses and resumes a node, which its protocol cannot do: the launcher that started it, or a helper on the host
 * of its container, or else the node itself, as far as it can. Where nobody can, the answer is the line to type.
 */
import { longestSpell, type NodeDeed } from '../../../shared/faults/deeds.ts';
import { overlapOf } from '../../../shared/faults/overlap.ts';
import { type Duration, later, type TrueTime } from '../../../shared/time.ts';
import type { ControlRoom } from '../monitor/control-room.ts';
import type { Watched } from '../monitor/watched.ts';
import type { Way } from '../protocol/live-frames.ts';

export interface Result {
  readonly ok: boolean;
  readonly error?: string;
  /** Under which number `heal` undoes it. */
  readonly fault?: number;
  /** The clock steps that `scramble` took. */
  readonly steps?: readonly { readonly node: string; readonly byUs: number }[];
}

export const outsideVerbs = ['kill', 'wipe', 'stop', 'restart', 'pause', 'resume'] as const;
export type OutsideVerb = (typeof outsideVerbs)[number];

/** What undoes a verb that may last for a while. */
export const undone: Readonly<Partial<Record<OutsideVerb, OutsideVerb>>> = { kill: 'restart', wipe: 'restart', pause: 'resume' };

/** Carries an outside verb out; what `lasts` is undone after that time. */
export type Act = (verb: OutsideVerb, node: string, lasts?: Duration) => Promise<Result>;
/** Hands a command to the node itself. */
export type Tell = (node: Watched, verb: string, args: readonly (string | number)[]) => Promise<Result>;

export interface Outside {
  /** By whom each verb would be carried out now. */
  ways(): Readonly<Record<OutsideVerb, Way>>;
  act(verb: OutsideVerb, node: Watched, lasts?: Duration): Promise<Result>;
}

/** What a node in a container does to itself. */
const ownVerbs: readonly OutsideVerb[] = ['kill', 'restart', 'pause'];

/** The line to type for each verb, as far as Compose knows it. */
const typed: Readonly<Record<OutsideVerb, string>> = {
  kill: 'docker compose kill',
  wipe: 'npx lockstep wipe',
  stop: 'docker compose stop',
  restart: 'docker compose restart',
  pause: 'docker compose pause',
  resume: 'docker compose unpause',
};

const startingMs = 500;
const startingTries = 20;

/** `launcher` and `hands` answer `undefined` while there are none. */
export function outside(room: ControlRoom, nowUs: () => number, tell: Tell, launcher: Act | undefined, hands: () => Act | undefined): Outside {
  const wayOf = (verb: OutsideVerb): Way => {
    if (launcher !== undefined) return 'launcher';
    if (hands() !== undefined) return 'hands';
    return room.world === 'docker' && ownVerbs.includes(verb) ? 'inside' : 'line';
  };

  async function carriedOut(verb: OutsideVerb, node: Watched, lasts: Duration | undefined): Promise<Result> {
    const act = launcher ?? hands();
    if (act !== undefined) return act(verb, node.name, lasts);
    if (wayOf(verb) === 'line') return byHand(room, verb, node.name);
    if (room.inForce.paused(node.name))
      return { ok: false, error: `${node.name} stands still, and hears nothing. To let it go on, ${resumeLine(node.name)}` };
    const told = (): Promise<Result> => tell(node, verb, lasts === undefined ? [] : [`${lasts}us`]);
    let result = await told();
    // The engine takes a moment to start the container of a node that was killed by order, and then somebody in it hears.
    for (let left = startingTries; verb === 'restart' && !result.ok && left > 0 && room.inForce.killed(node.name); left -= 1) {
      await new Promise((resolve) => setTimeout(resolve, startingMs));
      result = await told();
    }
    // Its container does not run, and so there is nobody in it who could start it.
    return verb === 'restart' && !result.ok ? byHand(room, verb, node.name) : result;
  }

  return {
    ways: () => Object.fromEntries(outsideVerbs.map((verb) => [verb, wayOf(verb)])) as Record<OutsideVerb, Way>,
    async act(verb, node, asked) {
      // Nobody in its container could end a pause early, so that one has to say how long it is to last.
      const lasts = asked ?? (undone[verb] !== undefined && !(verb === 'pause' && wayOf(verb) === 'inside') ? longestSpell : undefined);
      const result = await carriedOut(verb, node, lasts);
      if (result.ok) remember(room, verb, node.name, lasts === undefined ? null : later(nowUs() as TrueTime, lasts));
      return result;
    },
  };
}

/** What was done to a node is in force until it is undone, or until its time is over. */
export function remember({ inForce }: ControlRoom, verb: OutsideVerb, node: string, untilUs: number | null): void {
  const inverse = undone[verb];
  // A process that ends takes its pause and the faults of its clock with it. Only a restart ends a kill.
  const ends = (undo: string): boolean => (verb === 'resume' ? undo === verb : verb !== 'pause' && (undo !== 'restart' || verb === 'restart'));
  inForce.end(({ args, undo }) => args[0] === node && undo.verb !== 'heal' && undo.verb !== 'calm' && ends(undo.verb));
  if (inverse !== undefined)
    inForce.begin({ verb, args: [node], untilUs, undo: { verb: inverse, args: [node] } }, overlapOf({ verb, node } as NodeDeed<string>));
}

/** Ends the program that the pause of a node waits for. */
const resumeLine = (node: string): string => `run: docker compose exec ${node} sh -c 'kill $(cat /tmp/paused)'`;

function byHand({ world, inForce }: ControlRoom, verb: OutsideVerb, node: string): Result {
  if (world !== 'docker') return { ok: false, error: `the nodes were not started by a launcher, which could ${verb} them` };
  const error = verb === 'resume' && inForce.paused(node) ? resumeLine(node) : `run: ${typed[verb]} ${node}`;
  return { ok: false, error };
}
