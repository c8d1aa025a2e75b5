// Runs a script on a copy of a cluster, and says what it would change.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { ReplayEnd } from '../../cluster/time/replay.ts';
import { objectTexts } from '../../explain/view-model/object-texts.ts';
import { LessonRun } from './lesson-run.ts';
import type { WhatIf } from './lesson-state.ts';
import type { Progress } from './progress.ts';
import { hasFinding } from '../../explain/judge/why-types.ts';

/** These change all the time, or only repeat other changes. */
const NOISE = new Set(['events', 'leases', 'endpoints', 'ipaddresses', 'controllerrevisions']);
const AFTERWARDS_MS = 15_000;
const MAX_CHANGES = 200;

/** `replayTo` makes the copy. */
export function whatIf(
  progress: Progress,
  replayTo: (end: ReplayEnd) => Cluster,
  script: string,
  files: Readonly<Record<string, string>>,
): WhatIf {
  const { cluster, current } = progress;
  if (cluster.inputsEndUs !== undefined)
    throw new Error('the history of this cluster is too long to be copied: reset the lesson');
  const copy = replayTo({ timeUs: cluster.nowUs });
  copy.computerCalls.endReplayed();
  const run = new LessonRun(progress.copyFor(copy), files);
  const { revision } = copy;
  const { output } = run.type(script);
  run.wait(AFTERWARDS_MS);
  return {
    output,
    changes: changesOf(cluster, copy, revision),
    goals: run.progress.state().tasks[current]?.goals ?? [],
  };
}

function changesOf(original: Cluster, copy: Cluster, revision: number): WhatIf['changes'] {
  const written = new Set(
    copy.changesSince(revision).flatMap(({ object, plural }) => (NOISE.has(plural) ? [] : [object])),
  );
  const changes = [...written].flatMap((object): WhatIf['changes'] => {
    const [before, after] = [original.objectAt(object), copy.objectAt(object)];
    if (after === undefined) return before === undefined ? [] : [{ object, change: 'deleted', state: '' }];
    const why = copy.why(object);
    const texts = objectTexts(after);
    const plain = texts.isOnlyStored ? '' : texts.state;
    const state = why !== undefined && hasFinding(why) ? why.text : plain;
    // A kubelet renews the status of its node from time to time.
    const isRenewal =
      after.kind === 'Node' &&
      before !== undefined &&
      (why === undefined || !hasFinding(why)) &&
      objectTexts(before).state === objectTexts(after).state &&
      isSameSpec(before, after);
    return isRenewal ? [] : [{ object, change: before === undefined ? 'created' : 'changed', state }];
  });
  return changes.slice(0, MAX_CHANGES);
}

function isSameSpec(
  ...nodes: readonly { readonly spec?: unknown; readonly metadata: { readonly labels?: unknown } }[]
): boolean {
  return new Set(nodes.map(({ spec, metadata }) => JSON.stringify([spec, metadata.labels]))).size === 1;
}
