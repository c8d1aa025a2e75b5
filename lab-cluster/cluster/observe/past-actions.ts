// Lists the user's latest actions with the objects that each one has edited, so that the judge can tell which one broke
// something.
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { PastAction, StoredEdit, WhySource } from '../../explain/judge/question.ts';
import type { EpisodeList, ListedEpisode } from '../inputs/episode-list.ts';
import { actionName, userActionOf } from './action-names.ts';
import type { StoreObserver } from './observe-store.ts';

interface Sources {
  readonly kernel: Kernel;
  readonly store: StoreObserver;
  readonly episodes: EpisodeList;
}

interface KeptAction {
  readonly action: PastAction;
  /** The newest revision that its edits include. */
  readonly revision: number;
}

/** Each action can cost a model of the cluster as it was then. */
const MAX_ACTIONS = 20;
/**
 * An edit that has done no harm in this time is not blamed. A changed ConfigMap can take two minutes to make a pod
 * unready.
 */
const TRIAL_US = 180_000_000;

/** Screens ask at every change, and the past stays the same. */
const keptActions = new WeakMap<EpisodeList, ReadonlyMap<ListedEpisode, KeptAction>>();

/** Newest first, up to an instant (undefined: now). `sourceAt` must give a source without actions. */
export function pastActions(
  sources: Sources,
  timeUs: Micros | undefined,
  sourceAt: (timeUs: Micros) => WhySource,
): readonly PastAction[] {
  const { kernel, store, episodes } = sources;
  const known = keptActions.get(episodes);
  const kept = new Map<ListedEpisode, KeptAction>();
  let untilUs = timeUs;
  for (const entry of episodes.newestFirst()) {
    const span = kernel.trace.get(entry.root);
    if (span === undefined || kept.size === MAX_ACTIONS) break;
    const { startUs } = span;
    // A request to the application changes nothing.
    if (span.verb === 'send' || startUs >= (timeUs ?? Infinity)) continue;
    const revision = store.revisionAt(untilUs);
    const earlier = known?.get(entry);
    const action =
      earlier?.revision === revision
        ? earlier.action
        : { ...viewsOf(earlier?.action, startUs, sourceAt), ...editsOf(sources, entry, startUs, untilUs) };
    kept.set(entry, { action, revision });
    untilUs = startUs;
  }
  if (timeUs === undefined) keptActions.set(episodes, kept);
  return [...kept.values()].map(({ action }) => action);
}

function viewsOf(
  known: PastAction | undefined,
  startUs: Micros,
  sourceAt: (timeUs: Micros) => WhySource,
): Pick<PastAction, 'before' | 'afterTrial'> {
  return known ?? { before: sourceAt(startUs), afterTrial: sourceAt(startUs + TRIAL_US) };
}

/** Simplified: what a controller writes to the same object before the next action counts as a part of the edit. */
function editsOf(
  sources: Sources,
  entry: ListedEpisode,
  startUs: Micros,
  untilUs: Micros | undefined,
): Pick<PastAction, 'name' | 'edits'> {
  const { store } = sources;
  const {
    name = actionName(sources, entry) ?? '',
    command = '',
    objects = writtenObject(sources, entry),
  } = userActionOf(sources, entry) ?? {};
  const edits = objects.flatMap((key): readonly StoredEdit[] => {
    const before = store.objectAt(key, startUs);
    const after = before && store.objectAt(key, untilUs);
    return before !== undefined && after?.metadata.uid === before.metadata.uid ? [{ key, before, after }] : [];
  });
  return { name: entry.mark?.typed ?? (command.startsWith('kubectl ') ? `kubectl ${name}` : name), edits };
}

/** For a client that does not mark its requests. */
function writtenObject({ kernel }: Sources, { root }: ListedEpisode): readonly string[] {
  return [kernel.trace.get(root)?.object ?? ''];
}
