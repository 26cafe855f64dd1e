import { entriesUpTo, sourceOf } from '../../../services/web/views/lock/source.ts';
import { cutEntry, entryExplainer } from '../../../shared/monitor/steps/lock/entry.ts';
import { labelNodes } from '../../../shared/monitor/steps/node-labels.ts';

/** One entry of a page's store, as the Lock view tells it at `nowUs`. */
export function tellEntry(store, subject, nowUs) {
  const { algorithm } = store.snapshots.last.state.mutex;
  const entry = cutEntry(sourceOf(store), algorithm, subject, entriesUpTo(store, nowUs), nowUs);
  const nodeLabels = labelNodes(store.hello.value.cluster);
  const [{ picture, note }] = entryExplainer.figures(entry, nodeLabels, 1_200);
  const tell = () => entryExplainer.story(entry, nodeLabels, 1_200);
  return { entry, title: entryExplainer.headline(entry, nodeLabels), picture, note, tell };
}
