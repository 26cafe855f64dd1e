/** The components that are downloaded together, as one file, right after the first render. */

export { LessonDialog } from '../lessons/view/list.tsx';
export { LessonScreen } from '../lessons/view/screen.tsx';
export { Legend } from './legend.tsx';
