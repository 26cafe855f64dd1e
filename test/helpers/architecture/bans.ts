/** Code that would make the library or an algorithm impure or non-deterministic, or that bypasses the owner of something. */
import type { Ban } from './checks.ts';
import { algorithms, clockModels } from './layers.ts';

const isShared = (path: string): boolean => path.startsWith('shared/');
const isAlgorithm = (path: string): boolean =>
  algorithms.some((folder) => path.startsWith(folder)) && !clockModels.includes(path);
/** Matches a global name, but not a field or key with that name. */
const bare = (name: string): RegExp => new RegExp(`(?<![.\\w$#])${name}\\b(?!\\s*\\??:)`);
/** A variable may be called `process`, unless the code uses members of Node's `process` on it. */
const ownProcess = /\b(?:const|let)\s+process\b|[(,]\s*process\s*:/;
const nodeProcess =
  /(?<![.\w$#])process\s*\??\.\s*(?:env|argv|exec\w+|exit\w*|hrtime|nextTick|p?pid|std(?:in|out|err)|platform|arch|\w+Usage|cwd|on|once|emit\w*|versions?|uptime|send|abort)\b/;

/** These write only into temporary folders, Lockstep's private folder, or the output of its own build. */
const writersOfOwnFiles = [
  'common/user-files/spool.ts',
  'common/user-files/written-files.ts',
  'grader/check/baselines.ts',
  'grader/find-program/arrange.ts',
  'grader/grade/container/main.ts',
  'grader/grade/finished.ts',
  'grader/submissions/copy.ts',
  'grader/submissions/saved-work.ts',
  'lab/client/undo-files.ts',
  'lab/runner/real-cluster.ts',
];
const outputFiles = ['output.ts', 'replace-file.ts', 'kept-files.ts'].map((name) => `common/user-files/${name}`);

export const bans: readonly Ban[] = [
  {
    appliesTo: (path) =>
      /^services\/(?:lab|grader|sockets|common\/(?:cli|docker|threads|user-files))\//.test(path) &&
      ![...outputFiles, ...writersOfOwnFiles].some((name) => path === `services/${name}`),
    problem: 'writes a file itself: use openOutput, or add it to writersOfOwnFiles',
    pattern:
      /\b(?:(?:writeFile|appendFile|copyFile|cp)(?:Sync)?|(?:writev?|f?truncate)Sync|createWriteStream|renamePath|replaceFile|writeInPlace|writeParts)\s*\(/,
  },
  {
    appliesTo: (path) => path !== 'services/web/data/storage/storage.ts',
    problem: "uses the browser's storage: use data/storage/storage.ts",
    pattern: /\b(?:localStorage|sessionStorage|cookieStore)\b|\bindexedDB\s*\.|\bdocument\s*\.\s*cookie\b/,
  },
  // `new Date(number)` and `Date.UTC` are deterministic, and so are allowed.
  {
    appliesTo: isShared,
    problem: 'reads the date',
    pattern: /\bnew\s+Date\b(?!\s*\(\s*[^)\s])|(?<!\bnew\s+)(?<![.\w$#])Date\b(?!\s*\.\s*UTC\b)/,
  },
  {
    appliesTo: isShared,
    problem: 'reads the time zone or locale',
    pattern: /\.\s*(?:get(?:FullYear|Month|Date|Day|Hours|Minutes|Seconds|TimezoneOffset)|toLocale\w+)\b|\bIntl\b/,
  },
  { appliesTo: isShared, problem: 'reads the performance clock', pattern: bare('performance') },
  { appliesTo: isShared, problem: 'uses unseeded random numbers', pattern: /\bMath\s*\.\s*random\b|\bMath\b(?!\s*\.)/ },
  {
    appliesTo: isShared,
    problem: 'uses maths that differs between engines: use maths.ts',
    pattern: /\bMath\s*\.\s*(?:log\w*|exp\w*|pow|cbrt|hypot|a?(?:sin|cos|tan)h?|atan2)\b|(?<!\b2 )\*\*/,
  },
  {
    appliesTo: () => true,
    problem: 'matches part of the name of a kind: use a closed list',
    pattern: /\b(?:kind|message)\s*\.\s*(?:starts|ends)With\b/,
  },
  {
    appliesTo: () => true,
    problem: 'takes the sentence of a verdict apart: read its fields',
    pattern:
      /\.\s*(?:detail|finding|summary|cause\s*\??\.\s*description)\s*\??\.\s*(?:slice|substring|split|replace(?:All)?|match(?:All)?|search|includes|indexOf|(?:starts|ends)With)\b|\.\s*(?:test|exec)\s*\([\w.?]*\b(?:detail|finding)\s*\)/,
  },
  { appliesTo: isShared, problem: 'sets a real timer', pattern: bare('(?:set|clear)(?:Timeout|Interval|Immediate)') },
  { appliesTo: isShared, problem: 'queues a microtask', pattern: bare('queueMicrotask') },
  { appliesTo: isShared, problem: 'reads the process', pattern: nodeProcess },
  { appliesTo: isShared, problem: 'reads the process', pattern: bare('process(?!\\s*\\()'), unless: ownProcess },
  { appliesTo: isShared, problem: 'writes to the console', pattern: bare('console') },
  { appliesTo: isShared, problem: 'uses the network', pattern: bare('(?:fetch|WebSocket|EventSource|XMLHttpRequest)') },
  { appliesTo: isShared, problem: 'uses the crypto API', pattern: bare('crypto') },
  {
    appliesTo: isShared,
    problem: 'bypasses the import rules',
    pattern: /\bglobalThis\b|\bimport\s*\.\s*meta\b|\bimport\s*\((?!\s*')|(?<![.\w$#])(?:require|eval)\s*\(/,
  },
  {
    appliesTo: (path) => path.startsWith('shared/algorithms/clocks/') && !path.endsWith('/safeguards/stopwatch.ts'),
    problem: 'reads the monotonic counter: samples are taken on the raw clock',
    pattern: /\bmono\b|\bMonoTime\b/,
  },
  {
    appliesTo: (path) =>
      isAlgorithm(path) ||
      path === 'shared/core/protocol.ts' ||
      path.startsWith('shared/runtime/node') ||
      path === 'shared/algorithms/clocks/disciplined.ts',
    problem: 'uses true time',
    pattern: /\bTrueTime\b|\btrueUs\b/,
  },
];
