/**
 * The nodes of the default cluster. Each clock has its own offset and drift. The values match the Compose file, so that
 * processes, containers and the site's simulation behave alike.
 */
export const defaultNodes = [
  { id: 1, name: 'kmc', role: 'member', offsetMs: 480, driftPpm: 80 },
  { id: 2, name: 'mit', role: 'member', offsetMs: -500, driftPpm: -60 },
  { id: 3, name: 'tapmi', role: 'member', offsetMs: 210, driftPpm: 100 },
  { id: 4, name: 'sols', role: 'member', offsetMs: -240, driftPpm: -95 },
  { id: 5, name: 'master', role: 'member', offsetMs: 30, driftPpm: 15 },
  { id: 101, name: 'mobile', role: 'device', offsetMs: -350, driftPpm: 45 },
  { id: 102, name: 'laptop', role: 'device', offsetMs: 290, driftPpm: -75 },
  { id: 103, name: 'ledger', role: 'ledger', offsetMs: 170, driftPpm: -20 },
] as const;
