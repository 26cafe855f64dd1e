/** The URLs of chapters, which the build renders from `docs/`. */
export const chapterUrls = {
  first: 'docs/1-watch-a-cluster.html',
  clock: 'docs/2-clocks.html',
  election: 'docs/3-elections.html',
  lock: 'docs/4-locks.html',
  code: 'docs/5-write-your-own.html',
} as const;
