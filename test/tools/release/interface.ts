/** The names that programs and URLs depend on. */
import { readFileSync } from 'node:fs';
import { wireVersions } from '../../../shared/runtime/wire/version.ts';
import { dashboards } from '../../helpers/grafana/dashboards.ts';
import { recordSurface } from '../../helpers/interface/record.ts';
import { releasedFiles } from '../../helpers/released-files.ts';
import type { RecordFolder } from './folder.ts';

/** The other nested keys of these frames depend on the moment, or on the kind of an event. */
const isSteadyFrameKey = (key: string): boolean => /^(?:\w+$|bars\.\w+$|transitions\[|faults\[)/.test(key);

export async function recordInterface(
  folder: RecordFolder,
  commit: string,
  additions: readonly string[],
): Promise<void> {
  const { requestedFrameKeys, ...surface } = await recordSurface(additions);
  folder.writeJson('surface.json', { commit, ...surface });
  const frames = Object.entries(requestedFrameKeys).map(([type, keys]) => [type, keys.filter(isSteadyFrameKey)]);
  folder.writeJson('live-frames-on-request.json', { keys: Object.fromEntries(frames) });
  folder.write('dashboards.json', `${JSON.stringify(describeDashboards(), null, 2)}\n`);
  const wire = `wire-${wireVersions.most}.txt`;
  if (!releasedFiles('*/wire-*.txt').some((name) => name.endsWith(wire)))
    folder.write(wire, readFileSync(`test/golden/wire/${wireVersions.most}.txt`));
}

function describeDashboards(): object {
  const entries = dashboards.map(({ uid, templating, panels }) => {
    const variables = templating.list.map(({ name, multi = false }) => ({ name, multi }));
    const titles = panels.flatMap((panel) => [panel, ...(panel.panels ?? [])]).map(({ id, title }) => [id, title]);
    return [uid, { variables, panels: Object.fromEntries(titles) }];
  });
  return Object.fromEntries(entries);
}
