/** The icon, the colour and the words of each kind of verdict. */
import { statusIcons } from './icons.tsx';

export const verdictStyles = {
  bug: { shape: statusIcons.bad, tone: 'bad', text: 'bug' },
  inconclusive: { shape: statusIcons.plain, tone: 'plain', text: 'inconclusive' },
  'expected-violation': { shape: statusIcons.warn, tone: 'warn', text: 'violated, as expected' },
  'at-risk': { shape: statusIcons.warn, tone: 'warn', text: 'at risk' },
  holds: { shape: statusIcons.good, tone: 'good', text: 'holds' },
} as const;
