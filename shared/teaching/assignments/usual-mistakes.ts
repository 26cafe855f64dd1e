/** The heading of the section of a task to which a failure leads. */
export const mistakesHeading = 'Usual mistakes';

/** That section as Markdown, without its heading. A lecturer's task need not have one. */
export function findUsualMistakes(task = ''): string | undefined {
  const sections = task.split(/^##+ /m).map((section) => section.split(/\r\n?|\n/));
  const lines = sections.find(([heading]) => heading?.trim().toLowerCase() === mistakesHeading.toLowerCase());
  return lines?.slice(1).join('\n').trim() || undefined;
}
