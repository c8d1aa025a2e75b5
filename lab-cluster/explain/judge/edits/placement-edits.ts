// The edits with which a pending pod fits the node that has the fewest objections to it.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { milliValue, spellMilli } from '../../../api/shared/quantities/quantity.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { RejectionFact } from '../../../components/scheduler/rejection-types.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { allPodsOf } from '../owned-pods.ts';
import type { FailingPod } from './edit-types.ts';

const MAX_NODES = 20;
const DEFAULT_SCHEDULER = 'default-scheduler';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
/** Kubernetes sets these while a node is unwell or is the control plane, so tolerating them repairs nothing. */
const SYSTEM_TAINT = /^node(?:-role)?\.kubernetes\.io\//;
/** Requests are lowered to a multiple of 50m CPU and 16Mi of memory. */
const STEPS: Readonly<Record<string, number>> = { cpu: 50, memory: 16 * 2 ** 20 * 1000 };

export function placementEdits(failing: FailingPod): readonly FieldEdit[] {
  const { cause, pod, workload, source } = failing;
  if (cause.field[0] === 'nodeName') return [{ op: 'remove', path: [...workload.path, 'spec', 'nodeName'] }];
  if ((pod.spec.schedulerName ?? DEFAULT_SCHEDULER) !== DEFAULT_SCHEDULER && source.rejectedNodes(pod).length === 0)
    return [{ op: 'remove', path: [...workload.path, 'spec', 'schedulerName'] }];
  const nodes = source.list<KubeNode>('nodes');
  const rejected = source.rejectedNodes(pod).toSorted((a, b) => a.lastingFacts.length - b.lastingFacts.length);
  const plans = rejected.slice(0, MAX_NODES).flatMap(({ name, lastingFacts }) => {
    const node = nodes.find(({ metadata }) => metadata.name === name);
    const taints = lastingFacts.filter(({ type }) => type === 'taint');
    const steps =
      node === undefined ? [] : lastingFacts.map((fact) => editsAgainst(fact, node, failing, taints.indexOf(fact)));
    if (steps.length === 0 || steps.some((edits) => edits.length === 0)) return [];
    const edits = steps.flat();
    // It is better to add or correct something than to give up one of the user's rules.
    return { edits, cost: edits.length + edits.filter(({ op }) => op === 'remove').length };
  });
  return plans.toSorted((a, b) => a.cost - b.cost)[0]?.edits ?? [];
}

/** Empty if no edit of the pod removes this objection. */
function editsAgainst(
  fact: RejectionFact,
  node: KubeNode,
  failing: FailingPod,
  taintIndex: number,
): readonly FieldEdit[] {
  const { spec, path, containers } = failing.workload;
  const inSpec = (...steps: Path): Path => [...path, 'spec', ...steps];
  const remove = (...steps: Path): readonly FieldEdit[] => [{ op: 'remove', path: inSpec(...steps) }];
  switch (fact.type) {
    case 'taint': {
      const { key, value, effect } = fact.taint;
      const toleration = value ? { key, operator: 'Equal', value, effect } : { key, operator: 'Exists', effect };
      const index = (spec.tolerations?.length ?? 0) + taintIndex;
      return SYSTEM_TAINT.test(key) ? [] : [{ op: 'set', path: inSpec('tolerations', index), value: toleration }];
    }
    case 'node-labels':
      return fact.field === 'affinity'
        ? remove('affinity', 'nodeAffinity', REQUIRED)
        : selectorEdits(failing.workload, node);
    case 'resource':
      return requestEdits(fact, failing);
    case 'own-anti-affinity':
      return [
        {
          op: 'set',
          path: inSpec('affinity', 'podAntiAffinity'),
          value: { [REQUIRED.replace('required', 'preferred')]: preferredTerms(spec) },
        },
      ];
    case 'pod-affinity':
      return remove('affinity', 'podAffinity', REQUIRED);
    case 'spread-label':
    case 'skew': {
      const index =
        spec.topologySpreadConstraints?.findIndex(({ topologyKey }) => topologyKey === fact.topologyKey) ?? -1;
      return index < 0
        ? []
        : [
            {
              op: 'set',
              path: inSpec('topologySpreadConstraints', index, 'whenUnsatisfiable'),
              value: 'ScheduleAnyway',
            },
          ];
    }
    case 'host-port':
      return containers.flatMap(({ container: { ports = [] }, path: own }) => {
        const index = ports.findIndex(({ hostPort }) => hostPort === fact.port);
        return index < 0 || spec.hostNetwork === true
          ? []
          : { op: 'remove', path: [...own, 'ports', index, 'hostPort'] };
      });
    default:
      return [];
  }
}

function preferredTerms({ affinity }: Workload['spec']): readonly unknown[] {
  const { [REQUIRED]: required = [], preferredDuringSchedulingIgnoredDuringExecution: preferred = [] } =
    affinity?.podAntiAffinity ?? {};
  return [...preferred, ...required.map((podAffinityTerm) => ({ weight: 100, podAffinityTerm }))];
}

/** A misspelt key or value gets the node's spelling. A label that the node lacks is no longer asked for. */
function selectorEdits(
  { spec: { nodeSelector = {} }, path }: Workload,
  { metadata: { labels = {} } }: KubeNode,
): readonly FieldEdit[] {
  return Object.entries(nodeSelector).flatMap(([key, value]): readonly FieldEdit[] => {
    const at = [...path, 'spec', 'nodeSelector', key];
    const actual = labels[key];
    if (actual === value) return [];
    if (actual !== undefined && nearestName(value, [actual]) !== undefined)
      return [{ op: 'set', path: at, value: actual }];
    const keysWithValue = Object.keys(labels).filter((each) => labels[each] === value);
    const meant = nearestName(key, keysWithValue);
    return [meant === undefined ? { op: 'remove', path: at } : { op: 'rename', path: at, key: meant }];
  });
}

/** The container with the largest request asks for so much less that all pods of the workload fit on the node. */
function requestEdits(
  { resource, requested, free }: RejectionFact & { type: 'resource' },
  failing: FailingPod,
): readonly FieldEdit[] {
  const { pod, workload, source } = failing;
  const requestOf = (name: string): number =>
    milliValue(pod.spec.containers.find((each) => each.name === name)?.resources?.requests?.[resource]);
  const [largest] = workload.containers.toSorted((a, b) => requestOf(b.container.name) - requestOf(a.container.name));
  const step = STEPS[resource];
  if (largest === undefined || step === undefined) return [];
  const sharing = workload.object.kind === 'DaemonSet' ? 1 : Math.max(1, allPodsOf(source, workload.object).length);
  const room = free / sharing - (requested - requestOf(largest.container.name));
  const value = spellMilli(resource, Math.floor(room / step) * step);
  return room < step ? [] : [{ op: 'set', path: [...largest.path, 'resources', 'requests', resource], value }];
}
