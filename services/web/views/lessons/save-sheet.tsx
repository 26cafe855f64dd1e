/** Saves the sheet of a lesson, with its pictures. */
import { render } from 'preact';
import type { Picture } from '../../../../shared/monitor/steps/pictures.ts';
import { drawPicture } from '../../../../shared/teaching/report/figures.ts';
import { download } from '../../components/input/download.ts';
import { Offsets } from '../../components/panels/lesson-picture.tsx';
import type { Lesson, LessonStep } from '../../lessons/lesson.ts';
import { writeSheet } from '../../lessons/sheet.ts';
import styles from '../../styles/offsets.css?inline';

/** A number line exists only as a component, so the sheet gets its markup. */
function draw(picture: Picture): string {
  if (picture.kind !== 'offsets') return drawPicture(picture).join('');
  const host = document.createElement('div');
  render(<Offsets {...picture} />, host);
  const markup = host.innerHTML;
  render(null, host);
  return markup;
}

export function saveSheet(lesson: Lesson, steps: readonly LessonStep[]): void {
  const sheet = writeSheet(lesson, steps, { draw, styles });
  download(sheet, `lesson-${lesson.name}.html`, 'text/html');
}
