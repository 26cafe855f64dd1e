import { expect, it } from 'vitest';
import { describeError, isStudentsError } from '../../../../services/grader/grade/errors.ts';

const sources = new Map([
  ['ring.py', 'class NoRingError(Exception): pass\n    alive.delete(peer)\n'],
  ['ring.mjs', 'one\nalive.remove(peer);'],
  ['Ring.java', 'one\nalive.first();'],
  ['ring.c', 'int unused;\nint x = 1'],
]);
const traceback = (last, line = 2) =>
  `Traceback (most recent call last):\n  File "ring.py", line 1, in <module>\n  File "/tmp/a b/ring.py", line ${line}, in on_suspect\n  File "lockstep.py", line 9, in send\n${last}`;

it.each([
  [traceback("AttributeError: 'set' has no 'delete'"), 'AttributeError in ring.py, line 2: alive.delete(peer)'],
  [traceback('lockstep.LockstepError: 9 is not an id'), 'LockstepError in ring.py, line 2: alive.delete(peer)'],
  [traceback('NoRingError'), 'NoRingError in ring.py, line 2: alive.delete(peer)'],
  [traceback('KeyboardInterrupt'), 'See ring.py, line 2: alive.delete(peer)'],
  [
    'TypeError: alive.remove is not a function\n    at P.onSuspect (ring.mjs:2:7)\n    at run (lockstep.mjs:1:1)\n    at ring.mjs:1:1',
    'TypeError in ring.mjs, line 2: alive.remove(peer);',
  ],
  [
    'Exception in thread "main" java.util.NoSuchElementException\n\tat java.base/java.util.TreeMap.key(TreeMap.java:1)\n\tat Ring.main(Ring.java:2)',
    'NoSuchElementException in Ring.java, line 2: alive.first();',
  ],
  ["ring.c:1:5: warning: unused\nring.c:2:10: error: expected ';'", 'See ring.c, line 2: int x = 1'],
])('names the type and the innermost own line of an error: %#', (output, description) =>
  expect(describeError(output, sources)).toBe(description),
);

it.each([
  [traceback('Seed987654321Error: 987654321'), 'See ring.py, line 2: alive.delete(peer)'],
  [traceback('KeyError: 987654321', 987654321), 'KeyError in ring.py, line 1: class NoRingError(Exception): pass'],
  [
    traceback('KeyError: 1').replace('/tmp/a b/ring.py', '987654321.py'),
    'KeyError in ring.py, line 1: class NoRingError(Exception): pass',
  ],
  [traceback('s987654321.KeyError'), 'KeyError in ring.py, line 2: alive.delete(peer)'],
  [
    'KeyError [987654321]: x\n    at 987654321 (ring.mjs:2:987654321)',
    'KeyError in ring.mjs, line 2: alive.remove(peer);',
  ],
])('quotes nothing that a program has made up: %#', (output, description) => {
  expect(describeError(output, sources)).not.toContain('987654321');
  expect(describeError(output, sources)).toBe(description);
});

it.each([
  ['start', traceback("SyntaxError: expected ':'"), true, true],
  ['build', "Ring.java:2: error: ';' expected", true, true],
  ['build', "ring.c:2: undefined reference to `sqrt'", false, true],
  ['start', '', false, true],
  ['start', 'ring.py:1\nSyntaxError: Unexpected identifier', false, true],
  ['start', traceback("ModuleNotFoundError: No module named 'numpy'"), false, false],
  ['start', "Error [ERR_MODULE_NOT_FOUND]: Cannot find package 'ws' imported from ring.mjs:1", false, false],
  ['build', 'Ring.java:1: error: package org.json does not exist', false, false],
  ['build', 'ring.c:1:10: fatal error: cjson/cJSON.h: No such file or directory', false, false],
  ['build', 'sh: 1: javac: not found', false, false],
  ['start', 'Error: Could not find or load main class Ring', false, false],
])(
  "a failed %s with %j is the student's fault: %s with the lecturer's command, %s without",
  (step, output, ...faults) =>
    expect([false, true].map((isOwnCommand) => isStudentsError(step, output, sources, isOwnCommand))).toEqual(faults),
);
