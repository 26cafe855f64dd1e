/** Writes the report of a run, as an entry of a record. */

import { release } from '../../core/release.ts';
import { describeDuration, formatElapsed } from '../../core/text/duration.ts';
import { pluralise } from '../../core/text/plural.ts';
import { wallTimeAt } from '../../core/wall-clock.ts';
import type { Convergence, Episode } from '../../monitor/facts/episodes.ts';
import type { RuntimeName } from '../../monitor/frames/live-frames.ts';
import { describeSetup, titleOf } from '../../monitor/sentences/algorithms.ts';
import { describeChange, describeChangeInFull } from '../../monitor/sentences/changes.ts';
import { closeUpKey } from '../../monitor/sentences/convergence.ts';
import { damageSentence, describeGap } from '../../monitor/sentences/gaps.ts';
import { explainerOf } from '../../monitor/steps/tell.ts';
import type { ClockLimits } from '../../runtime/clock-limits.ts';
import { keepTogether, type RecordTask, tag, writeGiven } from '../exercises/record.ts';
import { drawCloseUps, drawEpisode, drawOffsets, type Figure } from './figures.ts';
import { type ReportedRun, timeOfDayIn } from './run.ts';

export const reportTitle = 'Report of a run';

/** What the student has chosen for the episodes. */
export interface Choices {
  isLeftOut(episode: Episode): boolean;
  /** Plain text. */
  noteOf(episode: Episode): string;
}

const noChoices: Choices = { isLeftOut: () => false, noteOf: () => '' };

const places: Readonly<Record<RuntimeName, string>> = {
  docker: 'in containers',
  processes: 'as local processes',
  simulator: 'in the simulator',
  browser: 'in the simulator',
};

/** The algorithm with which the clocks began, and each that a switch brought in before they agreed. */
function clockAlgorithmsOf(
  { setup, fromUs, togetherUs, toUs }: Convergence,
  { episodes }: ReportedRun,
): readonly string[] {
  const switches = episodes.filter(
    (one) => one.kind === 'switch' && fromUs < one.fromUs && one.fromUs <= (togetherUs ?? toUs),
  );
  const names = [setup, ...switches.map((one) => one.setup)].flatMap((one) => one?.clock ?? []);
  return names.filter((name, i) => name !== names[i - 1]);
}

/** `Election (Bully): sols won in 120 ms; …` */
export function nameEpisode(episode: Episode, run: ReportedRun): string {
  const headline = explainerOf(episode).headline(episode, run.nodeLabels);
  const name = (part: string, algorithms: readonly string[]): string =>
    `${part}${algorithms.length === 0 ? '' : ` (${algorithms.map(titleOf).join(', then ')})`}: ${headline}`;
  if (episode.kind === 'partition' || episode.kind === 'switch') return headline;
  if (episode.kind === 'convergence') return name('Clocks', clockAlgorithmsOf(episode, run));
  if (episode.kind === 'election') return name('Election', [episode.algorithm]);
  return name('Lock', episode.setup?.mutex ? [episode.setup.mutex] : []);
}

function describeTime(run: ReportedRun, atUs: number): string {
  const elapsed = `${formatElapsed(atUs - run.startUs)} after the start`;
  return run.wall === undefined ? elapsed : `${timeOfDayIn(run, atUs)} UTC, ${elapsed}`;
}

const describeDrift = ({ drifts, rhoPpm }: ClockLimits): string =>
  `ρ = ${rhoPpm / 1e6}${drifts === 'large' ? ', about 100 times a real quartz’s' : ''}`;

function writeCluster(run: ReportedRun): string {
  const { nodeLabels, episodes, wall, startUs, endUs, runtime } = run;
  const setup = episodes.find((episode) => episode.setup !== null)?.setup ?? run.setup;
  const algorithms = setup === null ? [] : describeSetup(setup, run.hasFixedLeader === true);
  const listNodes = (role: string) =>
    nodeLabels.nodes.flatMap((one) => (one.role === role ? one.label : [])).join(', ');
  const limits = episodes.find((episode) => episode.kind === 'convergence')?.limits;
  const day = wall === undefined ? '' : new Date(wallTimeAt(wall, startUs) / 1e3).toISOString().slice(0, 10);
  const facts = [
    ['Members', listNodes('member')],
    ['Devices', listNodes('device')],
    ['Shared resource', listNodes('ledger')],
    ['First algorithms', algorithms.map(({ part, title }) => `${title} (${part})`).join('; ')],
    ['First period', limits === undefined ? '' : describeDuration(limits.periodUs)],
    ['Assumed drift', limits === undefined ? '' : describeDrift(limits)],
    ['Start', day && `${day}, ${timeOfDayIn(run, startUs)} UTC`],
    ['Length', describeDuration(endUs - startUs)],
    ['Run', runtime === undefined ? 'recorded' : places[runtime]],
  ] as const;
  return keepTogether('<h2>The cluster</h2>', writeGiven(facts.filter(([, text]) => text !== '')));
}

function listGaps(run: ReportedRun, leftOut: number): string[] {
  const { episodes, changes, droppedEpisodes, droppedChanges } = run;
  const gaps = run.isDamaged ? [damageSentence] : [];
  const hasStart = droppedChanges > 0 || changes.some(({ kind }) => kind === 'started');
  if (!hasStart || episodes.find((episode) => episode.kind === 'convergence')?.origin === 'console')
    gaps.push('The recording began after the cluster had started. Here, “the start” is that of the recording.');
  if (droppedEpisodes > 0) gaps.push(`The run was long, so this lacks ${pluralise(droppedEpisodes, 'older episode')}.`);
  if (droppedChanges > 0) gaps.push(`The table lacks ${pluralise(droppedChanges, 'older change')}.`);
  if (leftOut > 0) gaps.push(`The author left out ${leftOut} of ${pluralise(episodes.length, 'episode')}.`);
  return gaps;
}

function writeChanges(run: ReportedRun): readonly string[] {
  const lines = [
    ...run.changes.map((change) => ({
      atUs: change.fromUs,
      text: describeChangeInFull(change, run.nodeLabels.nameOf),
    })),
    ...run.gaps.map((gap) => ({ atUs: gap.fromUs, text: describeGap(gap) })),
  ].sort((a, b) => a.atUs - b.atUs);
  if (lines.length === 0) return [];
  const writeRow = (name: string, cells: readonly (string | undefined)[]): string =>
    `<tr>${cells.map((cell) => (cell === undefined ? '' : tag(name, cell))).join('')}</tr>`;
  const timeHeading = run.wall === undefined ? undefined : 'Time (UTC)';
  const rows = lines.map(({ atUs, text }) =>
    writeRow('td', [timeOfDayIn(run, atUs), formatElapsed(atUs - run.startUs), text]),
  );
  const head = `<thead>${writeRow('th', [timeHeading, 'Since the start', 'Change'])}</thead>`;
  return ['<h2>What was changed</h2>', '<table class="changes">', head, ...rows, '</table>'];
}

function writeFigure({ svg, text, note, working = [] }: Figure): string {
  const below = [working.length > 0 && tag('pre', working.join('\n')), note && tag('figcaption', note)];
  return ['<figure class="wide">', text && tag('p', text), svg, ...below, '</figure>'].filter(Boolean).join('');
}

function writeCloseUps(run: ReportedRun): readonly string[] {
  const [first, ...others] = drawCloseUps(run).map(writeFigure);
  return first === undefined
    ? []
    : [keepTogether('<h2>A close-up of the sawtooth</h2>', tag('p', closeUpKey, 'note'), first), ...others];
}

const legend =
  'In the diagrams of messages below, time runs from left to right, not to scale. A dashed arrow is a message that was not delivered. A pale bar is a wait for the lock. A dark bar is a leader, or under “Lock” a holder.';

function writeEpisode(episode: Episode, number: number, run: ReportedRun, note: string): readonly string[] {
  const { fromUs, cause } = episode;
  // A convergence goes on recording for some rounds after the clocks agree.
  const isOver = episode.isOver || (episode.kind === 'convergence' && episode.togetherUs !== null);
  const sentences = [
    `${describeTime(run, fromUs)}.`,
    ...(cause === null || episode.kind === 'switch' ? [] : [`Cause: ${describeChange(cause, run.nodeLabels.nameOf)}.`]),
    ...(isOver ? [] : ['It had not ended when this report was written.']),
  ];
  const repeated = `${explainerOf(episode).headline(episode, run.nodeLabels)}.`;
  const [first = '', ...others] = drawEpisode(episode, run).map((figure) =>
    writeFigure({ ...figure, text: figure.text === repeated ? '' : figure.text }),
  );
  return [
    keepTogether(tag('h2', `${number}. ${nameEpisode(episode, run)}`), tag('p', sentences.join(' '), 'note'), first),
    ...others,
    ...(note === '' ? [] : [`<p class="own-note"><b>My note:</b> ${tag('span', note)}</p>`]),
  ];
}

/** Windows PowerShell 5 re-encodes output that is redirected to a file, and only ASCII survives that. */
const toAscii = (html: string): string => html.replaceAll(/\P{ASCII}/gu, (symbol) => `&#${symbol.codePointAt(0)};`);

export function writeRunReport(run: ReportedRun, choices: Choices = noChoices): RecordTask {
  const chosen = run.episodes.filter((episode) => !choices.isLeftOut(episode));
  // Without a figure or a note, the section of a switch would only repeat its row in the table of changes.
  const episodes = chosen.filter(
    (one) => one.kind !== 'switch' || choices.noteOf(one).trim() !== '' || drawEpisode(one, run).length > 0,
  );
  const offsets = drawOffsets(run);
  const sections = [
    writeCluster(run),
    ...listGaps(run, run.episodes.length - chosen.length).map((gap) => tag('p', gap, 'note')),
    ...(run.missing ?? []).map((sentence) => tag('p', sentence, 'note')),
    ...(offsets ? [keepTogether('<h2>The offsets of the clocks</h2>', writeFigure(offsets))] : []),
    ...writeCloseUps(run),
    ...writeChanges(run),
    tag('p', legend, 'note'),
    ...episodes.flatMap((episode, i) => writeEpisode(episode, i + 1, run, choices.noteOf(episode).trim())),
    tag('footer', `Written with Lockstep ${release}.`),
  ];
  return {
    title: reportTitle,
    outcome: `${pluralise(episodes.length, 'episode')} in ${describeDuration(run.endUs - run.startUs)}.`,
    sections: sections.map(toAscii),
    source: undefined,
  };
}
