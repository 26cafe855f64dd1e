/** Every story of the web UI finishes on the default cluster, and each step reports a complete result. */

import { describe, expect, it } from 'vitest';
import { eventsForViewers } from '../../../services/console/monitor/viewer-data.ts';
import type { ConsoleEvent } from '../../../services/console/protocol/live-frames.ts';
import { stories } from '../../../services/web/stories/index.ts';
import { assignRoles, type StepResult, type Story } from '../../../services/web/stories/story.ts';
import { setCatalogue } from '../../../services/web/text/algorithms.ts';
import { catalogue } from '../../../shared/node/catalogue.ts';
import { createSimulatedConsole } from '../../browser/simulated-console.ts';

setCatalogue(catalogue);

/** The longest wait for one step, in seconds of true time. */
const stepTimeoutS = 60;

async function runStory(story: Story): Promise<readonly StepResult[]> {
  const { monitor: room, router: operates, advance, nowUs } = createSimulatedConsole();
  // All clocks are synchronised after this time.
  advance(15);
  const roles = assignRoles(room.snapshot.state) ?? expect.fail('there is no leader');
  const nameOf = (id: unknown): string => room.nodes.find((node) => node.id === id)?.name ?? '';
  const reached: StepResult[] = [];
  let sinceUs = nowUs();
  let seq = room.history.newest;
  const events: ConsoleEvent[] = [];
  for (const step of story.steps) {
    if (step.commands !== undefined) {
      sinceUs = room.snapshot.atUs;
      for (const [i, { verb, args }] of step.commands(roles, room.snapshot.state).entries()) {
        const answer = await operates.execute({ id: `${story.name}${reached.length}.${i}`, verb, args });
        expect(answer, `${verb} ${args.join(' ')}`).toMatchObject({ ok: true });
      }
    }
    let found: StepResult | undefined;
    for (let i = 0; found === undefined && i < stepTimeoutS * 5; i += 1) {
      advance(0.2);
      for (let page = room.history.after(seq, 1_000); page.next !== seq; page = room.history.after(seq, 1_000)) {
        events.push(...eventsForViewers(page.events));
        seq = page.next;
      }
      const now = { roles, now: room.snapshot.state, nowUs: room.snapshot.atUs, nameOf };
      found = step.findResult({ ...now, events: events.filter(({ trueUs }) => trueUs >= sinceUs).sort((a, b) => a.trueUs - b.trueUs) });
    }
    expect(found, `“${step.preview(roles)}” after ${reached.map(({ text }) => text).join(' ')}`).toBeDefined();
    reached.push(found as StepResult);
  }
  return reached;
}

describe.each(stories)('$title', (story) => {
  it('reaches every step', async () => {
    const reached = await runStory(story);
    if (process.env.PRINT_STORIES !== undefined)
      console.info([story.title, ...reached.map(({ atUs, text }) => `${(atUs / 1e6).toFixed(3)} ${text}`)].join('\n  '));
    for (const { text } of reached) expect(text).not.toMatch(/undefined|NaN|node \d|–/);
  });
});
