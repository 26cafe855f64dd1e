/** Every story of the page comes to its end on a cluster as it is started, and says at each station what truly happened. */

import { describe, expect, it } from 'vitest';
import { eventsForViewers } from '../../services/console/monitor/viewer-data.ts';
import type { ConsoleEvent } from '../../services/console/protocol/live-frames.ts';
import { stories } from '../../services/web/stories/index.ts';
import { assignRoles, type StepResult, type Story } from '../../services/web/stories/story.ts';
import { setCatalogue } from '../../services/web/text/algorithms.ts';
import { catalogue } from '../../shared/node/catalogue.ts';
import { simulatedRoom } from '../browser/simulated-room.ts';

setCatalogue(catalogue);

/** No station is waited for longer, in seconds of true time. */
const patience = 60;

async function told(story: Story): Promise<readonly StepResult[]> {
  const { room, operates, advance, nowUs } = simulatedRoom();
  // A fixed span, after which everybody is in step.
  advance(15);
  const cast = assignRoles(room.snapshot.state) ?? expect.fail('nobody leads');
  const nameOf = (id: unknown): string => room.nodes.find((node) => node.id === id)?.name ?? '';
  const reached: StepResult[] = [];
  let sinceUs = nowUs();
  let seq = room.history.newest;
  const events: ConsoleEvent[] = [];
  for (const station of story.steps) {
    if (station.commands !== undefined) {
      sinceUs = room.snapshot.atUs;
      for (const [i, { verb, args }] of station.commands(cast, room.snapshot.state).entries()) {
        const answer = await operates.execute({ id: `${story.name}${reached.length}.${i}`, verb, args });
        expect(answer, `${verb} ${args.join(' ')}`).toMatchObject({ ok: true });
      }
    }
    let found: StepResult | undefined;
    for (let i = 0; found === undefined && i < patience * 5; i += 1) {
      advance(0.2);
      for (let page = room.history.after(seq, 1_000); page.next !== seq; page = room.history.after(seq, 1_000)) {
        events.push(...eventsForViewers(page.events));
        seq = page.next;
      }
      const now = { cast, now: room.snapshot.state, nowUs: room.snapshot.atUs, nameOf };
      found = station.findResult({ ...now, events: events.filter(({ trueUs }) => trueUs >= sinceUs).sort((a, b) => a.trueUs - b.trueUs) });
    }
    expect(found, `“${station.preview(cast)}” after ${reached.map(({ text: says }) => says).join(' ')}`).toBeDefined();
    reached.push(found as StepResult);
  }
  return reached;
}

describe.each(stories)('$title', (story) => {
  it('is reached, station by station', async () => {
    const reached = await told(story);
    if (process.env.TELL !== undefined)
      console.info([story.title, ...reached.map(({ atUs, text: says }) => `${(atUs / 1e6).toFixed(3)} ${says}`)].join('\n  '));
    for (const { text: says } of reached) expect(says).not.toMatch(/undefined|NaN|node \d|–/);
  });
});
