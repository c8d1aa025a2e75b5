// The controller of a ReplicaSet creates, deletes, adopts or releases pods.
import { replicasSynced } from '../../../../components/controllers/replicaset/replicaset-decisions.ts';
import type { Act } from '../../step-rule.ts';
import type { SpanTree } from '../../span-tree.ts';
import { countCell } from '../../wording.ts';
import { ownerOperation, podOperation, type PodVerb, podWrites } from './pod-operations.ts';
import { templateIgnored } from './template-change.ts';
import { type Operation, defineWorkloadRule } from './workload-rule.ts';

export const replicas = defineWorkloadRule({
  decision: replicasSynced,
  operations(pass) {
    const { tree, span, facts } = pass;
    return [
      ...(facts.active > 0
        ? templateIgnored(
            pass,
            `a ${facts.kind} uses its template only for new pods`,
            'It only counts pods. A rollout needs a Deployment.',
          )
        : []),
      ...facts.acts.map((act): Operation => {
        if (!('pods' in act)) return ownerOperation(pass, act);
        return {
          ...comparison(tree, act.type, [{ span, writes: podWrites(pass, act.type) }]),
          sum: (acts) => comparison(tree, act.type, acts),
        };
      }),
    ];
  },
});

/** The numbers come from the passes, because the controller's cache can be behind etcd. */
function comparison(tree: SpanTree, verb: PodVerb, acts: readonly Pick<Act, 'span' | 'writes'>[]): Operation {
  const sets = new Map<string, { readonly wanted: number; readonly had: number }>();
  let isRefused = false;
  for (const { span } of acts) {
    const { wanted = 0, active = 0, acts: own = [] } = tree.facts(span, replicasSynced) ?? {};
    sets.set(span.object, { wanted, had: sets.get(span.object)?.had ?? active });
    isRefused ||= own.some((act) => 'pods' in act && act.pods.count < act.pods.tried);
  }
  const total = (field: 'wanted' | 'had'): number => [...sets.values()].reduce((sum, set) => sum + set[field], 0);
  const [wanted, had] = [total('wanted'), total('had')];
  const writes = acts.flatMap((act) => act.writes);
  const operation = podOperation(verb, writes);
  const left = (verb === 'create' ? wanted - had : had - wanted) - writes.length;
  const cells = [countCell('Wanted', wanted, 'pod'), countCell('Have', had, 'pod')];
  // More pods came or went between the passes.
  if (left < 0)
    return {
      ...operation,
      cells: [...cells, countCell(verb === 'create' ? 'Then loses' : 'Then gains', -left, 'pod'), ...operation.cells],
    };
  if (left > 0) {
    const note = isRefused ? `It tried to ${verb} more, but the API server refused.` : operation.note;
    return {
      ...operation,
      note,
      cells: [...cells, countCell(isRefused ? `It can only ${verb}` : `So it first ${verb}s`, writes.length, 'pod')],
    };
  }
  const existed = tree.source.objectAt(acts[0]?.span.object ?? '', tree.spans[0]?.startUs ?? 0) !== undefined;
  return {
    ...operation,
    did:
      sets.size > 1
        ? `${operation.did} for ${sets.size} ${acts[0] && tree.facts(acts[0].span, replicasSynced)?.kind}s`
        : operation.did,
    because: sets.size === 1 && (had > 0 || existed) ? `it had ${had} and wants ${wanted}` : undefined,
    cells: [...cells, ...operation.cells],
  };
}
