/**
 * The state that is stored in the URL's fragment: the view and the node, plus the instant and the speed unless playback is live. A copied URL shows
 * another viewer the same picture, as long as the console retains that instant.
 */
export const views = ['room', 'clocks', 'elections', 'lock', 'verdicts', 'history', 'lab', 'code'] as const;
export type View = (typeof views)[number];

export interface UrlState {
  readonly view: View;
  readonly node?: string | undefined;
  /** In microseconds of true time; absent in live mode. */
  readonly atUs?: number | undefined;
  readonly speed?: number | undefined;
  /** The encoded run that is simulated in the browser. */
  readonly run?: string | undefined;
  /** The name of the current lesson. */
  readonly lesson?: string | undefined;
  /** The assignment in the Code view. */
  readonly assignment?: string | undefined;
}

export function parseUrlState(fragment: string): UrlState {
  const params = new URLSearchParams(fragment.replace(/^#/, ''));
  const number = (name: string): number | undefined => {
    const value = Number(params.get(name) ?? Number.NaN);
    return Number.isFinite(value) && value > 0 ? value : undefined;
  };
  return {
    // `overview`, its old name `room` and every unknown name select the Overview. In the code, that view is called `room`.
    view: views.find((view) => view === params.get('view')) ?? 'room',
    node: params.get('node') ?? undefined,
    atUs: number('at'),
    speed: number('speed'),
    // A shared URL starts with `#run=`. If it is cut off inside that word, it holds an empty run, which is reported as damaged.
    run: params.get('run') ?? (/^#?ru?$/.test(fragment) ? '' : undefined),
    // `story` is the old name of this parameter.
    lesson: params.get('lesson') ?? params.get('story') ?? undefined,
    assignment: params.get('assignment') ?? undefined,
  };
}

export function formatUrlState({ view, node, atUs, speed, run, lesson, assignment }: UrlState): string {
  const params = new URLSearchParams({ ...(run === undefined ? {} : { run }), view: view === 'room' ? 'overview' : view });
  if (node !== undefined) params.set('node', node);
  if (atUs !== undefined) params.set('at', `${Math.round(atUs)}`);
  if (speed !== undefined && speed !== 1) params.set('speed', `${speed}`);
  if (lesson !== undefined) params.set('lesson', lesson);
  if (assignment !== undefined && view === 'code') params.set('assignment', assignment);
  return `#${params}`;
}
