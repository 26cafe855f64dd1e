/** The present offsets of all clocks from one origin, so that a split shows. */
import { byPeer, node } from './expressions.ts';
import { numberGrid } from './panels.ts';

/** The second selector bridges one missed scrape. */
const latest = (gauge: string): string => `(${gauge} @ end() or ${gauge} @ end() offset 1s)`;
const targetsOf = (role: string): string => `max by (node) (up{job="lockstep",role="${role}",${node}} @ end())`;

/** 1 for each node, with the id of the leader that it follows as the label `leader`. */
const follows = `count_values by (node) ("leader", ${latest('lockstep_election_leader_id')})`;
const leads = `(${follows} and on (node) ${latest('lockstep_election_is_leader')} == 1)`;

/** While the console is down, each node exports its offset from its leader. These offsets have one origin only if one node leads. */
const ownOffsets = `max by (node) (${latest('lockstep_clock_true_offset_from_leader_seconds')}) and on () count(${leads}) == 1`;
const ofMembers = `(${byPeer(latest('lockstep_console_clock_ahead_seconds'))} or (${ownOffsets}))`;
const ofLeaders = `max by (leader) (${leads} * on (node) group_left () ${ofMembers})`;
/** A device exports its offset from its own leader. */
const ofDevices = `(${follows} * on (leader) group_left () ${ofLeaders} + on (node) ${latest('lockstep_clock_true_offset_from_leader_seconds')})`;

export const presentOffsets = numberGrid({
  id: 41,
  title: 'Offset from leader (ms)',
  description:
    "Each node's clock minus the leader's clock, as it really is now. If no node leads, or several do, the mean of all clocks takes the leader's place. The members come first, and then the devices. A node that does not run has a dash, and so has a device without a leader.",
  queries: [
    `1000 * ${ofMembers} and ${targetsOf('member')} or ${targetsOf('member')} * NaN`,
    `1000 * ${ofDevices} and ${targetsOf('device')} or ${targetsOf('device')} * NaN`,
  ].map((expr) => ({ expr, legend: '{{node}}' })),
  // With a unit after each number, those of ten members would be too small to read.
  unit: 'none',
});
