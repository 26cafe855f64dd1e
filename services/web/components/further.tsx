/** Views that are fetched together, once one of them is opened: they share most of what they draw. */
export { Clocks } from './views/clocks.tsx';
export { Elections } from './views/elections.tsx';
export { History } from './views/history.tsx';
export { Lock } from './views/lock.tsx';
export { Verdicts } from './views/verdicts.tsx';
