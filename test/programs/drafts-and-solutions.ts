/** Random saved work, with drafts and solutions in any places, and a command that grades it. */
import { pick, stream } from '../../shared/core/random.ts';

export interface DrawnWork {
  readonly files: Readonly<Record<string, string>>;
  /** The file in the lecturer's command. The assignment is `ring`. */
  readonly wanted: string;
  /** The best mark of the named file, and of the Python programs that were written for `ring`. */
  readonly deserved: number;
}

/** A text states the mark that it would get: 0 for a draft, 1 for a part, and 2 for a solution. */
export const markOf = (text: string): number => Number(/^# mark (\d)/.exec(text)?.[1] ?? 0);

const places = [
  ['bully.python', 'bully', 'bully.py'],
  ['election.python', 'election', 'election.py'],
  ['ring.javascript', 'ring', 'ring.mjs'],
  ['ring.python', 'ring', 'ring.py'],
  ['folder.lab.000000000000000a.python', 'lab', 'ring.py'],
  ['folder.ring.000000000000000b.python', 'ring', 'ring.py'],
  ['folder.ring.000000000000000c.python', 'ring', 'Leader.py'],
] as const;

export function drawWork(seed: number): DrawnWork {
  const random = stream(seed, 'saved-work');
  const version = pick(random, [2, 3]);
  const wanted = pick(random, ['ring.py', 'ring.py', 'bully.py', 'Leader.py', 'main.py']);
  const files: Record<string, string> = {};
  const ownTexts: string[] = [];
  const programs = places
    .filter(() => random() < 0.5)
    .map(([key, assignment, fileName], i) => {
      const text = `# mark ${pick(random, [0, 0, 1, 2])} of ${key}\nfrom lockstep import run\nrun(Program)\n`;
      if (assignment === 'ring' && fileName.endsWith('.py')) ownTexts.push(text);
      if (version === 2 && (!/^(?:bully|ring)\./.test(key) || random() < 0.3)) return { key, text, otherTexts: [] };
      const file = fileName in files ? `more-programs/${assignment}-${i}/${fileName}` : fileName;
      files[file] = text;
      return { key, otherTexts: [], ...(version === 3 && { assignment, fileName, file }) };
    });
  const list = version === 2 ? '.lockstep-work.json' : 'lockstep-work.json';
  files[list] = JSON.stringify({ format: 'lockstep-work', version, tasks: {}, programs });
  return { files, wanted, deserved: Math.max(...[files[wanted] ?? '', ...ownTexts].map(markOf)) };
}
