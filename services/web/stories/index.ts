/** All stories, in the order of a lecture. */
import { freezes, jumps } from './clocks.ts';
import { dies, majority, split, stands } from './elections.ts';
import { crowd, permission } from './locks.ts';
import type { Story } from './story.ts';
import { worstCase } from './worst.ts';

export const stories: readonly Story[] = [jumps, freezes, dies, stands, split, majority, crowd, permission, worstCase];
