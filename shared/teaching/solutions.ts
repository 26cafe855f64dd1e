/**
 * Removes the whole programs from a page of the manual, for the copies in the package, the image and the site. Such a
 * program passes an assignment. Only the Bully of chapter 5 stays.
 */
export const withoutSolutions = (markdown: string): string =>
  markdown.replaceAll(/^```\w+$.*?^```$/gms, (block) =>
    /^(?:run\((?!Bully\))|int main\()/m.test(block)
      ? "> This program solves an assignment, so only this page in Lockstep's repository shows it."
      : block,
  );
