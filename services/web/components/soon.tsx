/** What is fetched together, right after the page itself. */
export { Legend } from './legend.tsx';
export { Story, StoryChoice } from './panels/story.tsx';
