/**
 * Generates the output of a Byzantine node, which follows the schemas but no algorithm (a traitor in Lamport, Shostak
 * and Pease 1982, TOPLAS 4(3)). Each message or event is either unchanged, or has one field that is at its limit,
 * missing or of another type.
 */
import * as fc from 'fast-check';
import { type Random, stream } from '../../../shared/core/random.ts';
import { events } from '../../../shared/runtime/wire/events.ts';
import { messages } from '../../../shared/runtime/wire/messages.ts';
import { arbitrary, type SenderContext } from './arbitrary.ts';
import { places, put } from './places.ts';

const samplesEach = 30;

type Schemas = Readonly<
  Record<string, (typeof messages)[keyof typeof messages] | (typeof events)[keyof typeof events]>
>;

interface Samples {
  readonly messages: readonly unknown[];
  readonly events: readonly object[];
}

export class Traitor {
  readonly #from: SenderContext['from'];
  readonly #random: Random;
  readonly #wallUs: number;
  readonly #malformed: number;
  readonly #messages: readonly unknown[];
  readonly #events: readonly object[];

  /**
   * `wallUs` is the current clock reading in microseconds since 1970. `malformed` is the fraction of values that fit no
   * schema.
   */
  static async create(context: SenderContext, seed: number, wallUs: number, malformed: number): Promise<Traitor> {
    const samples = {
      messages: await samplesOf(messages, context, seed),
      events: (await samplesOf(events, context, seed)) as readonly object[],
    };
    return new Traitor(context, seed, wallUs, malformed, samples);
  }

  private constructor(context: SenderContext, seed: number, wallUs: number, malformed: number, samples: Samples) {
    this.#from = context.from;
    this.#random = stream(seed, 'traitor', context.from.id);
    this.#wallUs = wallUs;
    this.#malformed = malformed;
    this.#messages = samples.messages;
    this.#events = samples.events;
  }

  message(): unknown {
    return this.#alter(messages, this.#pick(this.#messages));
  }

  /** Returns an event with this header, which gives its node and its time. */
  event(header: object): unknown {
    return this.#alter(events, { ...this.#pick(this.#events), ...header });
  }

  number(): number {
    const { incarnation } = this.#from;
    return this.#pick([
      0,
      1,
      2,
      3,
      5,
      100,
      101,
      103,
      9_999,
      1e6,
      1e9,
      2 ** 32,
      2 ** 52,
      this.#wallUs,
      incarnation,
      Number.MAX_SAFE_INTEGER,
    ]);
  }

  #alter(schemas: Schemas, value: unknown): unknown {
    const schema = schemas[(value as { readonly kind: string }).kind];
    if (schema === undefined || this.#random() < 0.25) return value;
    if (this.#random() < this.#malformed)
      return put(value, this.#pick(places(schema, value)).path, this.#pick([undefined, null, 'x', {}, [], -1, 1.5]));
    const numbers = places(schema, value).filter((place) => typeof place.value === 'number');
    const altered = numbers.length === 0 ? value : put(value, this.#pick(numbers).path, this.number());
    return schema.safeParse(altered).success ? altered : value;
  }

  #pick<T>(all: readonly T[]): T {
    return all[Math.floor(this.#random() * all.length)] as T;
  }
}

async function samplesOf(schemas: Schemas, context: SenderContext, seed: number): Promise<readonly unknown[]> {
  const ofEach = await Array.fromAsync(Object.values(schemas), async (schema) => {
    const values = await fc.sample(arbitrary(schema, context), { numRuns: samplesEach, seed });
    return values.filter((value) => schema.safeParse(value).success);
  });
  return ofEach.flat();
}
