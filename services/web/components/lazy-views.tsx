/** The views that are loaded on demand. They are bundled into one file because they share most of their code. */

export { History } from '../history/view/history.tsx';
export { Verdicts } from '../verdicts/verdicts.tsx';
export { Clocks } from './views/clocks.tsx';
export { Elections } from './views/elections.tsx';
export { Lock } from './views/lock.tsx';
