export const verdictStyles = {
  bug: { tone: 'bad', text: 'bug' },
  inconclusive: { tone: 'plain', text: 'inconclusive' },
  'expected-violation': { tone: 'warn', text: 'violated, as expected' },
  'at-risk': { tone: 'warn', text: 'at risk' },
  holds: { tone: 'good', text: 'holds' },
} as const;
