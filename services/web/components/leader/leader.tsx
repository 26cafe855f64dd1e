/** The Overview's picture of the members: who leads, who follows whom, and who is down. */

import { useLayoutEffect } from 'preact/hooks';
import { isLeading, leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeChange, describeLastRejoin } from '../../../../shared/monitor/sentences/changes.ts';
import { killCommand, type OperatorCommand, restartCommand, resumeCommand } from '../../data/control/commands.ts';
import { findHostRestart } from '../../data/control/host-restart.ts';
import { operatorCapabilities } from '../../data/control/operator.ts';
import { hueOf, nameOf, store } from '../../data/state/model.ts';
import { useMovement, usePlayhead } from '../../data/state/use-playhead.ts';
import { CommandButton, formatAge, Picture, useCoarseInstant, useIsWatching } from '../pictures/picture.tsx';
import { Crown, statusIcons } from '../widgets/icons.tsx';
import { useSize } from '../widgets/use-size.ts';
import { useChosenMember } from './chosen-member.ts';
import { HostHints } from './host-hints.tsx';
import { describeLeaders, sidesOf, sortSide } from './leader-layout.ts';
import { timeLeft } from './timeouts.ts';

/** If more members are down, they share one button. So do the members of a cluster that is not small. */
const maxRestartButtons = 2;
const maxFew = 7;
/** A larger cluster has space neither for the followers' names nor for their lines. */
const maxNamed = 12;

export const revive = ({ name, state }: NodeView): OperatorCommand =>
  state === 'paused' ? resumeCommand(name) : restartCommand(name);

/** The command that the user must type to bring a member back, if no button can. */
const hostRestartOf = (state: StateView, node: NodeView): string | undefined =>
  findHostRestart(state, node, store.hello.value, operatorCapabilities.value?.restart);

export const absentMembersOf = ({ nodes }: StateView): readonly NodeView[] =>
  nodes.filter((node) => node.role === 'member' && !node.up && node.state !== 'starting');

/** The members that do not run, and that a button can bring back. */
export const revivableMembersOf = (state: StateView): readonly NodeView[] =>
  absentMembersOf(state).filter((node) => !hostRestartOf(state, node));

export const KillLeaderButton = ({ leader }: { readonly leader: string | null | undefined }) => (
  <CommandButton commands={leader ? [killCommand(leader)] : []} whyOff="There is no leader.">
    Kill the leader
  </CommandButton>
);

function MemberButton({
  state,
  chosen,
}: {
  readonly state: StateView | undefined;
  readonly chosen: NodeView | undefined;
}) {
  if (state === undefined || chosen === undefined) return <KillLeaderButton leader={state?.leader} />;
  if (chosen.state !== 'down' && chosen.state !== 'paused')
    return <CommandButton commands={[killCommand(chosen.name)]}>{`Kill ${chosen.name}`}</CommandButton>;
  const hostCommand = hostRestartOf(state, chosen);
  return (
    <CommandButton commands={hostCommand ? [] : [revive(chosen)]} whyOff={`Type ${hostCommand}`}>
      {`${chosen.state === 'paused' ? 'Resume' : 'Restart'} ${chosen.name}`}
    </CommandButton>
  );
}

export function LeaderPicture() {
  const atUs = useCoarseInstant();
  const state = store.shown.value;
  const canChoose = !useIsWatching();
  const [member, choose] = useChosenMember();
  const chosen = canChoose ? member : undefined;
  const leaders = leadersOf(state);
  const change = store.journal.changeAt(atUs);
  const rejoin = describeLastRejoin(store.journal, atUs, nameOf);
  return (
    <Picture
      name="leader"
      title={describeLeaders(leaders)}
      sentence={
        change && `${describeChange(change, nameOf)} ${formatAge(atUs - change.fromUs)}.${rejoin ? ` ${rejoin}.` : ''}`
      }
      button={<MemberButton state={state} chosen={chosen} />}
    >
      <div class="drawing">
        {state !== undefined && <Members state={state} chosen={chosen} choose={canChoose ? choose : undefined} />}
      </div>
    </Picture>
  );
}

interface MembersProps {
  readonly state: StateView;
  readonly chosen: NodeView | undefined;
  /** Absent if the user cannot send commands. */
  readonly choose: ((id: number) => void) | undefined;
}

function Members({ state, chosen, choose }: MembersProps) {
  const [box] = useSize<HTMLDivElement>();
  const sides = sidesOf(state);
  const members = sides.flat().toSorted((a, b) => a.id - b.id);
  const leaderOf = ({ leader }: NodeView): NodeView | undefined => members.find(({ name }) => name === leader);
  // One number for each member, in hundredths, or -1. As a string, the list renders the picture again only while a
  // timeout runs.
  const timeouts = usePlayhead(
    (atUs) =>
      members
        .map((node) => {
          const leader = leaderOf(node);
          return Math.round(100 * ((leader && timeLeft(store, node, leader, atUs)) ?? -0.01));
        })
        .join(),
    [state],
  )
    .split(',')
    .map(Number);
  useMovement(timeouts.some((left) => left >= 0));
  const down = revivableMembersOf(state);
  const isNamed = members.length <= maxNamed;
  const size = members.length <= maxFew ? 'few' : isNamed ? 'many' : 'crowd';
  const hasOwnButtons = down.length <= (size === 'few' ? maxRestartButtons : Number(isNamed));
  const links = members.flatMap((node) => {
    const leader = leaderOf(node);
    return isNamed && leader !== undefined && leader !== node && isLeading(leader) ? [[node.id, leader.id]] : [];
  });
  useLayoutEffect(() => {
    const centreOf = (id: number): string => {
      const disc = box.current?.querySelector(`[data-id="${id}"]`) as HTMLElement;
      return `${disc.offsetLeft + disc.offsetWidth / 2} ${disc.offsetTop + disc.offsetHeight / 2}`;
    };
    const lines = links.map((ids) => `M${ids.map(centreOf).join('L')}`);
    box.current?.querySelector('.follows')?.setAttribute('d', lines.join(''));
  });

  function drawMember(node: NodeView) {
    const left = timeouts[members.indexOf(node)] ?? -1;
    const role = !node.up ? node.state : isLeading(node) ? 'leader' : 'follower';
    const verb = role === 'paused' ? 'Resume' : 'Restart';
    return (
      <li
        key={node.id}
        class={`member is-${role} hue-${hueOf(node.id)} ${node.id === chosen?.id ? 'is-chosen' : ''}`}
        onPointerUp={({ target }) => (target as Element).closest('button') ?? choose?.(node.id)}
        title={isNamed ? undefined : node.name}
      >
        <b data-id={node.id}>
          {node.id}
          {left >= 0 && (
            <svg class="timeout" viewBox="-10 -10 20 20" aria-hidden="true">
              <circle r={9} pathLength={100} stroke-dasharray={`${left} 100`} />
            </svg>
          )}
          {role === 'down' && <statusIcons.gone />}
        </b>
        {role === 'leader' && <Crown />}
        <span class={isNamed || role === 'leader' ? 'caption' : 'unseen'}>
          <strong>{node.name}</strong>
          <span class={role === 'follower' ? 'unseen' : 'role'}>
            {role === 'follower' ? `follows ${node.leader ?? 'nobody'}` : role}
          </span>
        </span>
        {down.includes(node) && hasOwnButtons && (
          <CommandButton commands={[revive(node)]} label={`${verb} ${node.name}`}>
            {verb}
          </CommandButton>
        )}
      </li>
    );
  }

  return (
    <div class={`members ${size} ${choose ? 'can-choose' : ''}`}>
      {timeouts.some((left) => left >= 0) && <strong>No heartbeat: timeouts are running.</strong>}
      <div class="sides" ref={box}>
        <svg aria-hidden="true">
          <path class="follows" />
        </svg>
        {sides.map((side, i) => (
          <ul
            key={i}
            aria-label="Members"
            style={{ '--size': side.length, '--leaders': side.filter(isLeading).length }}
          >
            {sortSide(side).map(drawMember)}
          </ul>
        ))}
      </div>
      {down.length > 0 && !hasOwnButtons && <CommandButton commands={down.map(revive)}>Restart all</CommandButton>}
      <HostHints state={state} />
    </div>
  );
}
