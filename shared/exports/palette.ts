/**
 * The colours of an SVG that the command line writes. They are the web UI's light theme, keyed by the names of its CSS variables. A test compares
 * this table with the CSS.
 */
export const lightPalette: Readonly<Record<string, string>> = {
  ground: '#f2f1ec',
  soft: '#5b6676',
  grid: '#e8e6de',
  warn: '#8f5b00',
  bad: '#c02638',
  'hue-0': '#5b6676',
  'hue-1': '#0270b0',
  'hue-2': '#a84d00',
  'hue-3': '#177a49',
  'hue-4': '#c2255c',
  'hue-5': '#6741d9',
  'hue-6': '#7c6500',
  'hue-7': '#5a6b80',
  'hue-8': '#c4320a',
  'hue-9': '#49760e',
  'hue-10': '#1d4ed8',
  'hue-11': '#7c5a2a',
  'hue-12': '#0f766e',
  clock: '#006cb2',
  election: '#9c5200',
  lock: '#0f7a45',
  ledger: '#6b3fd4',
};
