import { expect, it } from 'vitest';
import { leaderCrashLesson } from '../../../../services/web/lessons/bully.ts';
import { inTab, play } from '../../../helpers/sim/lesson-play.ts';

it('counts a node once if it receives COORDINATOR twice', async () => {
  const repeat = (message) => (message.kind === 'bully.coordinator' ? [message, { ...message }] : [message]);
  const parts = leaderCrashLesson.parts.map((part) => ({
    ...part,
    explain: (context) => part.explain({ ...context, messages: context.messages.flatMap(repeat) }),
  }));
  const steps = await play({ ...leaderCrashLesson, parts }, inTab(leaderCrashLesson));
  expect(steps.map(({ text }) => text).join()).toContain(' 3 nodes receive');
});
