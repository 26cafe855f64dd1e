/**
 * Where the viewer is, as the fragment of the address tells it: the view, the node, and, where the playhead is not live, its instant
 * and speed. An address that is copied shows the same to a viewer who opens it, as long as the control room remembers that instant.
 */
export const views = ['room', 'clocks', 'elections', 'lock', 'verdicts', 'history', 'lab'] as const;
export type View = (typeof views)[number];

export interface Place {
  readonly view: View;
  readonly node?: string | undefined;
  /** In microseconds of true time; none where the page is live. */
  readonly atUs?: number | undefined;
  readonly speed?: number | undefined;
  /** A run that the page plays itself (`world/address.ts`). */
  readonly run?: string | undefined;
  /** The story that is told, by its name. */
  readonly story?: string | undefined;
}

export function parsePlace(fragment: string): Place {
  const said = new URLSearchParams(fragment.replace(/^#/, ''));
  const number = (name: string): number | undefined => {
    const value = Number(said.get(name) ?? Number.NaN);
    return Number.isFinite(value) && value > 0 ? value : undefined;
  };
  return {
    // `overview`, its old name `room` and every unknown name give the first view.
    view: views.find((view) => view === said.get('view')) ?? 'room',
    node: said.get('node') ?? undefined,
    atUs: number('at'),
    speed: number('speed'),
    run: said.get('run') ?? undefined,
    story: said.get('story') ?? undefined,
  };
}

export function formatPlace({ view, node, atUs, speed, run, story }: Place): string {
  const said = new URLSearchParams({ ...(run === undefined ? {} : { run }), view: view === 'room' ? 'overview' : view });
  if (node !== undefined) said.set('node', node);
  if (atUs !== undefined) said.set('at', `${Math.round(atUs)}`);
  if (speed !== undefined && speed !== 1) said.set('speed', `${speed}`);
  if (story !== undefined) said.set('story', story);
  return `#${said}`;
}
