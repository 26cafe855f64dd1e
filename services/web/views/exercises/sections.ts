import type { Flag } from '../../../../shared/teaching/exercises/fields.ts';
import type { Question } from '../../coursework/answers/answer.ts';
import { chapterUrls } from '../../text/chapters.ts';

/** The exercises of the chapters, each with the URL of its section. The build finds them. */
declare const EXERCISE_SECTIONS: readonly (Question & { readonly href: string })[];

/** The URL of the first section whose exercise is most like the question. */
export function findSection({ exercise, input }: Question): string {
  const likenessOf = (other: Question): number =>
    Object.entries(other.input).reduce((sum, [flag, value]) => {
      const isEqual = input[flag as Flag] === value;
      return sum + Number(flag in input) + Number(isEqual) * (flag === 'algorithm' ? 10 : 1);
    }, 0);
  const [best] = EXERCISE_SECTIONS.filter((each) => each.exercise === exercise).toSorted(
    (a, b) => likenessOf(b) - likenessOf(a),
  );
  if (best === undefined) return chapterUrls.first;
  // An algorithm without a section of its own is only in its chapter's table.
  const isExplained = (input.algorithm ?? exercise) === (best.input.algorithm ?? exercise);
  return isExplained ? best.href : best.href.replace(/#.*/, '');
}
