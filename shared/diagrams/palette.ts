/**
 * The colours of an SVG that the command line writes. They are the web UI's light theme, keyed by the names of its CSS
 * variables. A test compares this table with the CSS.
 */
export const lightPalette: Readonly<Record<string, string>> = {
  ground: '#f2f1ec',
  panel: '#fdfdfb',
  text: '#1a2230',
  soft: '#5b6676',
  faint: '#9aa1ab',
  grid: '#e8e6de',
  bad: '#c81e28',
  'hue-0': '#5b6676',
  'hue-1': '#0270b0',
  'hue-2': '#9c5a00',
  'hue-3': '#177a35',
  'hue-4': '#a81ea8',
  'hue-5': '#6040dc',
  'hue-6': '#6f6a00',
  'hue-7': '#00757a',
  'hue-8': '#2340b8',
  'hue-9': '#4a7000',
  'hue-10': '#732a94',
  'hue-11': '#6e5020',
  'hue-12': '#0b5c48',
};

/**
 * The line of each family of messages. Hues belong to nodes and dashes to undelivered messages, so families differ by
 * shade and width.
 */
export const familyLines = {
  clock: { colour: 'faint', width: 1 },
  election: { colour: 'text', width: 1.5 },
  lock: { colour: 'soft', width: 1.25 },
  ledger: { colour: 'faint', width: 0.75 },
} as const;
