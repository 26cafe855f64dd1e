/** `lockstep export` of a history file: accepted input, output formats and errors. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runLab } from '../../../../../services/lab/program.ts';
import { formatShivizLog } from '../../../../../shared/histories/exports/shiviz.ts';
import { readHistory } from '../../../../../shared/histories/file/history-reader.ts';
import { scenarios } from '../../../../../shared/scenarios/catalog/index.ts';
import { namesOf } from '../../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import { lockstep } from '../../../../helpers/run-command.ts';

const scenario = scenarios.find(({ name }) => name === 'lab-sheet-average') ?? expect.fail();
const { history } = runScenario(scenario);
const written = history.map((event) => `${JSON.stringify(event)}\n`).join('');

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-export-'));
  writeFileSync(join(folder, 'history.jsonl'), written);
});
afterEach(() => rmSync(folder, { recursive: true }));

async function exported(form: string, from = 'history.jsonl', ...flags: string[]) {
  const errors: string[] = [];
  const to = join(folder, 'to');
  const code = await runLab(['export', join(folder, from), form, ...flags, '--to', to], {
    out: () => undefined,
    err: (text) => void errors.push(text),
  });
  return { code, err: errors.join(''), text: () => readFileSync(to, 'utf8') };
}

describe('a history in a file', () => {
  it('becomes a report, and one that has a note is kept', async () => {
    const { code, text } = await exported('--report');
    expect([code, text()]).toEqual([undefined, expect.stringMatching(/<h2>1\. Clocks \(Berkeley\).*<svg/s)]);
    writeFileSync(join(folder, 'to'), text().replace('<footer>', '<p class="own-note">Mine</p><footer>'));
    const edited = text();
    expect((await exported('--report')).code).toBeUndefined();
    expect([text().includes('Mine'), readFileSync(join(folder, 'to-old'), 'utf8')]).toEqual([false, edited]);
  });

  it('becomes a report that says if events or the commands are missing', async () => {
    const whole = join(folder, 'whole.jsonl');
    await lockstep('run', 'member-returns', '--history', whole);
    const lines = readFileSync(whole, 'utf8').trimEnd().split('\n');
    writeFileSync(join(folder, 'cut.jsonl'), lines.slice(0, 500).join('\n'));
    const missingIn = async (name) =>
      (await exported('--report', name)).text().match(/(Events may be missing|This history has no record)[^<.]*/g);
    const noCommands = 'This history has no record of the commands';
    expect(await missingIn('whole.jsonl')).toBeNull();
    expect(await missingIn('history.jsonl')).toEqual([noCommands]);
    expect(await missingIn('cut.jsonl')).toEqual([
      `Events may be missing or out of order: the file has 500 events, but was written with ${lines.length}`,
      noCommands,
    ]);
  });

  it('becomes a table of offsets, but not of a part of the run', async () => {
    expect((await exported('--offsets')).text()).toMatch(/^Time since the start \(s\),.*\(ms\)\n0(,-?[\d.]+)+\n/);
    expect((await exported('--offsets', 'history.jsonl', '--from', '1s')).code).toBe(2);
  });

  it('becomes a ShiViz log with the node names from the history', async () => {
    const { code, text } = await exported('--shiviz');
    expect([code, text()]).toEqual([undefined, `${formatShivizLog(history, namesOf(scenario)).join('\n')}\n`]);
  });

  it.each(['--shiviz', '--tsviz', '--csv', '--mermaid', '--svg'])(
    'gives the same %s if its lines are in another order',
    async (format) => {
      const expected = (await exported(format)).text();
      writeFileSync(join(folder, 'reversed.jsonl'), written.split('\n').reverse().join('\n'));
      const { code, text } = await exported(format, 'reversed.jsonl');
      expect([code, text()]).toEqual([undefined, expected]);
    },
  );

  it.each([
    [['--until', '1ms'], 0],
    [['--from', '1ms', '--until', '500ms'], 500_000],
  ])('is cut to %j', async (flags, atUs) => {
    const { text } = await exported('--csv', 'history.jsonl', ...flags);
    const rows = text().trimEnd().split('\n').slice(1);
    expect(rows.map((row) => Number.parseInt(row, 10))).toEqual(
      history.filter(({ trueUs }) => trueUs === atUs).map(({ seq }) => seq),
    );
  });

  it.each([
    [['--from', '1h'], 'there is no event between --from and --until'],
    [['--from', '2s', '--until', '1s'], '--from must be earlier than --until'],
  ])('is not exported for %j', async (flags, error) => {
    const { code, err, text } = await exported('--svg', 'history.jsonl', ...flags);
    expect([code, err]).toEqual([2, expect.stringContaining(error)]);
    expect(text).toThrow('ENOENT');
  });

  it('is unchanged as --jsonl', async () => {
    const { code, text } = await exported('--jsonl');
    expect([code, text()]).toEqual([undefined, written]);
  });

  it.each<[string, Buffer]>([
    [
      'UTF-16, as PowerShell redirection writes it',
      Buffer.from(`\ufeff${written.replaceAll('\n', '\r\n')}`, 'utf16le'),
    ],
    ['UTF-16 of the other byte order', Buffer.from(`\ufeff${written}`, 'utf16le').swap16()],
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${written}`)],
  ])('is read in %s', async (_, bytes) => {
    writeFileSync(join(folder, 'other.jsonl'), bytes);
    const { code, text } = await exported('--jsonl', 'other.jsonl');
    expect([code, text()]).toEqual([undefined, written]);
  });

  it('that cannot be read is named in the error', async () => {
    const { code, err } = await exported('--shiviz', 'elsewhere.jsonl');
    expect([code, err]).toEqual([2, expect.stringContaining('elsewhere.jsonl')]);
    expect(err).not.toMatch(/^\s+at /m);
  });
});

describe('a line that is not an event', () => {
  const [first, second] = written.split('\n').map((line) => JSON.parse(line || '{}'));
  it.each<[string, unknown]>([
    ['a number', 1],
    ['no header', { kind: 'node.stopped' }],
    ['no hybrid time', { ...second, hybrid: undefined }],
    ['a vector with names', { ...second, vector: { kmc: 1 } }],
    ['an invalid message', { ...second, kind: 'message.sent', to: 1, message: 'hello' }],
    [
      'an incomplete receive event',
      { ...second, kind: 'message.received', from: 1, message: { kind: 'x' }, delayUs: 1 },
    ],
    ['a start without a name', { ...first, name: undefined }],
  ])('is rejected with its line number: %s', (_, line) => {
    const text = `${JSON.stringify(first)}\n\n${JSON.stringify(line)}\n`;
    expect(readHistory(text, 'a file').error).toContain(
      'a file, line 3: this is not a history event as written by run --history',
    );
  });

  it('is rejected if it is truncated', () =>
    expect(readHistory(written.slice(0, -10), 'f').error).toContain('this is not a history event'));

  it('is ignored if it is empty', () =>
    expect(readHistory(`\n\n${written}\n`, 'f').file.events).toHaveLength(history.length));
});

describe('--messages', () => {
  const kindsIn = (text) => [...new Set(text.match(/berkeley\.(?:poll|report|adjust)\b/g))].sort();

  it.each(['--svg', '--mermaid', '--csv', '--shiviz'])('keeps only the named kinds in %s', async (format) => {
    const { text } = await exported(format, 'history.jsonl', '--messages', 'berkeley.poll,BERKELEY.adjust');
    expect(kindsIn(text())).toEqual(['berkeley.adjust', 'berkeley.poll']);
  });

  it.each(['clock', 'berkeley'])('%s selects all messages of the algorithm', async (word) => {
    const all = (await exported('--svg')).text();
    expect((await exported('--svg', 'history.jsonl', '--messages', word)).text()).toBe(all);
  });

  it.each(['--svg', '--mermaid'])('refuses a word that selects nothing in %s, and lists the kinds', async (format) => {
    const { code, err } = await exported(format, 'history.jsonl', '--messages', 'clock,berk');
    expect(code).toBe(2);
    expect(err).toContain('no berk message. It has berkeley.adjust, berkeley.poll, berkeley.report.');
  });
});
