// Finds the one workload that an action updates, scales or runs, or whose pod it deletes. Its replay opens that
// workload's box.
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Flow, FlowStep } from '../../pictures/flow-types.ts';
import { boxOfObject } from '../../pictures/inside/box-address.ts';
import { isWorkload, ownerAfter } from './owners.ts';
import type { SpanTree } from './span-tree.ts';
import { distinct } from './wording.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';

export function workloadOfFlow(tree: SpanTree, steps: readonly FlowStep[]): Flow['workload'] {
  const { source } = tree;
  const writes = tree.userWrites();
  if (writes.some(({ object }) => object.startsWith('nodes/'))) return undefined;
  // An empty name stands for a change that only the map shows.
  const subjects = writes
    .filter(({ object }) => isWorkload(object))
    .flatMap(({ object, verb, commit }) => {
      const { before, after } = source.versions(object, commit.revision);
      const isDeleted = verb === 'delete' || valueAt(after, ['metadata', 'deletionTimestamp']) !== undefined;
      if (object.startsWith('pods/')) return isDeleted ? ownerAfter(source, object, commit.revision, commit.endUs) : '';
      if (verb === 'create') return object.startsWith('jobs/') ? object : '';
      if (isDeleted) return '';
      return deepEqual(valueAt(before, ['spec']), valueAt(after, ['spec'])) ? [] : object;
    });
  const [object = '', ...others] = distinct(subjects);
  // If no controller has answered, the map shows why.
  const first = steps.find(({ actors: [{ part }], isVerdict }) => part === 'controllers' && !isVerdict);
  if (first === undefined || others.length > 0 || boxOfObject(object)?.kind !== 'workload') return undefined;
  return { object, firstStep: first.number, decidingStep: steps.at(-1)?.isFailed ? steps.length : first.number };
}
