// The changes of nodes, and the plain difference of what the user wrote.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { listsBy } from '../../../pictures/layout/lists.ts';
import { isWorkload } from '../owners.ts';
import { storedValue } from '../stored-value.ts';
import { code, say } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison, ObjectEdit } from './comparison.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { templateChange } from '../step-rules/workloads/template-change.ts';

export function nodeChanges(comparison: Comparison): readonly Change[] {
  const hasEvicted = comparison.tree.spans.some(
    ({ kind, object }) => kind === 'request' && object.endsWith('/eviction'),
  );
  return comparison.edits<KubeNode>('nodes').flatMap(({ object, before, after }): readonly Change[] => {
    const [was, is] = [before, after].map(
      (node) => node?.status.conditions?.find(({ type }) => type === 'Ready')?.status,
    );
    const told = (type: Change['type'], did: string, weight: Change['weight'] = 'cause'): readonly Change[] => [
      { about: 'nodes', type, weight, objects: [object], sentence: say`${comparison.subject([object])} ${did}.` },
    ];
    if (before === undefined) return told('created', 'has joined the cluster');
    if (after === undefined) return told('removed', 'has left the cluster');
    if (was !== is && is === 'True') return told('recovered', 'is Ready again');
    if (was !== is)
      return told(
        'unready',
        is === 'Unknown'
          ? `is NotReady, because its heartbeats stopped${stillRuns(comparison, object)}`
          : 'reports NotReady',
      );
    return hasEvicted && after.spec.unschedulable ? told('rule', 'is cordoned', 'effect') : [];
  });
}

/** Containers need neither their kubelet nor the API server. */
function stillRuns({ tree }: Comparison, node: string): string {
  const stopped = tree.spans.filter(({ kind, host }) => kind === 'life' && `nodes/${host}` === node);
  return stopped.length > 0 && stopped.every(({ component }) => component.startsWith('kubelet/'))
    ? '. Its containers keep running'
    : '';
}

export function objectChanges(comparison: Comparison): readonly Change[] {
  const own = comparison.own.filter(({ object }) => !object.includes('/sh.helm.'));
  return [...listsBy(own, typeOf)].flatMap(([type, edits]): readonly Change[] => {
    const [first] = edits;
    if (first === undefined) return [];
    const objects = edits.map(({ object }) => object);
    const subject = comparison.subject(objects);
    const change = { about: 'objects', type, weight: 'remark', objects } as const;
    const is = objects.length === 1 ? 'is' : 'are';
    if (type === 'created')
      return [
        {
          ...change,
          sentence: say`${subject} ${is} stored.${lacksOperator(comparison, first) ? ' No controller acts on that kind here.' : ''}`,
        },
      ];
    if (type === 'removed') {
      const state = edits.some(({ after }) => after) ? 'marked for deletion' : 'gone';
      const holdsOthers =
        ['Namespace', 'CustomResourceDefinition'].includes(first.last.kind) && state === 'gone' && edits.length === 1;
      return [
        {
          ...change,
          ...(holdsOthers && { weight: 'cause' }),
          sentence: say`${subject} ${is} ${state}${holdsOthers ? ', with all its objects' : ''}.`,
        },
      ];
    }
    if (edits.every(isReverted))
      return [{ ...change, type: 'unchanged', sentence: say`${subject} ${is} the same as before.` }];
    const template =
      edits.length === 1 && isWorkload(first.object) ? templateChange(first.before, first.last) : undefined;
    if (template) return [{ ...change, sentence: say`In ${comparison.title(objects)}, ${template}.` }];
    const value =
      edits.length === 1 && first.last.kind !== 'Secret' ? say` (${code(storedValue(first.before, first.last))})` : '';
    const isOnlyMetadata = edits.every(
      ({ before, last }) =>
        deepEqual({ ...before, metadata: 0, status: 0 }, { ...last, metadata: 0, status: 0 }) &&
        !deepEqual(marksOf(before), marksOf(last)),
    );
    const changed = isOnlyMetadata ? say`Only the metadata of ${comparison.title(objects)}` : subject;
    const staysPut = isOnlyMetadata && (isWorkload(first.object) || first.last.kind === 'Node');
    return [
      { ...change, sentence: say`${changed} changed${value}${staysPut ? ', so no pod restarts or moves' : ''}.` },
    ];
  });
}

/** A controller has undone the user's change to the spec. */
function isReverted({ before, last }: ObjectEdit): boolean {
  const [old, now] = [before, last].map((each) => [{ ...each, metadata: 0, status: 0 }, marksOf(each)]);
  return before?.metadata.generation !== last.metadata.generation && deepEqual(old, now);
}

function marksOf(object: KubeObject | undefined): unknown {
  return [object?.metadata.labels, object?.metadata.annotations];
}

function typeOf({ before, after }: ObjectEdit): 'created' | 'removed' | 'edited' {
  if (after === undefined || after.metadata.deletionTimestamp !== undefined) return 'removed';
  return before?.metadata.uid === after.metadata.uid ? 'edited' : 'created';
}

function lacksOperator({ source, tree, untilUs }: Comparison, { object }: ObjectEdit): boolean {
  const [plural = ''] = object.split('/');
  // A route is also assumed to work if its backend is.
  if (plural.endsWith('.k8s.io') || !source.objectAt(`customresourcedefinitions/${plural}`, untilUs)) return false;
  return tree.workOn(object).length === 0 && source.why(object, untilUs)?.verdict === 'assumed';
}
