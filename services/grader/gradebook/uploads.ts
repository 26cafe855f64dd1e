/** The two files that go back to Moodle or Canvas. They are written beside the gradebook, which stays as it is. */
import { pluralise } from '../../../shared/core/text/plural.ts';
import { writeZip } from '../../../shared/formats/zip.ts';
import { reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { anyContent } from '../../common/user-files/file-kinds.ts';
import { readStart } from '../../common/user-files/input.ts';
import { type Output, type OutputOptions, openOutput } from '../../common/user-files/output.ts';
import { stemOf } from '../submissions/entries.ts';
import type { Submission } from '../submissions/platforms.ts';
import { hasOtherMarks } from './earlier-run.ts';
import { type GradebookOptions, type Mark, readGradebook } from './gradebook.ts';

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

const endings = { csv: '-filled.csv', zip: '-feedback.zip' };

/** The gradebook, and the files that may be written beside it. */
export const listUploadPaths = (gradebook: string): readonly string[] => [
  gradebook,
  ...Object.values(endings).map((ending) => stemOf(gradebook) + ending),
];

/** Sentences for the lecturer. Each of the `problems` is about a file that was not written, or a score not entered. */
export type Messages = Readonly<Record<'notices' | 'problems', readonly string[]>>;

/** Returns whether the file was written. */
export type Save = (output: Output, content: string | Uint8Array, keepsOld: boolean) => boolean;

interface Uploads {
  write(marks: readonly Mark[], save: Save): Promise<Messages>;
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
  const { platform, title, separator, maximum, listMarks, fill } = readGradebook(
    bytes,
    gradebook,
    options,
    submissions,
  );
  const open = (ending: string): Output => openOutput(stemOf(gradebook) + ending, anyContent, outputOptions);
  const files = { csv: open(endings.csv), zip: open(endings.zip) };
  const option = platform === 'Moodle' ? moodleSeparators[separator] : undefined;
  const choice = option === undefined ? '' : ` (choose the separator "${option}")`;
  return {
    async write(marks, save) {
      const { csv, reports, counts, problems, notices, marks: filledMarks } = await fill(marks);
      const keepsOld = hasOtherMarks(files.csv, listMarks, filledMarks);
      const zip = await writeZip(reports);
      if (!save(files.csv, csv, keepsOld) || !save(files.zip, zip, keepsOld)) return { notices: [], problems };
      const summary = [
        `Column "${title}" (${pluralise(maximum, 'point')}): ${pluralise(counts.entered, 'mark')} entered, ${counts.kept} kept, ${counts.empty} left empty.`,
        ...(counts.entered === 0
          ? ['There is no new mark to upload.']
          : [
              `Upload to ${platform}: first ${files.csv.path} with the marks${choice}, and then ${files.zip.path} with the reports.`,
              advice[platform],
            ]),
      ];
      return { notices: [...notices, ...summary], problems };
    },
  };
}
