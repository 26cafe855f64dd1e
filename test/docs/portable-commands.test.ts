/**
 * The commands in the docs work as written in bash, cmd.exe and PowerShell 5.1. A block for one shell has that shell as
 * its language, such as `bash`, and the paragraph before it names the shell, because GitHub does not show the language.
 * A script names its shell in its first line.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesUnder } from '../helpers/architecture/sources.ts';

/** These apply outside double quotes. */
const unquotedRules = {
  'PowerShell 5.1 has no && or ||, and cmd.exe has no ;': /&|\|\||;/,
  'only bash sets a variable like this': /^(?:export )?[A-Za-z_]\w*=/,
  'PowerShell has no <': /</,
  'cmd.exe passes single quotes on': /'/,
  'each shell continues a line in its own way': /[\\^`]$/,
  'only bash expands a pattern or ~': /\*| ~/,
  'PowerShell gives a comma and @ a meaning: use double quotes': /,|(?:^| )@/,
  'cmd.exe passes a comment on as arguments': /(?:^| )#/,
  'Windows lacks this program, or has another of that name': /(?:^|\| *)(?:tail|head|cat|jq|curl|grep|sed|rm|cp)\b/,
};

function faultsOf(command) {
  const unquoted = command.replaceAll(/"[^"]*"/g, '""');
  const faults = Object.entries(unquotedRules).flatMap(([fault, pattern]) => (pattern.test(unquoted) ? [fault] : []));
  return /\$[({\w]/.test(command) ? [...faults, 'each shell substitutes in its own way'] : faults;
}

const codeBlock = /^ *```(\w*)\n(.*?)^ *```$/gms;
const shellNames = { bash: /bash/i, zsh: /zsh/, fish: /fish/, powershell: /PowerShell/, bat: /cmd\.exe/ };

function commandsIn(page) {
  const inBlocks = [...page.matchAll(codeBlock)].flatMap(({ 1: language, 2: code, index }) => {
    const lines = code.split('\n').map((line) => line.trim());
    const introduction = page.slice(0, index).trimEnd().split('\n\n').at(-1);
    if (code.startsWith('#!') || shellNames[language]?.test(introduction)) return [];
    if (language === 'sh' || language === 'shell' || language in shellNames) return lines.filter(Boolean);
    return lines.filter((line) => line.startsWith('$ ')).map((line) => line.slice(2));
  });
  const inText = [...page.replace(codeBlock, '').matchAll(/`([^`]+)`/g)]
    .map(([, code]) => code.replaceAll('\n', ' '))
    .filter((code) => /^(?:\w+=\S+ )*(?:npm|npx|docker|kubectl) /.test(code));
  return [...inBlocks, ...inText];
}

it('has only portable commands in the docs', () => {
  const pages = filesUnder('.').filter((path) => /^(?:docs\/.*|[^/]*)\.md$/.test(path));
  expect(pages).toContain('README.md');
  const findings = pages.flatMap((path) =>
    commandsIn(readFileSync(path, 'utf8')).flatMap((command) =>
      faultsOf(command).map((fault) => `${path}: ${command} (${fault})`),
    ),
  );
  expect(findings).toEqual([]);
});

it.each([
  'npm ci && npm start',
  'MODE=safe npm start',
  'python3 a.py < input.jsonl',
  'docker run -v "$(pwd):/work" image',
  "npx lockstep up --program 'python3 a.py'",
  'npx lockstep up \\',
  'npx lockstep grade *.zip',
  'npx lockstep partition a,b/c',
  'npm install @scope/name',
  'npm start    # the cluster',
  'npx lockstep status --json | jq .leader',
])('refuses %s', (command) => expect(faultsOf(command)).toHaveLength(1));

it('accepts double quotes, and a block for one shell only if the text names that shell', () => {
  expect(faultsOf('npx lockstep run "a,b && c" --set NAME=value')).toEqual([]);
  const block = '\n\n```bash\na && b\n```\n';
  expect(commandsIn(`In bash:${block}`)).toEqual([]);
  expect(commandsIn(`Type \`A=1 npm start\`, not \`A=1\`:${block}`)).toEqual(['a && b', 'A=1 npm start']);
});
