/** The components that are downloaded together, as one file, right after the first render. */

export { RunReportDialog } from '../components/report/dialog.tsx';
export { StoryDialog } from '../components/step-through/dialog.tsx';
export { LessonDialog } from '../views/lessons/list.tsx';
export { LessonScreen } from '../views/lessons/screen.tsx';
export { HelpDialog } from './legend.tsx';
