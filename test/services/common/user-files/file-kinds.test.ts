import { expect, it } from 'vitest';
import { fileKinds } from '../../../../services/common/user-files/file-kinds.ts';
import { readReleased, releasedFiles } from '../../../helpers/released-files.ts';

const kindsOf = (text) => Object.keys(fileKinds).filter((name) => fileKinds[name].matches(text));

it.each([
  ['history', '*/history-*.jsonl'],
  ['junit', '*/check/junit.xml'],
  ['gradescope', '*/check/results.json'],
  ['exerciseReport', '*/exercise/*.html'],
  ['svg', '9ab0245d/check/failures/*/diagram.svg'],
  ['nodeInput', '*/check/failures/*/input-n1.jsonl'],
])('recognises the %s in the released files %s, and as no other kind', (kind, pattern) => {
  for (const name of releasedFiles(pattern)) expect(kindsOf(readReleased(name)), name).toEqual([kind]);
});

it.each([
  '{"output": "Well done", "stdout_visibility": "hidden", "tests": []}',
  '<?xml version="1.0"?>\n<testsuites name="pytest">',
  '<svg xmlns="http://www.w3.org/2000/svg"/>',
  '<!doctype html>\n<html lang="en">',
  'sequenceDiagram\n    participant Alice\n',
  'seq,trueUs,clockUs,node,kind,lamport,details,my notes\n',
  readReleased('6ff4177/saved-run.json'),
])('does not recognise the file of another program (%#)', (text) => expect(kindsOf(text)).toEqual([]));
