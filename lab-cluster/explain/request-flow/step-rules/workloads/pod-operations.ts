// What the step rules of all workloads say about the pods that they create, delete, adopt and release.
import { selectorText } from '../../../../api/shared/selectors/selector.ts';
import { counted } from '../../../../base/text/phrases.ts';
import type { OwnerChange } from '../../../../components/controllers/shared/workload-decisions.ts';
import { writtenObjects } from '../../step-rule.ts';
import type { Write } from '../../span-tree.ts';
import { cell, code, countCell, nameOf, titleOfAll } from '../../wording.ts';
import { type Operation, type Description, type Pass, sibling } from './workload-rule.ts';

export type PodVerb = 'create' | 'delete';

/** One write for each request. The deletion of a pod without a node has two commits. */
export function podWrites({ writes }: Pass<unknown>, verb: PodVerb): readonly Write[] {
  return writes.filter(
    ({ object, request }, index) =>
      request.verb === verb && object.startsWith('pods/') && request !== writes[index + 1]?.request,
  );
}

/** The parts of an operation that depend only on its writes. */
export function podOperation(verb: PodVerb, writes: readonly Write[]): Operation {
  const { length } = writes;
  const created =
    length === 1
      ? 'A new pod is only a record in etcd, until a node runs it.'
      : 'New pods are only records in etcd, until a node runs them.';
  return {
    rule: verb,
    writes,
    did: `${verb}d ${length === 1 ? `pod ${nameOf(writes[0]?.object ?? '')}` : counted(length, 'pod')}`,
    cells: [countCell(`So it ${verb}s`, length, 'pod')],
    note: verb === 'create' ? created : 'A deleted pod is Terminating until its kubelet has stopped it.',
    labels: [`${verb} ${counted(length, 'pod')}`, verb],
  };
}

/** `1 pod is` or `2 new pods are`. */
export function countedAre(count: number, noun: string): string {
  return `${counted(count, noun)} ${count === 1 ? 'is' : 'are'}`;
}

export function ownerOperation(pass: Pass<unknown>, { type, kind, object, selector }: OwnerChange): Operation {
  const path = sibling(pass, `${kind.toLowerCase()}s`, object.name);
  // A Deployment adds the hash, which users never type.
  const terms = selectorText(selector).split(',');
  const stored = pass.tree.source.objectAt(path, pass.span.startUs);
  const hasHash = stored?.metadata.labels?.['pod-template-hash'] === selector.matchLabels?.['pod-template-hash'];
  const labels = terms
    .filter((term) => !hasHash || terms.length === 1 || !term.startsWith('pod-template-hash='))
    .join(',');
  const describe = (objects: readonly string[]): Description => {
    const title = titleOfAll(objects, pass.tree.source.catalog);
    return {
      did: `${type === 'adopt' ? 'adopted' : 'released'} ${title}`,
      because: `${objects.length === 1 ? 'its' : 'their'} labels ${type === 'adopt' ? '' : 'no longer '}match ${labels}`,
      cells: [
        cell('Selector', labels),
        cell(type === 'adopt' ? 'New owner' : 'Former owner', code(nameOf(pass.span.object))),
      ],
      note:
        type === 'adopt'
          ? 'A controller takes over each matching object that has no owner, and counts it.'
          : 'A released object stays, but it has no owner and no longer counts.',
      labels: [`${type} ${title}`, type],
    };
  };
  return {
    ...describe([path]),
    rule: `${type} ${pass.span.object}`,
    writes: pass.writes.filter((write) => write.object === path).slice(0, 1),
    sum: (acts) => describe(writtenObjects(acts)),
  };
}

export function atATime(count: number): string {
  return count === 1 ? 'one at a time' : `up to ${count} at a time`;
}
