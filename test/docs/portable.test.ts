/**
 * A block marked `sh` works as written in bash, cmd.exe and PowerShell 5.1. A block for bash alone is marked `bash`.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesUnder } from '../helpers/architecture/sources.ts';

const isPortable = (line) =>
  !/^(?:\w+=|(?:export|cat|tail|head|jq|curl) )|[$`\\]/.test(line) &&
  !/['<>&|;,@*(){}#~]/.test(line.replaceAll(/"[^"]*"/g, ''));

const commandsIn = (page) => [...page.matchAll(/^```sh\n(.*?)\n```/gms)].flatMap(([, block]) => block.split('\n'));

it('has no syntax of one shell in the commands of the manual', () => {
  const pages = filesUnder('.').filter((path) => /^(?:docs\/.*|README|CONTRIBUTING)\.md$/.test(path));
  const commands = pages.flatMap((path) => commandsIn(readFileSync(path, 'utf8')).map((line) => ({ path, line })));
  expect(commands.length).toBeGreaterThan(50);
  expect(commands.filter(({ line }) => !isPortable(line))).toEqual([]);
});

it.each(['A=1 npm start', 'npm ci && npm test', 'npm test # fast', 'npx lockstep partition a,b/c', 'echo "$HOME"'])(
  'refuses %s',
  (line) => expect(isPortable(line)).toBe(false),
);
