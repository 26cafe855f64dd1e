/**
 * The findings of `findTextReaders` that may remain, each with its reason. This list may only shrink: pass typed data
 * instead of adding to it. An entry that is no longer needed fails the test.
 */
export const textReaderExceptions: Readonly<Record<string, string>> = {
  // Text that a release has stored or still sends.
  'shared/core/reasons.ts: why.exec': 'histories store a reason as text',
  'shared/core/reasons.ts: why.replaceAll': 'histories store a reason as text',
  'shared/core/reasons.ts: why.match': 'histories store a reason as text',
  'shared/teaching/assignments/trace.ts: text.startsWith': 'released libraries send a warning as a log line',
  'shared/scenarios/text.ts: arg.replaceAll': 'histories and the HTTP API have the arguments of a fault as text',
  'services/web/views/scenarios/edit-list.tsx: replaceAll().replaceAll': 'a saved run stores its edits as text',

  // Commands and Markdown, which have a syntax.
  'services/common/cli/invocation.ts: text.replaceAll':
    '`npx lockstep` stands for the command that works in this folder',
  'services/starter/kit.ts: code.replaceAll': "translates the Python in a lecturer's task",
  'services/web/text/commands.ts: command.test': 'reads the first word of a shell command',
  'services/web/vite-plugins/manual/run-links.ts: text.test': 'finds the commands in a chapter',
  'services/web/vite-plugins/manual/view-links.ts: command.exec': 'finds the commands in a chapter',
  'services/web/vite-plugins/manual/view-links.ts: split().includes': 'finds the commands in a chapter',

  // Text that is not ours, or no text, but has the name or the words of ours.
  'services/lab/commands/experiments/exercise.ts: text.exec': 'an error of Commander',
  'services/grader/gradebook/canvas-sheet.ts: title.replace': "a column of Canvas's gradebook",
  'shared/teaching/assignments/folder/stage.ts: title.replaceAll': "a title in a lecturer's file",
  'shared/teaching/assignments/stages/template.ts: text.replaceAll': "the variables in a lecturer's file",
  'shared/teaching/exercises/reader/cristian.ts: label.test': 'a label that the user has typed',
  'shared/teaching/exercises/reader/rows.ts: label.test': 'a label that the user has typed',
  'shared/teaching/exercises/reader/values.ts: label.test': 'a label that the user has typed',
  'services/web/views/exercises/working.tsx: summary.includes': 'a list of whole lines',
};
