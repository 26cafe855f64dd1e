/** The two files that go back to Moodle or Canvas. They are written beside the gradebook, which stays as it is. */
import { readFileSync } from 'node:fs';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { type Files, writeZip } from '../../../shared/simulation/formats/zip.ts';
import { reasonOf, usageFailure } from '../failure.ts';
import { readStart } from '../input.ts';
import { type FileKind, type Output, type OutputOptions, openOutput, refuseForeignFile } from '../output.ts';
import { stemOf } from './entries.ts';
import { readFeedback } from './feedback.ts';
import { type Filled, type GradebookOptions, type Mark, readGradebook } from './gradebook.ts';
import type { Submission } from './platforms.ts';

const maxGradebookBytes = 50e6;
const advice = {
  // An upload of reports also counts as a change.
  Moodle:
    'Moodle skips each student whose record has changed since the download. So keep this order, and download the worksheet again before you grade again.',
  Canvas:
    'Canvas overwrites the marks of the students in this file. If you have marked one of them since the export, export and grade again.',
};

/** Moodle's form assumes commas. */
const moodleSeparators: Readonly<Record<string, string>> = { ';': 'Semicolon', '\t': 'Tab' };

const endings = { csv: '-filled.csv', zip: '-feedback.zip', oldCsv: '-filled-old.csv', oldZip: '-feedback-old.zip' };

/** The gradebook, and the files that may be written beside it. */
export const listUploadPaths = (gradebook: string): readonly string[] => [
  gradebook,
  ...Object.values(endings).map((ending) => stemOf(gradebook) + ending),
];

const findFirstWord = (start: string): string | undefined => /\p{L}+/u.exec(start)?.[0];

/** A filled gradebook begins with the same title as `header`, the first row of the gradebook. */
const filledGradebookKind = (header: readonly string[]): FileKind => ({
  noun: 'a filled gradebook',
  matches: (start) => findFirstWord(start) === findFirstWord(header.join()),
});

/** `readEarlierReports` checks the rest. */
const feedbackKind: FileKind = { noun: 'a zip file of reports', matches: (start) => start.startsWith('PK') };

const readEarlierFile = ({ hadContent, realPath }: Output): Buffer | undefined =>
  hadContent ? readFileSync(realPath) : undefined;

/** Throws if Lockstep has not written the file. */
async function readEarlierReports(output: Output): Promise<Files> {
  const zip = readEarlierFile(output);
  return zip === undefined ? {} : ((await readFeedback(zip)) ?? refuseForeignFile(output.path, feedbackKind));
}

interface Uploads {
  /** Returns sentences for the lecturer. Each of the `problems` is about a score that was not entered. */
  write(
    marks: readonly Mark[],
  ): Promise<Readonly<Record<'notices' | 'problems', readonly string[]>> & Pick<Filled, 'unchanged'>>;
}

/** Reads the gradebook before any program runs, so that a wrong file is refused at once. */
export async function openUploads(
  gradebook: string,
  options: GradebookOptions,
  submissions: readonly Submission[],
  outputOptions: OutputOptions,
): Promise<Uploads> {
  let bytes: Buffer;
  try {
    bytes = readStart(gradebook, maxGradebookBytes + 1);
    if (bytes.length > maxGradebookBytes) throw new Error(`it has more than ${maxGradebookBytes / 1e6} MB`);
  } catch (error) {
    throw usageFailure(`${gradebook} cannot be read: ${reasonOf(error)}`);
  }
  const { platform, title, titles, separator, maximum, fill } = readGradebook(bytes, gradebook, options, submissions);
  const open = (ending: string, kind: FileKind): Output => openOutput(stemOf(gradebook) + ending, kind, outputOptions);
  const files = {
    csv: open(endings.csv, filledGradebookKind(titles)),
    zip: open(endings.zip, feedbackKind),
    oldCsv: open(endings.oldCsv, filledGradebookKind(titles)),
    oldZip: open(endings.oldZip, feedbackKind),
  };
  const [oldCsv, oldZip] = [files.csv, files.zip].map(readEarlierFile);
  const oldReports = await readEarlierReports(files.zip);
  await readEarlierReports(files.oldZip);
  const option = platform === 'Moodle' ? moodleSeparators[separator] : undefined;
  const choice = option === undefined ? '' : ` (choose the separator "${option}")`;
  return {
    async write(marks) {
      const { csv, reports, counts, unchanged, dropsEarlier, problems, notices } = await fill(
        marks,
        oldCsv && { csv: oldCsv, reports: oldReports },
      );
      const zip = await writeZip(reports);
      if (dropsEarlier && oldCsv) files.oldCsv.write([oldCsv]);
      if (dropsEarlier && oldZip) files.oldZip.write([oldZip]);
      files.csv.write([csv]);
      files.zip.write([zip]);
      const summary = [
        ...(dropsEarlier
          ? [
              `The last run wrote marks that the new ${files.csv.path} does not have. Its file is now ${files.oldCsv.path}.`,
            ]
          : []),
        `Column "${title}" (${pluralise(maximum, 'point')}): ${pluralise(counts.entered, 'mark')} entered, ${counts.kept} kept, ${counts.empty} left empty.`,
        ...(counts.entered === 0
          ? ['There is no new mark to upload.']
          : [
              `Upload to ${platform}: first ${files.csv.path} with the marks${choice}, and then ${files.zip.path} with the reports.`,
              advice[platform],
            ]),
      ];
      return { notices: [...notices, ...summary], problems, unchanged };
    },
  };
}
