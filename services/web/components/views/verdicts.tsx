/** The words and icons of the verdicts, for the Elections view. */
export { verdictStyles } from '../widgets/verdict-styles.ts';
