/**
 * The state that is stored in the URL's fragment: the view and the node, plus the instant and the speed unless playback
 * is live. A copied URL shows another viewer the same picture, as long as the console retains that instant.
 */
export const views = [
  'home',
  'clocks',
  'elections',
  'lock',
  'exercises',
  'code',
  'room',
  'verdicts',
  'history',
  'lab',
] as const;
/** `home` is the Overview, and `room` is the Cluster view. */
export type View = (typeof views)[number];

export interface UrlState {
  readonly view: View;
  readonly node?: string | undefined;
  /** In microseconds of true time; absent in live mode. */
  readonly atUs?: number | undefined;
  readonly speed?: number | undefined;
  /** The encoded run that is simulated in the browser. */
  readonly run?: string | undefined;
  /** How a second run differs from `run`, such as `election.ring`. */
  readonly compare?: string | undefined;
  /** The name of the current lesson. */
  readonly lesson?: string | undefined;
  /** The assignment in the Code view. */
  readonly assignment?: string | undefined;
  /** The parameters of the Exercises view, which shared/teaching/exercises/url.ts reads. Empty for its list. */
  readonly exercise?: string | undefined;
}

/**
 * Releases up to 0.2.0 called the Cluster view `overview` or `room`, and made it the default. So those names open it,
 * and so does a URL that names no view but has `details` that it shows.
 */
function viewOf(name: string | null, details: readonly unknown[]): View {
  if (name === 'cluster' || name === 'overview') return 'room';
  return views.find((view) => view === name) ?? (details.some((detail) => detail !== undefined) ? 'room' : 'home');
}

const exerciseOf = (fragment: string): string =>
  fragment
    .replace(/^#/, '')
    .split('&')
    .filter((pair) => !/^(?:view|token|lesson|run|node|at|speed)=/.test(pair))
    .join('&');

export function parseUrlState(fragment: string): UrlState {
  const params = new URLSearchParams(fragment.replace(/^#/, ''));
  const number = (name: string): number | undefined => {
    const value = Number(params.get(name) ?? Number.NaN);
    return Number.isFinite(value) && value > 0 ? value : undefined;
  };
  const details = {
    node: params.get('node') ?? undefined,
    atUs: number('at'),
    speed: number('speed'),
    // A shared URL starts with `#run=`. If it is cut off inside that word, it holds an empty run, which is reported as
    // damaged.
    run: params.get('run') ?? (/^#?ru?$/.test(fragment) ? '' : undefined),
  };
  return {
    view: viewOf(params.get('view'), Object.values(details)),
    ...details,
    compare: params.get('compare') ?? undefined,
    // `story` is the old name of this parameter.
    lesson: params.get('lesson') ?? params.get('story') ?? undefined,
    assignment: params.get('assignment') ?? undefined,
    ...(params.get('view') === 'exercises' && { exercise: exerciseOf(fragment) }),
  };
}

/** Whether a URL names a lesson, but no view to show behind it. */
export const isLessonLink = (fragment: string): boolean => /^#lesson=[^&]*$/.test(fragment);

export function formatUrlState({
  view,
  node,
  atUs,
  speed,
  run,
  compare,
  lesson,
  assignment,
  exercise,
}: UrlState): string {
  // An exercise does not depend on the cluster.
  if (view === 'exercises') {
    const inFront = lesson === undefined ? '' : `&${new URLSearchParams({ lesson })}`;
    return `#view=exercises${inFront}${exercise ? `&${exercise}` : ''}`;
  }
  const params = new URLSearchParams({
    ...(run === undefined ? {} : { run }),
    view: view === 'room' ? 'cluster' : view,
  });
  if (compare !== undefined && run !== undefined) params.set('compare', compare);
  if (node !== undefined) params.set('node', node);
  if (atUs !== undefined) params.set('at', `${Math.round(atUs)}`);
  if (speed !== undefined && speed !== 1) params.set('speed', `${speed}`);
  if (lesson !== undefined) params.set('lesson', lesson);
  if (assignment !== undefined && view === 'code') params.set('assignment', assignment);
  return `#${params}`;
}
