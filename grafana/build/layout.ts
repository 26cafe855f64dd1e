/** Places panels on Grafana's grid, which is 24 columns wide. */
import type { Panel, RowPanel } from './schema.ts';

/** A panel with its first column and its size. It rises until it meets a panel that is listed before it. */
export interface Tile {
  readonly panel: Panel;
  readonly x: number;
  readonly w: number;
  readonly h: number;
}

/** Panels under a heading. Grafana's own name for a section is "row". */
export interface Section {
  readonly id: number;
  readonly title: string;
  readonly tiles: readonly Tile[];
}

const WIDTH = 24;

/** Panels side by side, of equal width. */
export function sideBySide(h: number, ...panels: readonly Panel[]): readonly Tile[] {
  const w = WIDTH / panels.length;
  if (!Number.isInteger(w)) throw new Error(`${panels.length} panels do not divide a row of ${WIDTH} columns evenly`);
  return panels.map((panel, column) => ({ panel, x: column * w, w, h }));
}

function place(tiles: readonly Tile[], top: number): readonly (Panel & { readonly gridPos: Position })[] {
  const bottoms = Array.from({ length: WIDTH }, () => top);
  return tiles.map(({ panel, x, w, h }) => {
    const y = Math.max(...bottoms.slice(x, x + w));
    bottoms.fill(y + h, x, x + w);
    return { ...panel, gridPos: { h, w, x, y } };
  });
}

type Position = Readonly<Record<'h' | 'w' | 'x' | 'y', number>>;

const heading = ({ id, title }: Section, y: number, collapsedPanels: readonly Panel[]): RowPanel => ({
  id,
  gridPos: { h: 1, w: WIDTH, x: 0, y },
  type: 'row',
  title,
  collapsed: collapsedPanels.length > 0,
  panels: collapsedPanels,
});

/** Only the first section is open. Grafana runs the queries of another only after the user expands it. */
export function layout(first: Section, details: readonly Section[]): (Panel | RowPanel)[] {
  const open = place(first.tiles, 1);
  const bottom = Math.max(...open.map(({ gridPos }) => gridPos.y + gridPos.h));
  return [
    heading(first, 0, []),
    ...open,
    ...details.map((section, i) => heading(section, bottom + i, place(section.tiles, bottom + i + 1))),
  ];
}
