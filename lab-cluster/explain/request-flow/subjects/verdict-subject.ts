// Lets the last step of a flow keep the subject that explains it, so a replay ends on the picture of its result.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { MapSubject } from '../../../pictures/architecture/subjects/subject-types.ts';
import type { FlowStep } from '../../../pictures/flow-types.ts';
import { topOwner } from '../owners.ts';
import type { SpanTree } from '../span-tree.ts';
import { storageAtVerdict } from './storage-steps.ts';

/** `earlier` are the steps before the verdict, with their subjects. A good verdict looks only at the last of them. */
export function verdictSubject(
  tree: SpanTree,
  earlier: readonly FlowStep[],
  verdict: FlowStep,
): MapSubject | undefined {
  for (const { subject } of verdict.isFailed ? earlier.toReversed() : earlier.slice(-1)) {
    const kept = subject && keptSubject(tree, subject, verdict);
    if (kept) return kept;
  }
  return undefined;
}

function keptSubject(tree: SpanTree, subject: MapSubject, verdict: FlowStep): MapSubject | undefined {
  const { source } = tree;
  const [judged] = verdict.objects;
  const podAt = (key: string): Pod | undefined => source.objectAt<Pod>(key, verdict.atUs);
  const isAbout = (pod: string): boolean => judged === topOwner(source, pod, podAt(pod), verdict.atUs);
  switch (subject.kind) {
    case 'access':
      return judged === undefined ? subject : undefined;
    case 'scheduling': {
      const isWaiting = subject.nodes.every(({ fit }) => fit.type !== 'chosen') && !podAt(subject.key)?.spec.nodeName;
      return isWaiting && isAbout(subject.key) ? subject : undefined;
    }
    case 'storage':
      return judged === subject.key || (subject.user && isAbout(subject.user.pod))
        ? storageAtVerdict(tree, subject, verdict)
        : undefined;
    default:
      return undefined;
  }
}
