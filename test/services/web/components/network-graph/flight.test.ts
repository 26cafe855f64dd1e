/** Tests where a message is drawn between its send and its arrival. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { flightAt } from '../../../../../services/web/components/network-graph/flight.ts';
import { pointAlong } from '../../../../../services/web/components/network-graph/layout.ts';
import type { Message } from '../../../../../services/web/data/history/messages.ts';
import { familyOf, shapeOf } from '../../../../../services/web/styles/message-style.ts';
import { isHousekeeping } from '../../../../../shared/runtime/node/routing.ts';
import { messageKinds } from '../../../../../shared/runtime/wire/wire.ts';

const message: Message = {
  id: 1,
  kind: 'bully.ok',
  from: 1,
  to: 2,
  sentUs: 1_000_000,
  delayUs: 5_000,
  outcome: 'received',
};

describe('a message in slow motion', () => {
  it('is within a pixel of its true position, at any instant and speed', async () => {
    const from = { x: 40, y: 300 };
    const to = { x: 800, y: 60 };
    await fc.assert(
      fc.property(
        fc.integer({ min: 601, max: 50_000 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.constantFrom(0.001, 0.005),
        (delayUs, part, speed) => {
          const flight = flightAt({ ...message, delayUs }, message.sentUs + delayUs * part, speed, false);
          expect(flight?.is).toBe('dot');
          const drawn = pointAlong(from, to, flight?.progress ?? Number.NaN);
          expect(Math.hypot(drawn.x - (from.x + 760 * part), drawn.y - (from.y - 240 * part))).toBeLessThan(1);
        },
      ),
    );
  });

  it('is not drawn before it is sent or after it arrives', () => {
    expect(flightAt(message, 999_999, 0.02, false)).toBeUndefined();
    expect(flightAt(message, 1_005_001, 0.02, false)).toBeUndefined();
  });
});

describe('a message at full speed', () => {
  it('is a streak that fades within 350 ms of real time', () => {
    expect(flightAt(message, 1_000_000, 1, false)).toEqual({ is: 'streak', progress: 1, opacity: 1 });
    expect(flightAt(message, 1_175_000, 1, false)?.opacity).toBeCloseTo(0.5);
    expect(flightAt(message, 1_350_000, 1, false)).toBeUndefined();
  });

  it('is a dot while playback is paused', () => {
    expect(flightAt(message, 1_002_500, 1, true)).toEqual({ is: 'dot', progress: 0.5, opacity: 1 });
  });

  it('is a dot if its delay is long', () => {
    expect(flightAt({ ...message, delayUs: 400_000 }, 1_100_000, 1, false)).toEqual({
      is: 'dot',
      progress: 0.25,
      opacity: 1,
    });
  });
});

it('shows where an undelivered message ended', () => {
  const ends = (['lost', 'cut', 'unanswered'] as const).map((outcome) =>
    flightAt({ ...message, delayUs: 0, outcome }, 1_000_000, 1, false),
  );
  expect(ends.map((flight) => [flight?.is, flight?.progress])).toEqual([
    ['lost', 0.6],
    ['cut', 0.5],
    ['unanswered', 1],
  ]);
});

it('has a colour and a shape for every message kind', () => {
  expect(messageKinds.filter((kind) => !isHousekeeping(kind) && familyOf(kind) === 'ledger').toSorted()).toEqual([
    'ledger.accepted',
    'ledger.refused',
    'ledger.write',
  ]);
  const styles = Object.fromEntries(messageKinds.map((kind) => [kind, `${familyOf(kind)} ${shapeOf(kind)}`]));
  expect(styles).toMatchObject({
    'berkeley.poll': 'clock request',
    'bully.coordinator': 'election order',
    'ricart-agrawala.reply': 'lock answer',
    'token-ring.token': 'lock token',
    'ledger.write': 'ledger request',
  });
});
