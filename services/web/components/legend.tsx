/** The content of the help dialog: terms, symbols and keyboard shortcuts. */

import { operatorCapabilities } from '../control/operator.ts';
import { Crown, statusIcons } from './widgets/icons.tsx';
import { NodeId } from './widgets/node-id.tsx';

const shortcuts = [
  ['Space', 'pause or resume'],
  [', /', 'previous or next event'],
  ['← →', 'move back or forward; further with Shift'],
  ['< >', 'slower, faster'],
  ['Home End', 'oldest snapshot; live'],
  ['+ −', 'zoom the space-time diagram in or out'],
  ['z', 'zoom to the last election'],
  ['1 … 9', 'select a node'],
  ['[ ]', 'previous or next view'],
  ['y', 'show or hide explanations'],
  ['PgDn PgUp', 'next or previous step of a lesson'],
  ['w', 'run the current algorithm’s worst case'],
  ['q', 'choose a lesson'],
  ['l', 'lecture mode (larger text)'],
  ['? Esc', 'this help; close'],
] as const;

export const Legend = () => (
  <>
    <p>
      Each node has its own clock, and each clock drifts. The nodes exchange messages to synchronise their clocks. This page knows the true time; the
      nodes do not.
    </p>
    <dl>
      <dt>error</dt>
      <dd>the node’s clock minus true time. Positive: the clock is ahead.</dd>
      <dt>offset</dt>
      <dd>the leader’s clock minus this one, as the node estimates it. Positive: the leader is ahead.</dd>
      <dt>true offset</dt>
      <dd>the actual value of that difference.</dd>
      <dt>bound</dt>
      <dd>the maximum error of the offset, according to the node. Lockstep checks this bound continuously.</dd>
      <dt>spread</dt>
      <dd>the largest difference between two members’ clocks.</dd>
      <dt>drift</dt>
      <dd>the rate error of the uncorrected clock, in parts per million (ppm). Positive: it runs fast.</dd>
    </dl>
    <h3>The ring around a clock</h3>
    <p>
      The top of the ring is true time; right is ahead, left is behind. The marks are at 1, 10 and 100 ms, and the ends at one second. The needle
      shows this clock’s error, and the triangle shows the leader’s. The pale band is the node’s error bound for the leader’s clock: the triangle must
      point into it.
    </p>
    <h3>Messages</h3>
    <p>
      Each flashing line is a message; its thick end is the receiver. In slow motion, a message is a moving dot. A colour always stands for a node,
      and red for a fault. The line style shows the kind of message. Click an entry of the legend to show or hide its messages. In the space-time
      diagram below, true time runs to the right, each node has a lane, and each message is an arrow. Click an arrow to see its causal past and
      future. The small ticks mark seconds on each node’s own clock.
    </p>
    <h3>Symbols</h3>
    <ul class="signs">
      <li class="good">
        <statusIcons.good />
        synchronized, holds
      </li>
      <li class="warn">
        <statusIcons.warn />
        catching up, free-running, at risk
      </li>
      <li class="bad">
        <statusIcons.bad />
        disrupted, bug
      </li>
      <li class="plain">
        <statusIcons.plain />
        unknown, no error bound
      </li>
      <li class="gone">
        <statusIcons.gone />
        down
      </li>
      <li>
        <NodeId id={5} />
        the id of a member
      </li>
      <li class="crowned">
        <Crown />
        leader
      </li>
    </ul>
    <h3>Keys</h3>
    <ul class="keys">
      {shortcuts.map(([keyNames, description]) => (
        <li key={description}>
          {keyNames.split(' ').map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}{' '}
          {description}
        </li>
      ))}
      {operatorCapabilities.value !== null && (
        <li>
          with <em>Operate</em> on: <kbd>k</kbd> kill the leader, <kbd>e</kbd> elect, <kbd>n</kbd> request the lock for the selected node,{' '}
          <kbd>p</kbd> partition, <kbd>b</kbd> undo all faults; drag a line between the nodes to partition them
        </li>
      )}
    </ul>
  </>
);
