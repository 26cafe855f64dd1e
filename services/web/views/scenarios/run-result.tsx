/**
 * The result of a simulated run: its verdicts, and buttons to share and save it. For a run that someone has shared, the
 * panel also says if the run differs from the original.
 */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { splitByStanding } from '../../../../shared/checkers/standing.ts';
import { findAlerts } from '../../../../shared/monitor/sentences/alerts.ts';
import { copyText } from '../../components/input/clipboard.ts';
import { Cause } from '../../components/panels/verdict-item.tsx';
import { isReportOpen } from '../../components/report/open-report.ts';
import { statusIcons } from '../../components/widgets/icons.tsx';
import { verdictStyles } from '../../components/widgets/verdict-styles.ts';
import { recording, runProgress } from '../../data/playback/run-progress.ts';
import { scenarioPairs } from '../../data/simulation/experiment/comparisons.ts';
import {
  encodeSharedRun,
  maxUrlLength,
  provenanceOf,
  writeSavedRun,
} from '../../data/simulation/experiment/shared-run.ts';
import { chooseRun, compareWith, differenceFromShared, experiment, runResult } from '../../data/simulation/source.ts';
import { currentUrlState, runText, store } from '../../data/state/model.ts';
import { formatUrlState } from '../../data/state/url-state.ts';
import { violationTitleOf } from '../../text/violation-titles.ts';
import { CompareMenu } from './compare.tsx';

export function RunResultPanel() {
  const result = runResult.value;
  if (result === undefined) return <p class="soft">The simulation is still running…</p>;
  const { wrongNow, wrongEarlier, undecided } = splitByStanding(result.verdicts);
  const hasAlert = store.shown.value !== undefined && findAlerts(store.shown.value).length > 0;
  const violations = [...wrongNow, ...wrongEarlier];
  return (
    <section aria-label="Result">
      <h3>Result of the whole run</h3>
      <ul class="findings">
        {result.expectations.map(({ says, met, instead }) => (
          <li key={says} class={met ? 'good' : 'bad'}>
            {met ? <statusIcons.good /> : <statusIcons.bad />}
            {instead === undefined ? says : `${says}; instead, ${instead}`}
          </li>
        ))}
        {violations.map(({ rule, ...found }) => (
          <li key={rule} class={found.verdict === 'bug' ? 'bad' : 'warn'}>
            {found.verdict === 'bug' ? <statusIcons.bad /> : <statusIcons.warn />}
            <span>
              <strong>{violationTitleOf(rule)}</strong> <code class="soft">{rule}</code>{' '}
              {verdictStyles[found.verdict].text}: {found.finding}. <Cause {...found} />
            </span>
          </li>
        ))}
        {undecided.map((verdict) => (
          <li key={verdict.rule} class="plain">
            <statusIcons.plain />
            <span>
              <code>{verdict.rule}</code> <Cause {...verdict} />
            </span>
          </li>
        ))}
        {violations.length + undecided.length === 0 && !hasAlert && (
          <li class="good">
            <statusIcons.good />
            all {result.verdicts.length} invariants held
          </li>
        )}
      </ul>
      {recording.value === undefined && (
        <>
          <Share digest={result.digest} />
          <CompareMenu />
        </>
      )}
      <details>
        <summary>Compare a broken algorithm with a correct one</summary>
        {scenarioPairs.map(({ title, captions, broken, correct }) => (
          <button
            key={title}
            type="button"
            onClick={() => {
              chooseRun({ scenario: broken, edits: [] });
              compareWith(correct);
            }}
          >
            {title}: {captions.join(' vs. ')}
          </button>
        ))}
      </details>
    </section>
  );
}

function Share({ digest }: { readonly digest: string }) {
  /**
   * The result of the last attempt to copy the URL, and the digest (hash of the events) of the run that the URL
   * describes.
   */
  const copied = useSignal<{ readonly run: string; readonly text: string } | undefined>(undefined);
  const urlOf = (run = ''): string => {
    const { atUs = 0, ...place } = currentUrlState(run);
    // Leave the playback position out of the URL if it is at the start or the end of the run.
    const isMidRun = atUs > 0 && atUs < runProgress.uptoUs;
    return location.href.replace(/#.*/, '') + formatUrlState(isMidRun ? { ...place, atUs } : place);
  };
  const shared = { ...experiment.value, recorded: provenanceOf(digest) };
  const difference = differenceFromShared.value;
  const isTooLong = urlOf(runText.value).length > maxUrlLength;

  // The run is encoded before the click, because `copyText` cannot wait for it.
  const encoded = useSignal<string | undefined>(undefined);
  useEffect(() => {
    let isStale = false;
    void encodeSharedRun(shared).then((text) => {
      if (!isStale) encoded.value = text;
    });
    return () => {
      isStale = true;
      encoded.value = undefined;
    };
  }, [experiment.value, digest]);

  async function copy(): Promise<void> {
    const isCopied = await copyText(urlOf(encoded.peek()));
    copied.value = {
      run: digest,
      text: isCopied ? 'URL copied' : 'No clipboard access: copy the URL from the address bar',
    };
  }

  return (
    <p class="share">
      {isTooLong ? (
        <a download="run.json" href={`data:application/json,${encodeURIComponent(writeSavedRun(shared))}`}>
          Save this run: it is too long for a URL
        </a>
      ) : (
        <button type="button" disabled={encoded.value === undefined} onClick={() => void copy()}>
          {copied.value?.run === digest ? copied.value.text : 'Copy the URL of this run'}
        </button>
      )}{' '}
      <button type="button" onClick={() => (isReportOpen.value = true)}>
        Save a report
      </button>{' '}
      {difference && <span class={difference.isWarning ? 'warn' : 'soft'}>{difference.text}</span>}
    </p>
  );
}
