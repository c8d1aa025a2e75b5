// The last step of a flow that leaves nothing to judge: a read, a refusal, a deletion, or an action that reaches no
// workload.
import { upperFirst } from '../../../base/text/phrases.ts';
import type { Phrase } from '../../../pictures/flow-types.ts';
import type { StepDraft } from '../step-rule.ts';
import { isRead, type SpanTree } from '../span-tree.ts';
import { cell, countCell, distinct, say, strong, titleOfAll } from '../wording.ts';

export type Ending = Pick<StepDraft, 'sentence' | 'evidence'> & Partial<StepDraft>;

/** `isAnswered`: requests have got their answers, and nothing else has happened. */
export function plainEnding(tree: SpanTree, steps: readonly StepDraft[], isAnswered: boolean): Ending {
  const isFailed = steps.at(-1)?.isFailed;
  const removed = removedObjects(tree);
  const gone = goneSentence(tree);
  const refusal = refusalSentence(tree, steps);
  if (gone.length > 0) {
    const evidence = { cells: [countCell(removed.size > 1 ? 'Removed in all' : 'Removed', removed.size, 'object')] };
    return refusal.length > 0
      ? { sentence: say`${refusal} ${gone}`, evidence, isFailed: true }
      : { sentence: gone, evidence };
  }
  if (!isAnswered) {
    const sentence =
      removed.size > 0
        ? isGone(tree, [...removed])
        : say`${isFailed ? 'The action failed, and no' : 'No'} workload has changed.`;
    const writes = tree.spans.filter(({ kind, revision, code }) => kind === 'commit' && revision > 0 && code < 400);
    return {
      sentence,
      evidence: { cells: [countCell('Stored', writes.length, 'write')] },
      ...(isFailed && { isFailed }),
    };
  }
  const requests = tree.spans.filter(({ kind }) => kind === 'request');
  const isOnlyRead = requests.every(isRead);
  // etcd can still commit a write whose client has given up.
  const isOpen =
    isFailed &&
    !isOnlyRead &&
    tree.spans.some(({ kind, code, endUs }) => kind === 'commit' && (endUs < 0 || code >= 500));
  const ofFailure = isOpen
    ? 'The request failed, and etcd has not confirmed the write.'
    : 'The request failed, and the cluster is as it was.';
  const ofSuccess = isOnlyRead
    ? 'A read changes nothing in the cluster.'
    : 'Nothing was stored, so no component has to act.';
  return {
    sentence: say`${isFailed ? ofFailure : ofSuccess}`,
    evidence: { cells: [cell('Stored', isOpen ? 'not confirmed' : 'nothing')] },
    ...(isFailed && { isFailed }),
  };
}

/** Empty unless the flow ends with a failure, and one of the user's writes was refused. */
export function refusalSentence(tree: SpanTree, steps: readonly StepDraft[]): Phrase {
  const refused = tree.spans.filter(
    ({ kind, verb, code, cause }) =>
      kind === 'request' && verb !== 'get' && code >= 400 && tree.get(cause)?.kind === 'input',
  );
  const isTold = refused.some(({ id }) =>
    steps.some((step) => step.isFailed && (step === steps.at(-1) || step.spans.includes(id))),
  );
  return isTold ? say`A part of your action was refused.` : [];
}

/** Names what the user deleted, or else the lost pods that no controller replaces. Empty without any. */
export function goneSentence(tree: SpanTree): Phrase {
  const removed = removedObjects(tree);
  const startUs = tree.spans[0]?.startUs ?? 0;
  const deleted = tree
    .userWrites()
    .map(({ object }) => object)
    .filter((object) => removed.has(object));
  const isBarePod = (object: string): boolean => {
    const pod = object.startsWith('pods/') ? tree.source.objectAt(object, startUs) : undefined;
    return pod !== undefined && !pod.metadata.ownerReferences?.length;
  };
  const gone = deleted.length > 0 ? distinct(deleted) : [...removed].filter(isBarePod);
  return gone.length === 0 ? [] : isGone(tree, gone);
}

function isGone({ source }: SpanTree, objects: readonly string[]): Phrase {
  return say`${strong(upperFirst(titleOfAll(objects, source.catalog)))} ${objects.length === 1 ? 'is' : 'are'} gone.`;
}

function removedObjects({ spans, source }: SpanTree): ReadonlySet<string> {
  const removed = new Set<string>();
  for (const { kind, verb, object: key, revision, code } of spans) {
    const object = kind === 'commit' && revision > 0 && code < 400 ? source.objectOfKey(key) : undefined;
    if (object === undefined || (verb !== 'delete' && !removed.has(object))) continue;
    // A write that has lost a race has a span too, so the store decides.
    removed[source.versions(object, revision).after === undefined ? 'add' : 'delete'](object);
  }
  return removed;
}
