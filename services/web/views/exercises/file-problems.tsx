/** Names the files of a zip file that were not opened as they are. */
import { formatAll, formatCount } from '../../../../shared/core/text/plural.ts';
import type { FileProblem } from '../../coursework/saved-work/zip-writer.ts';

/** A zip file may have a whole project beside the work. */
const maxNames = 12;

function nameFiles(problems: readonly FileProblem[]): string {
  const paths = problems.map(({ path }) => path);
  if (paths.length <= maxNames) return formatAll(paths);
  return formatAll([...paths.slice(0, maxNames - 1), `${formatCount(paths.length - maxNames + 1)} more files`]);
}

function describe(problem: FileProblem, names: string): string {
  switch (problem.kind) {
    case 'missing':
      return `Missing from the zip file: ${names}. If you have renamed a file, give it its old name again.`;
    case 'unreadable':
      return `${names} was not opened, because ${problem.reason}.`;
    case 'damaged-list':
      return `${names} is damaged, so some numbers or programs may be missing.`;
    case 'not-utf8':
      return `Not saved as UTF-8: ${names}. Check letters such as é in Code.`;
    case 'unknown':
      return `Also in the zip file, but not opened: ${names}.`;
  }
}

export function FileProblems({ problems }: { readonly problems: readonly FileProblem[] | undefined }) {
  if (problems === undefined) return null;
  const lines = Map.groupBy(problems, (problem) => (problem.kind === 'unreadable' ? problem : problem.kind));
  return (
    <div class="work-note error-box warn" role="alert">
      <div>
        {[...lines.values()].map((same, i) => (
          <p key={i}>{describe(same[0] as FileProblem, nameFiles(same))}</p>
        ))}
      </div>
    </div>
  );
}
