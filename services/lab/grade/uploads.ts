/** The two files that go back to Moodle or Canvas. They are written beside the gradebook, which stays as it is. */
import { pluralise } from '../../../shared/core/text/plural.ts';
import { locateReportFile, writeReportFile } from '../check/report-file.ts';
import { reasonOf, usageFailure } from '../failure.ts';
import { readStart } from '../input.ts';
import { stemOf } from './entries.ts';
import { type GradebookOptions, type Mark, readGradebook } from './gradebook.ts';
import type { Submission } from './platforms.ts';

const maxGradebookBytes = 50e6;
/** An upload of reports also counts as a change. */
const moodleAdvice =
  'Moodle skips each student whose record has changed since the download. So keep this order, and download the worksheet again before you grade again.';

type Paths = Readonly<Record<'gradebook' | 'csv' | 'zip', string>>;

interface UploadPaths {
  readonly typed: Paths;
  readonly real: Paths;
}

/** `submitted` is the real path of the students' files. */
export function locateUploads(gradebook: string, submitted: string): UploadPaths {
  const [csv, zip] = [`${stemOf(gradebook)}-filled.csv`, `${stemOf(gradebook)}-feedback.zip`];
  const locate = (path: string): string => locateReportFile(path, submitted);
  return { typed: { gradebook, csv, zip }, real: { gradebook: locate(gradebook), csv: locate(csv), zip: locate(zip) } };
}

interface Uploads {
  /** Returns sentences for the lecturer. Each of the `problems` is about a score that was not entered. */
  write(marks: readonly Mark[]): Readonly<Record<'notices' | 'problems', readonly string[]>>;
}

/** Reads the gradebook before any program runs, so that a wrong file is refused at once. */
export async function openUploads(
  { typed, real }: UploadPaths,
  options: GradebookOptions,
  submissions: readonly Submission[],
): Promise<Uploads> {
  let bytes: Buffer;
  try {
    bytes = readStart(typed.gradebook, maxGradebookBytes + 1);
    if (bytes.length > maxGradebookBytes) throw new Error(`it has more than ${maxGradebookBytes / 1e6} MB`);
  } catch (error) {
    throw usageFailure(`${typed.gradebook} cannot be read: ${reasonOf(error)}`);
  }
  const { platform, title, maximum, fill } = await readGradebook(bytes, typed.gradebook, options, submissions);
  return {
    write(marks) {
      const { csv, zip, counts, problems, notices } = fill(marks);
      writeReportFile(real.csv, csv);
      writeReportFile(real.zip, zip);
      const summary = [
        `Column "${title}" (${pluralise(maximum, 'point')}): ${pluralise(counts.entered, 'mark')} entered, ${counts.kept} kept, ${counts.empty} left empty.`,
        `Upload to ${platform}: first ${typed.csv} with the marks, and then ${typed.zip} with the reports.`,
        ...(platform === 'Moodle' ? [moodleAdvice] : []),
      ];
      return { notices: [...notices, ...summary], problems };
    },
  };
}
