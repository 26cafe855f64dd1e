/**
 * Prints the lines of each node whose own output no longer reaches the terminal of `docker compose up`. They come from
 * the node's events, as in its own log, and have the time of the event.
 */

import { statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nodeNamer } from '../../../shared/core/text/names.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import type { NodeFrame } from '../../../shared/monitor/nodes/types.ts';
import type { ClockLimits } from '../../../shared/runtime/clock-limits.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { trueNow } from '../../common/clock.ts';
import { eventLogger } from '../../common/event-log/event-log.ts';
import { createLog, type Logger } from '../../common/log.ts';
import { closeCodes } from '../../common/net/close-codes.ts';
import type { WallAnchor } from '../../common/wall-anchor.ts';
import type { Config } from '../config.ts';
import type { SendCommand } from '../control/process-control.ts';
import { ContainerTracker } from './container-tracker.ts';
import { HiddenContainers } from './hidden-containers.ts';

export interface LogRelay {
  isRelayed(node: NodeRecord): boolean;
  /** Whether the node has agreed to kill itself, and its next process has not reported yet. */
  isBeingKilled(name: string): boolean;
  /** Call this before the monitor gets the frame. */
  handleFrame(node: NodeRecord, frame: NodeFrame): void;
  /** Call this with the close code of each connection to a node. */
  handleClose(node: NodeRecord, code: number): void;
  /** Returns a function that also notes when a node has agreed to kill itself. */
  watchCommands(send: SendCommand): SendCommand;
}

type RelayConfig = Pick<
  Config,
  'isCompose' | 'logFormat' | 'logLevel' | 'cluster' | 'average' | 'keyFile' | 'tokenFile'
>;
/** `atUs` gives the true time of the line that is being written. */
type OpenLog = (name: string, atUs: () => number) => Logger;
type PrintEvents = (events: readonly HistoryEvent[]) => void;

interface RelayedNode {
  readonly container: ContainerTracker;
  /** Whether the node was killed, and waits in a new process. */
  isWaiting: boolean;
  print: PrintEvents | undefined;
}

/** Returns `undefined` if nobody needs the lines. A collector of JSON logs reads every container, and would get them twice. */
export function createLogRelay(
  config: RelayConfig,
  anchor: WallAnchor,
  limitsNow: () => ClockLimits,
  openLog: OpenLog = (name, atUs) => openTextLog(name, config.logLevel, anchor, atUs),
): LogRelay | undefined {
  if (!config.isCompose || config.logFormat !== 'text') return undefined;
  // The service `key` of docker-compose.yml touches this file.
  const startMarker = join(dirname(config.keyFile), 'compose-started');
  const lastComposeStart = (): number | undefined => statSync(startMarker, { throwIfNoEntry: false })?.mtimeMs;
  const hidden = new HiddenContainers(config.tokenFile && join(dirname(config.tokenFile), 'hidden-containers'));
  const startedUs = trueNow();
  const nodes = new Map<NodeRecord, RelayedNode>();
  const beingKilled = new Set<string>();

  function stateOf(node: NodeRecord): RelayedNode {
    const state = nodes.get(node) ?? {
      container: new ContainerTracker(lastComposeStart, hidden.get(node.name)),
      isWaiting: false,
      print: undefined,
    };
    nodes.set(node, state);
    return state;
  }

  return {
    isRelayed: (node) => stateOf(node).print !== undefined,
    isBeingKilled: (name) => beingKilled.has(name),
    handleFrame(node, frame) {
      const state = stateOf(node);
      if (frame.type === 'events') state.print?.(frame.events.filter(({ seq }) => seq > node.seq));
      if (frame.type !== 'hello' && frame.type !== 'down') return;
      state.isWaiting = frame.type === 'down';
      beingKilled.delete(node.name);
      if (frame.type !== 'hello' || frame.containerUs === undefined) return;
      state.container.recordStart(frame.containerUs);
      if (state.container.isHidden) hidden.set(node.name, frame.containerUs);
      if (frame.incarnation !== node.incarnation)
        state.print = state.container.isHidden
          ? createPrinter(node.name, config, limitsNow, openLog, startedUs)
          : undefined;
    },
    handleClose(node, code) {
      if (code === closeCodes.leaving) stateOf(node).container.recordStop(trueNow());
    },
    watchCommands: (send) => async (node, verb, args) => {
      const reply = await send(node, verb, args);
      // The frame that says that the node waits can arrive between the command and its reply.
      if (reply.ok && verb === 'kill' && !stateOf(node).isWaiting) beingKilled.add(node.name);
      return reply;
    },
  };
}

function openTextLog(name: string, level: string, anchor: WallAnchor, atUs: () => number): Logger {
  return createLog(name, level, 'text', () => (anchor.now() + atUs()) / 1_000);
}

/**
 * Returns the function that prints the events of one incarnation. An earlier console has printed those before `sinceUs`.
 * They are still read, because later lines depend on them.
 */
function createPrinter(
  name: string,
  { cluster, average, logLevel }: RelayConfig,
  limitsNow: () => ClockLimits,
  openLog: OpenLog,
  sinceUs: number,
): PrintEvents {
  let stepUs = 0;
  let endStep = (): void => undefined;
  const log = openLog(`${name} (via console)`, () => stepUs);
  log.level = 'silent';
  const logEvent = eventLogger(log, nodeNamer(cluster), average, 'text', limitsNow, undefined, (flush) => {
    endStep = flush;
  });
  return (events) => {
    for (const event of events) {
      if (event.trueUs !== stepUs) endStep();
      stepUs = event.trueUs;
      if (log.level === 'silent' && stepUs >= sinceUs) log.level = logLevel;
      logEvent(event);
    }
    endStep();
  };
}
