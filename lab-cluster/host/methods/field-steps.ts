// Connects the steps of replays with the fields of manifests, in both directions.
import type { SpanId } from '../../base/sim/sim.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { fieldUses } from '../../cluster/observe/field-uses.ts';
import { flowSource } from '../../cluster/observe/flow-source.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import type { Actor } from '../../pictures/field-actors.ts';
import { valueSeenAt } from '../../manifests/fields/used-values.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import { check, isTexts, text } from './checks.ts';
import { defineMethod } from './method.ts';

const ACTIONS_SEARCHED = 100;
/** The newest change of an object may concern other fields, so a few earlier ones are searched too. */
const FLOWS_SEARCHED = 3;

/** The cursor asks about the same actions line after line. A flow no longer changes once it has its headline. */
const endedFlows = new WeakMap<Cluster, readonly Flow[]>();

export const usedFields = defineMethod({
  name: 'usedFields',
  params: {
    spans: check<readonly SpanId[]>(
      'a list of spans',
      (value) => Array.isArray(value) && value.every(Number.isInteger),
    ),
  },
  run: ({ cluster }, { spans }) => fieldUses(flowSource(cluster), spans),
});

/** The step of the object's newest replay in which one of the actors has used the field, or null. */
export const stepOfField = defineMethod({
  name: 'stepOfField',
  params: {
    object: text,
    path: check<FieldPath>('the path of a field', Array.isArray),
    actors: check<readonly Actor[]>('a list of components', isTexts),
  },
  run({ cluster }, { object, path, actors }): { readonly root: SpanId; readonly step: number } | null {
    const source = flowSource(cluster);
    const changes = cluster
      .actions(ACTIONS_SEARCHED)
      .filter(({ kind, root }) => kind === 'change' && cluster.userAction(root)?.objects.includes(object));
    for (const { root, startUs } of changes.slice(0, FLOWS_SEARCHED)) {
      const { steps } = rememberedFlow(cluster, root, startUs);
      const using = steps.find(({ spans }) =>
        fieldUses(source, spans).some(
          (use) => use.object === object && actors.includes(use.actor) && valueSeenAt(use, path) !== undefined,
        ),
      );
      const step =
        using ??
        steps.find(({ gates, objects }) => gates && objects.includes(object) && actors.includes('kube-apiserver'));
      if (step !== undefined) return { root, step: step.number };
    }
    return null;
  },
});

function rememberedFlow(cluster: Cluster, root: SpanId, startUs: number): Flow {
  const ended = endedFlows.get(cluster) ?? [];
  const known = ended.find((flow) => flow.root === root && flow.startUs === startUs);
  const flow = known ?? flowOf(cluster, root);
  if (known === undefined && flow.headline !== undefined)
    endedFlows.set(cluster, [flow, ...ended].slice(0, FLOWS_SEARCHED));
  return flow;
}
