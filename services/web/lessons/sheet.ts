/**
 * Writes the sheet of a lesson as HTML to print: questions for students, and a page with the key. The
 * predictions, their pictures and their answers are those of the run that was just played.
 */

import { element, escapeXml } from '../../../shared/diagrams/markup.ts';
import { lightPalette } from '../../../shared/diagrams/palette.ts';
import type { Picture } from '../../../shared/monitor/steps/pictures.ts';
import { discussions, type Mistake } from './discussions.ts';
import type { Lesson, LessonStep } from './lesson.ts';

interface Painter {
  /** Returns the markup of a picture, which needs `styles`. */
  readonly draw: (picture: Picture) => string;
  readonly styles: string;
}

const colours = Object.entries(lightPalette).map(
  ([name, colour]) =>
    `:root { --${name}: ${colour}; }${name.startsWith('hue') ? ` .${name} { --hue: ${colour}; }` : ''}`,
);

const style = `
${colours.join('\n')}
body { max-width: 720px; margin: 2rem auto; padding: 0 1rem; color: #1b2330; background: white; font: 14px/1.4 system-ui, sans-serif; }
h2 { border-bottom: 1px solid #c9ced6; font-size: 1.1em; }
li { break-inside: avoid; }
figure { --edge: #c9ced6; margin: 0; print-color-adjust: exact; }
figure > svg { display: block; width: 100%; max-height: 280px; }
figure .offsets { grid-auto-rows: 2em; }
figure p { margin: 0; }
.options span { display: inline-block; margin-right: 2em; }
.space li { margin-bottom: 7em; }
.key { margin-top: 4em; break-before: page; }
`;

const prose = (text: string): string => escapeXml(text).replaceAll(/`([^`]+)`/g, '<code>$1</code>');
const paragraph = (text: string): string => element('p', {}, prose(text));
const list = (items: readonly string[]): string =>
  element('ol', {}, items.map((item) => element('li', {}, item)).join('\n'));

/**
 * Each question, and the step that answers it. A question without a picture gets the one that was on the screen, unless
 * that could give an earlier answer away.
 */
const predictionsIn = (
  steps: readonly LessonStep[],
): readonly { readonly question: LessonStep; readonly solution: LessonStep }[] =>
  steps.flatMap((step, i) => {
    const solution = step.options && steps.slice(i + 1).find(({ answer }) => answer !== undefined);
    const earlier = steps.slice(0, i);
    const picture = earlier.some(({ answer }) => answer) ? undefined : earlier.findLast((one) => one.picture)?.picture;
    return solution ? [{ question: { ...(picture && { picture }), ...step }, solution }] : [];
  });

function writeQuestion({ rule, text, picture, options = [] }: LessonStep, draw: Painter['draw']): string {
  const boxes = options.map((option) => element('span', {}, `☐ ${escapeXml(option)}`));
  return [
    paragraph(rule === undefined ? text : `${rule} ${text}`),
    picture === undefined ? '' : element('figure', {}, draw(picture)),
    element('p', { class: 'options' }, boxes.join(' ')),
  ].join('');
}

const writeSolution = ({ answer = '', text, working = [] }: LessonStep, mistake: Mistake | undefined): string =>
  [
    `<p>Answer: <strong>${escapeXml(answer)}</strong>. ${prose(text)}</p>`,
    ...working.map(paragraph),
    mistake === undefined ? '' : paragraph(`A likely wrong answer is “${mistake.option}”. ${mistake.reason}`),
  ].join('');

export function writeSheet(
  { name, title, assignment }: Lesson,
  steps: readonly LessonStep[],
  { draw, styles }: Painter,
): string {
  const predictions = predictionsIn(steps);
  const { mistakes = [], questions = [] } = discussions[name] ?? {};
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeXml(title)}</title>
<style>${styles}${style}</style>
</head>
<body>
<h1>${escapeXml(title)}</h1>
${paragraph(`In Lockstep’s web UI, press Lessons and choose “${title}”. Mark each prediction here before you go on.`)}
<h2>Predict</h2>
${list(predictions.map(({ question }) => writeQuestion(question, draw)))}
<h2>To think about</h2>
<div class="space">${list(questions.map(([question]) => paragraph(question)))}</div>
${paragraph(`Then write the algorithm yourself: open the assignment “${assignment}” in the Code view.`)}
<section class="key">
<h1>Key: ${escapeXml(title)}</h1>
<h2>Predict</h2>
${list(
  predictions.map(({ solution }, i) =>
    writeSolution(
      solution,
      mistakes.find(({ prediction }) => prediction === i + 1),
    ),
  ),
)}
<h2>To think about</h2>
${list(questions.map(([, answer]) => paragraph(answer)))}
<h2>The rules</h2>
${list(steps.flatMap(({ rule }) => (rule === undefined ? [] : [prose(rule)])))}
</section>
</body>
</html>
`;
}
