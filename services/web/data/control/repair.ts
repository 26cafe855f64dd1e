/** The command that carries out the remedy for stuck clocks. Its button has the words of that remedy. */
import { capitalise } from '../../../../shared/core/text/capitalise.ts';
import type { NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { judgeClocks, type Obstacle } from '../../../../shared/runtime/clock-agreement.ts';
import { describeRemedy } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import {
  killCommand,
  type OperatorCommand,
  restartCommand,
  resumeCommand,
  steadyCommand,
  thawCommand,
} from './commands.ts';

export interface Repair {
  readonly label: string;
  readonly command: OperatorCommand;
}

const inOrder = ([first, ...rest]: readonly OperatorCommand[]): OperatorCommand | undefined =>
  first && { ...first, next: inOrder(rest) };

function findCommand(obstacle: Obstacle, absent: NodeView | undefined): OperatorCommand | undefined {
  switch (obstacle.remedy) {
    case 'thaw':
      return thawCommand(obstacle.node);
    case 'steady':
      return steadyCommand(obstacle.node);
    case 'second-member':
      return absent && (absent.state === 'paused' ? resumeCommand : restartCommand)(absent.name);
    case 'restart': {
      if (obstacle.together.length === 0) return restartCommand(obstacle.node);
      const names = [...obstacle.together, obstacle.node];
      return inOrder([...names.map(killCommand), ...names.map(restartCommand)]);
    }
  }
}

/** Returns `undefined` if the clocks are not stuck. `needsHost` says whether no button can bring a node back. */
export function findRepair(state: StateView, needsHost: (node: NodeView) => boolean): Repair | undefined {
  const agreement = judgeClocks(state);
  if (agreement.kind !== 'stuck') return undefined;
  const absent = state.nodes.find((node) => node.role === 'member' && !node.up && !needsHost(node));
  const command = findCommand(agreement, absent);
  const remedy = describeRemedy(agreement).toString();
  return command && { label: capitalise(remedy), command };
}
