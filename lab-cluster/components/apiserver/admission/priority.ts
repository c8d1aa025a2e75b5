// Priority: sets a pod's priority, the number that the scheduler compares, from its priority class. Models
// plugin/pkg/admission/priority.
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { type PriorityClass, priorityClasses } from '../../../api/scheduling/priority-class/kind.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { type Editable, writable } from '../../../api/shared/object/writable.ts';
import { registryKey } from '../storage/registry-key.ts';
import { type AdmissionEnv, type AdmissionPlugin, type AdmissionRequest, writes } from './plugin.ts';
import { ruleSource } from './decisions.ts';

export const priority: AdmissionPlugin = {
  name: 'Priority',
  plurals: ['pods', 'priorityclasses'],
  handles: (request) =>
    (request.operation === 'CREATE' || request.operation === 'UPDATE') &&
    (writes(request, pods) || (writes(request, priorityClasses) && request.object.globalDefault === true)),
  mutate: (request, env) => {
    if (!writes(request, pods)) return undefined;
    return request.operation === 'CREATE' ? resolve(request, env) : keep(request);
  },
  validate: (request, env) => {
    if (request.kind.collection !== 'priorityclasses') return undefined;
    const present = globalDefault(env);
    const { name } = request.object.metadata;
    if (present === undefined || (request.operation === 'UPDATE' && present.metadata.name === name)) return undefined;
    const why = `PriorityClass ${present.metadata.name} is already marked as default. Only one default can exist`;
    return forbiddenStatus(request.kind, request.name, why);
  },
};

function resolve(
  { object: { spec }, kind: named, name, detail }: AdmissionRequest<Pod>,
  env: AdmissionEnv,
): Status | undefined {
  const draft = writable(spec);
  const requested = spec.priorityClassName ?? '';
  const found =
    requested === ''
      ? globalDefault(env)
      : env.cache.get(priorityClasses, registryKey(priorityClasses, undefined, requested));
  if (found === undefined && requested !== '')
    return forbiddenStatus(named, name, `no PriorityClass with name ${requested} was found`);
  if (found !== undefined) draft.priorityClassName = found.metadata.name;
  const computed = found?.value ?? 0;
  if (spec.priority !== undefined && spec.priority !== null && spec.priority !== computed) {
    const why = `the integer value of priority (${spec.priority}) must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`;
    return forbiddenStatus(named, name, why);
  }
  if (found !== undefined && spec.priority !== computed)
    detail.noteAct({ type: 'priority', by: ruleSource(found), value: computed, isDefault: requested === '' });
  draft.priority = computed;
  const policy = (
    found === undefined ? 'PreemptLowerPriority' : found.preemptionPolicy
  ) as Pod['spec']['preemptionPolicy'];
  if (policy === undefined) return undefined;
  if (spec.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy) {
    const why = `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${policy} from the given PriorityClass name`;
    return forbiddenStatus(named, name, why);
  }
  draft.preemptionPolicy = policy;
  return undefined;
}

/** Clients may replace a pod by a manifest without a priority. The pod then keeps its priority. */
function keep({ object, oldObject }: AdmissionRequest<Pod>): undefined {
  if (oldObject === undefined || object === oldObject) return;
  const pod: Editable<Pod> = object;
  const { priority: number, preemptionPolicy } = oldObject.spec;
  const lacksNumber = pod.spec.priority === undefined && number !== undefined;
  const lacksPolicy = pod.spec.preemptionPolicy === undefined && preemptionPolicy !== undefined;
  if (!lacksNumber && !lacksPolicy) return;
  const spec = {
    ...pod.spec,
    ...(lacksNumber ? { priority: number } : {}),
    ...(lacksPolicy ? { preemptionPolicy } : {}),
  };
  pod.spec = spec;
}

/**
 * Returns the global default class, or the one with the lowest value if there are several. Clusters have few classes,
 * so a search is fast.
 */
function globalDefault({ cache }: AdmissionEnv): PriorityClass | undefined {
  const classes = cache.of(priorityClasses);
  if (!classes.some(isDefault)) return undefined;
  const marked = classes.list(undefined, isDefault);
  let least = marked[0];
  for (const one of marked) if ((one.value ?? 0) < (least?.value ?? 0)) least = one;
  return least;
}

function isDefault(one: PriorityClass): boolean {
  return one.globalDefault === true;
}
