/** What came out of the run, whether it is the one that was shared, and how to send it to somebody. */
import { useSignal } from '@preact/signals';
import { reach, recording } from '../../playback/reach.ts';
import { longestAddress, packed, provenanceOf, writeSavedRun } from '../../simulation/experiment/address.ts';
import { pairs } from '../../simulation/experiment/presets.ts';
import { comparison, experiment, open, outcome } from '../../simulation/source.ts';
import { placeNow, runText } from '../../state/model.ts';
import { formatPlace } from '../../state/place.ts';
import { shapes } from '../widgets/icons.tsx';
import { compare, Knobs } from './compare.tsx';

export function Outcome() {
  const found = outcome.value;
  if (found === undefined) return <p class="soft">It is still being computed…</p>;
  const wrong = found.verdicts.filter(({ verdict }) => verdict !== 'holds' && verdict !== 'at-risk');
  return (
    <section aria-label="What came out">
      <h3>What came out</h3>
      <ul class="findings">
        {found.expectations.map(({ says, met }) => (
          <li key={says} class={met ? 'good' : 'bad'}>
            {met ? <shapes.good /> : <shapes.bad />}
            {says}
          </li>
        ))}
        {wrong.map(({ rule, verdict, detail }) => (
          <li key={rule} class={verdict === 'bug' ? 'bad' : 'warn'}>
            {verdict === 'bug' ? <shapes.bad /> : <shapes.warn />}
            <span>
              <strong>{rule}</strong> {detail}
            </span>
          </li>
        ))}
        {wrong.length === 0 && (
          <li class="good">
            <shapes.good />
            all {found.verdicts.length} rules held
          </li>
        )}
      </ul>
      {recording.value === undefined && (
        <>
          <Share digest={found.digest} />
          <Knobs />
        </>
      )}
      <details>
        <summary>What is broken, beside what is not</summary>
        {pairs.map(({ title, names, runs: [broken, correct] }) => (
          <button
            key={title}
            type="button"
            onClick={() => {
              open(broken);
              compare(correct, names);
            }}
          >
            {title}: {names.join(', and ')}
          </button>
        ))}
      </details>
    </section>
  );
}

function Share({ digest }: { readonly digest: string }) {
  /** Of which run the address was copied, or could not be. */
  const copied = useSignal<{ readonly run: string; readonly text: string } | undefined>(undefined);
  const addressOf = (run = ''): string => {
    const { atUs = 0, ...place } = placeNow(run);
    // A viewer who has seen all of it does not send its end.
    const stands = atUs > 0 && atUs < reach.uptoUs;
    return location.href.replace(/#.*/, '') + formatPlace(stands ? { ...place, atUs } : place);
  };
  const shared = { ...experiment.value, recorded: provenanceOf(digest) };
  const isLong = addressOf(runText.value).length > longestAddress;

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(addressOf(await packed(shared)));
      copied.value = { run: digest, text: 'Copied: send it to anyone' };
    } catch {
      // The clipboard is there only on loopback or over TLS.
      copied.value = { run: digest, text: 'Copy it from the address bar: this page may not' };
    }
  }

  return (
    <p class="share">
      {isLong ? (
        <a download="run.json" href={`data:application/json,${encodeURIComponent(writeSavedRun(shared))}`}>
          Save this run: it is too long for an address
        </a>
      ) : (
        <button type="button" onClick={() => void copy()}>
          {copied.value?.run === digest ? copied.value.text : 'Copy the address of this run'}
        </button>
      )}{' '}
      <span class={comparison.value?.isWarning ? 'warn' : 'soft'} title="Eight digits over all that happened: where they agree, it was the same run">
        {comparison.value && `${comparison.value.text}, `}
        {digest}
      </span>
    </p>
  );
}
