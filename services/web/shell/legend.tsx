/** The help dialog: terms, symbols and keyboard shortcuts. */

import { Fragment } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Crown, Padlock, statusIcons } from '../components/widgets/icons.tsx';
import { NodeId } from '../components/widgets/node-id.tsx';
import { operatorCapabilities } from '../data/control/operator.ts';
import { keyNames } from '../text/platform.ts';
import { stateWords } from '../text/states.ts';
import { definitions } from '../text/terms.ts';

const shortcuts = [
  ['Space', 'pause or resume'],
  [', /', 'previous or next event'],
  ['← →', 'move back or forward; further with Shift'],
  ['< >', 'slower, faster'],
  [`${keyNames.home} ${keyNames.end}`, 'oldest snapshot; live'],
  ['+ −', 'zoom the space-time diagram in or out'],
  ['z', 'zoom to the last election'],
  ['1 … 9', 'select a node'],
  ['[ ]', 'previous or next view'],
  [`${keyNames.pageDown} ${keyNames.pageUp}`, 'next or previous step'],
  ['w', 'open the worst-case lesson'],
  ['q', 'choose a lesson'],
  ['l', 'lecture mode (a larger picture)'],
  ['? Esc', 'this help; close'],
] as const;

const signs = [
  [statusIcons.good, `${stateWords.synchronized}, holds`],
  [
    statusIcons.warn,
    `${stateWords['catching-up']}, ${stateWords['free-running']}, ${stateWords.disrupted}, at risk, expected violation`,
  ],
  [statusIcons.bad, `${stateWords.paused}, bug, two leaders or lock holders`],
  [statusIcons.plain, `${stateWords.unknown}, inconclusive`],
  [statusIcons.gone, stateWords.down],
  [() => <NodeId id={5} />, 'a member’s id'],
  [Crown, 'leader'],
  [Padlock, stateWords.held],
] as const;

const Legend = () => (
  <>
    <p>
      Each node has its own clock, and each clock drifts. The nodes exchange messages to synchronise their clocks. This
      page knows the true time; the nodes do not.
    </p>
    <p>
      The Overview draws one line for each clock: its offset from true time in the last minute. The lines drift apart,
      and each round pulls them together. The leader is the large node with the crown, and a line joins it to each node
      that follows it. The other views, and <em>More</em>, have the details and all faults.
    </p>
    <dl>
      {(['error', 'offset', 'true offset', 'error bound', 'spread', 'drift'] as const).map((name) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd>{definitions[name]}</dd>
        </Fragment>
      ))}
    </dl>
    <h3>Colours and lines</h3>
    <p>
      Each node has one colour in all views. Red needs attention, and orange is the expected effect of a fault. In every
      diagram, a dashed arrow is a message that did not arrive, and a coloured arrow has its sender’s colour. In the
      Cluster view, each flashing line is a message, and its thick end is the receiver. In slow motion, a message is a
      moving dot.
    </p>
    <p>
      In the space-time diagram, each node has a lane, which is thick while the node leads. A bar above the lane is
      hollow while the node {stateWords.wanted}, and filled while it {stateWords.held}. Each message is an arrow: the
      buttons above the diagram show its line style, and hide it. Pause to see the names of the messages, and click an
      arrow to see its causal past and future.
    </p>
    <h3>Symbols</h3>
    <ul class="signs">
      {signs.map(([Sign, meaning]) => (
        <li key={meaning}>
          <Sign /> {meaning}
        </li>
      ))}
    </ul>
    <h3>Keys</h3>
    <ul class="keys">
      {shortcuts.map(([keys, description]) => (
        <li key={description}>
          {keys.split(' ').map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}{' '}
          {description}
        </li>
      ))}
      {operatorCapabilities.value !== null && (
        <li>
          with <em>Operate</em> on: <kbd>k</kbd> kill the leader, <kbd>e</kbd> elect, <kbd>n</kbd> request the lock for
          the selected node, <kbd>p</kbd> partition, <kbd>b</kbd> undo all faults; drag a line between the nodes to
          partition them
        </li>
      )}
    </ul>
    <p>
      <a href="licences.txt" target="_blank" rel="noopener">
        Licences
      </a>
    </p>
  </>
);

export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    // The browser scrolls to the focused Close button at the end of the dialog. Scroll back to the top.
    dialog.current?.scrollTo(0, 0);
  }, []);
  return (
    <dialog ref={dialog} class="help" aria-labelledby="help-title" onClose={onClose}>
      <form method="dialog">
        <h2 id="help-title">How to read this page</h2>
        <Legend />
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
