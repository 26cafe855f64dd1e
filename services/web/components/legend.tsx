/** What the signs and the keys mean. */

import { can } from '../control/operator.ts';
import { Crown, shapes } from './widgets/icons.tsx';

const keys = [
  ['Space', 'pause, or go on'],
  [', /', 'to the event before, or after'],
  ['← →', 'a little back or forward; more with Shift'],
  ['< >', 'slower, faster'],
  ['Home End', 'as far back as is kept; live'],
  ['+ −', 'look closer at the strip, or at more of it'],
  ['1 … 9', 'select a node'],
  ['[ ]', 'the view before, or after'],
  ['y', 'reasons, or none'],
  ['PgDn PgUp', 'tell a story: on, and back'],
  ['w', 'the worst case of the algorithm that runs'],
  ['q', 'predict, then watch'],
  ['l', 'larger, for a lecture hall'],
  ['? Esc', 'this help; close'],
] as const;

export const Legend = () => (
  <>
    <p>
      Every clock belongs to a process of its own and drifts. They talk to each other, and pull their clocks together. True time is known to this
      page, never to them.
    </p>
    <dl>
      <dt>error</dt>
      <dd>a clock minus true time. Positive: this clock is fast.</dd>
      <dt>offset</dt>
      <dd>the leader’s clock minus this one, as the node estimates it. Positive: the leader is ahead.</dd>
      <dt>true offset</dt>
      <dd>the same difference as it truly is.</dd>
      <dt>bound</dt>
      <dd>how far the node claims its offset may be from the true one. The claim is checked all the time.</dd>
      <dt>spread</dt>
      <dd>the largest difference between two members’ clocks.</dd>
      <dt>drift</dt>
      <dd>what the uncorrected clock gains, in millionths. Positive: it gains.</dd>
    </dl>
    <h3>The ring around a clock</h3>
    <p>
      Its top is true time; to the right is fast, to the left slow. The marks are 1, 10 and 100 ms, the ends one second. The needle is this clock’s
      error, the triangle the leader’s, and the pale band is where this node claims the leader to be: the triangle must point into it.
    </p>
    <h3>Messages</h3>
    <p>
      Each line that flashes is a message that was sent, thick where it arrived; slowed down, it is a dot where it is on its way. Clocks speak blue,
      elections amber, locks green, and the ledger violet. Beneath, true time runs to the right and each node has a lane: a message is an arrow, and a
      click on it shows what could have caused it. The small ticks are seconds by each node’s own clock.
    </p>
    <h3>Signs</h3>
    <ul class="signs">
      <li class="good">
        <shapes.good />
        synchronized, holds
      </li>
      <li class="warn">
        <shapes.warn />
        catching up, free-running, at risk
      </li>
      <li class="bad">
        <shapes.bad />
        disrupted, bug
      </li>
      <li class="plain">
        <shapes.plain />
        unknown, nothing claimed
      </li>
      <li class="gone">
        <shapes.gone />
        down
      </li>
      <li class="crowned">
        <Crown />
        leader
      </li>
    </ul>
    <h3>Keys</h3>
    <ul class="keys">
      {keys.map(([pressed, does]) => (
        <li key={does}>
          {pressed.split(' ').map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}{' '}
          {does}
        </li>
      ))}
      {can.value !== null && (
        <li>
          with <em>Operate</em> on: <kbd>k</kbd> kill the leader, <kbd>e</kbd> elect, <kbd>n</kbd> let the chosen node enter, <kbd>p</kbd> partition,{' '}
          <kbd>b</kbd> heal and resume everything; a line drawn across the stage divides the nodes
        </li>
      )}
    </ul>
  </>
);
