/** The components that are loaded as one chunk, right after the first render. */
export { Legend } from './legend.tsx';
export { Story, StoryChoice } from './panels/story.tsx';
