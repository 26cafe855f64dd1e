/** The two files that go back to Moodle or Canvas. They are written beside the gradebook, which stays as it is. */
import { readFileSync } from 'node:fs';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { reasonOf, usageFailure } from '../failure.ts';
import { readStart } from '../input.ts';
import { type FileKind, type Output, type OutputOptions, openOutput } from '../output.ts';
import { stemOf } from './entries.ts';
import { type Filled, type GradebookOptions, type Mark, readGradebook } from './gradebook.ts';
import type { Submission } from './platforms.ts';
import { feedbackKind, filledGradebookKind } from './upload-kinds.ts';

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

const readEarlierFile = ({ hadContent, realPath }: Output): Buffer | undefined =>
  hadContent ? readFileSync(realPath) : undefined;

interface Uploads {
  /** Returns sentences for the lecturer. Each of the `problems` is about a score that was not entered. */
  write(
    marks: readonly Mark[],
  ): Readonly<Record<'notices' | 'problems', readonly string[]>> & Pick<Filled, 'unchanged'>;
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
  const { platform, title, titles, separator, maximum, fill } = await readGradebook(
    bytes,
    gradebook,
    options,
    submissions,
  );
  const open = (ending: string, kind: FileKind): Output => openOutput(stemOf(gradebook) + ending, kind, outputOptions);
  const files = {
    csv: open(endings.csv, filledGradebookKind(titles)),
    zip: open(endings.zip, feedbackKind),
    oldCsv: open(endings.oldCsv, filledGradebookKind(titles)),
    oldZip: open(endings.oldZip, feedbackKind),
  };
  const [oldCsv, oldZip] = [files.csv, files.zip].map(readEarlierFile);
  const option = platform === 'Moodle' ? moodleSeparators[separator] : undefined;
  const choice = option === undefined ? '' : ` (choose the separator "${option}")`;
  return {
    write(marks) {
      const { csv, zip, counts, unchanged, dropsEarlier, problems, notices } = fill(
        marks,
        oldCsv && { csv: oldCsv, zip: oldZip },
      );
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
