/** The section "Usual mistakes" of a task, as Markdown without its heading. A lecturer's task need not have one. */
export function findUsualMistakes(task = ''): string | undefined {
  const [, rest] = task.replaceAll('\r', '').split(/^#+ Usual mistakes *$/im);
  return rest?.split(/^##+ /m)[0]?.trim() || undefined;
}
