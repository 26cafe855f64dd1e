import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import { clocks, store } from '../../data/state/model.ts';
import { shortcutTargetOf } from '../input/shortcut-target.ts';

const findMember = (id: number | undefined): NodeView | undefined =>
  store.shown.peek()?.nodes.find((node) => node.id === id && node.role === 'member');

/**
 * The member that the Overview's button kills or restarts in place of the leader. A click or a digit key chooses it,
 * and a second one lets it go. So does its stop or start. The page's selected node would not do: it lasts through
 * all views, and the button would not return to the leader.
 */
export function useChosenMember(): readonly [NodeView | undefined, (id: number | undefined) => void] {
  const chosen = useSignal<NodeView | undefined>(undefined);
  const toggle = (id: number | undefined): void => {
    chosen.value = chosen.peek()?.id === id ? undefined : findMember(id);
  };
  useEffect(() => {
    const handleKey = (event: KeyboardEvent): void => {
      if (shortcutTargetOf(event) === undefined) return;
      const { key } = event;
      if (key === 'Escape') toggle(undefined);
      else if (/^[1-9]$/.test(key)) toggle(clocks.peek()[Number(key) - 1]?.id);
    };
    addEventListener('keydown', handleKey);
    return () => removeEventListener('keydown', handleKey);
  }, []);
  const member = findMember(chosen.value?.id);
  // If the choice ended with a short stall of that member, the next press would kill the leader.
  const hasChanged = member?.state !== chosen.value?.state && member?.state !== 'unreachable';
  useEffect(() => {
    if (hasChanged) toggle(undefined);
  }, [hasChanged]);
  return [hasChanged ? undefined : member, toggle];
}
