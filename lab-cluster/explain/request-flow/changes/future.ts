// Says what future pods, claims and requests will meet after the user has written a rule or a piece of data that starts
// nothing.
import type { LimitRange } from '../../../api/core/limit-range/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ResourceQuota } from '../../../api/core/resource-quota/kind.ts';
import type { PriorityClass } from '../../../api/scheduling/priority-class/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { StorageClass } from '../../../api/storage/storage-class/kind.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { visitReferences } from '../../../components/apiserver/authz/pod-references.ts';
import { templateChange } from '../step-rules/workloads/template-change.ts';
import { pluralOf } from '../span-tree.ts';
import { say } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison, ObjectEdit } from './comparison.ts';

/** In a larger file, the workloads are the story. */
const MAX_WRITES = 10;

/** Returns the sentence for an object that exists after the action. */
type Rule<T extends KubeObject = never> = (edit: ObjectEdit<T>, comparison: Comparison) => string | undefined;

const RULES = new Map<string, Rule>([
  ['limitranges', limits],
  ['resourcequotas', quota],
  ['namespaces', podSecurity],
  ['priorityclasses', priority],
  ['storageclasses', storageClass],
  ['customresourcedefinitions', newKind],
  ['cronjobs', schedule],
  ['configmaps', unused],
  ['secrets', unused],
  ['serviceaccounts', unused],
  ['validatingadmissionpolicies', unboundPolicy],
  ['validatingadmissionpolicybindings', policyBinding],
]);

/** What no longer happens without an object. */
const ENDED_EFFECTS = new Map([
  ['resourcequotas', 'its limits no longer apply to new requests'],
  ['limitranges', 'new pods no longer get its defaults or bounds. Existing pods keep their resources'],
  ['poddisruptionbudgets', 'it no longer limits evictions'],
  ['horizontalpodautoscalers', 'its workload keeps the number of replicas that it has now'],
  ['serviceaccounts', 'its tokens stop working, and new pods that name it are refused'],
  ['priorityclasses', 'new pods that name it are refused. Existing pods keep their priority'],
  ['storageclasses', 'it provides no more volumes. Bound claims keep theirs'],
]);

export function futureChanges(comparison: Comparison): readonly Change[] {
  if (comparison.own.length > MAX_WRITES) return [];
  return comparison.own.flatMap((edit): readonly Change[] => {
    const rule = RULES.get(pluralOf(edit.object)) as Rule<KubeObject> | undefined;
    const text =
      edit.after && !edit.after.metadata.deletionTimestamp ? rule?.(edit, comparison) : removal(edit, comparison);
    const isUnused = rule === unused && edit.after !== undefined;
    const weight = isUnused ? 'remark' : 'effect';
    return text === undefined
      ? []
      : [
          {
            about: 'future',
            type: isUnused ? 'unused' : 'rule',
            weight,
            objects: [edit.object],
            sentence: say`${text}`,
          },
        ];
  });
}

function removal({ object, after }: ObjectEdit, comparison: Comparison): string | undefined {
  const effect = after ? undefined : ENDED_EFFECTS.get(pluralOf(object));
  return effect && `${comparison.title([object])} is gone, so ${effect}.`;
}

function amounts(values: Readonly<Record<string, string | number>> = {}): string {
  return listed(
    Object.entries(values).map(([name, amount]) =>
      name === 'pods' ? counted(Number(amount), 'pod') : `${amount} ${name}`,
    ),
    3,
  );
}

function limits({ last: { metadata, spec } }: ObjectEdit<LimitRange>): string | undefined {
  const item = spec.limits?.find(({ type }) => type === 'Container') ?? spec.limits?.[0];
  if (item === undefined) return undefined;
  const [name, defaults] = item.default ? ['limit', item.default] : ['request', item.defaultRequest];
  const bounds = [item.min && `at least ${amounts(item.min)}`, item.max && `at most ${amounts(item.max)}`]
    .filter(Boolean)
    .join(' and ');
  const rules = [
    defaults && `get a default ${name} of ${amounts(defaults)}`,
    bounds && `must ask for ${bounds}`,
  ].filter(Boolean);
  const subject = item.type === 'PersistentVolumeClaim' ? 'claims' : `${item.type.toLowerCase()}s`;
  return `New ${subject} in namespace ${metadata.namespace} ${rules.join(', and ') || `must meet LimitRange ${metadata.name}`}. Existing ones stay as they are.`;
}

function quota({ last: { metadata, spec, status } }: ObjectEdit<ResourceQuota>): string | undefined {
  const hard = Object.entries(spec?.hard ?? {});
  if (hard.length === 0) return undefined;
  const [full] = hard.find(([name, limit]) => compareQuantities(status?.used?.[name] ?? 0, limit) >= 0) ?? [];
  const scoped = spec?.scopes?.length || spec?.scopeSelector ? ' within the scopes of its quota' : '';
  const limit = `Namespace ${metadata.namespace} is now limited to ${amounts(spec?.hard)}${scoped}.`;
  if (full !== undefined)
    return `${limit} It already uses ${amounts({ [full]: status?.used?.[full] ?? 0 })}: nothing is deleted, but more is refused.`;
  const needed = hard.map(([name]) => name).filter((name) => /^(?:requests\.|limits\.)?(?:cpu|memory)$/.test(name));
  if (needed.length === 0) return `${limit} A request for more is refused.`;
  return `${limit} New pods need a value for ${listed(needed)}, or they are refused.`;
}

function podSecurity({ before, last: { metadata } }: ObjectEdit): string | undefined {
  const label = (mode: string): string => `pod-security.kubernetes.io/${mode}`;
  const mode = ['enforce', 'warn'].find(
    (each) => metadata.labels?.[label(each)] !== before?.metadata.labels?.[label(each)],
  );
  if (mode === undefined) return undefined;
  const level = metadata.labels?.[label(mode)] ?? 'privileged';
  if (level === 'privileged')
    return `Namespace ${metadata.name} now ${mode === 'warn' ? 'warns about' : 'enforces'} no Pod Security restrictions of its own.`;
  if (mode === 'warn')
    return `New pods in namespace ${metadata.name} get a warning if they miss the Pod Security level ${level}. A warning refuses nothing.`;
  return `New pods in namespace ${metadata.name} must meet the Pod Security level ${level}.${before ? ' Existing pods keep running.' : ''}`;
}

function priority({ last: { metadata, value, globalDefault } }: ObjectEdit<PriorityClass>): string {
  return `New pods that name PriorityClass ${metadata.name}${globalDefault ? ', or no class,' : ''} get the priority ${value}. Existing pods keep theirs.`;
}

function storageClass({ before, last }: ObjectEdit<StorageClass>): string | undefined {
  const [was, is] = [before, last].map(
    (each) => each?.metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
  );
  const title = `StorageClass ${last.metadata.name}`;
  if (was !== is)
    return `${title} is ${is ? 'now' : 'no longer'} a default for claims that name no class. Bound claims keep their volumes.`;
  return before ? undefined : `Claims can now ask for ${title}. By itself, a class creates no volume.`;
}

function newKind({ before, last }: ObjectEdit): string | undefined {
  const conditions = (valueAt(last, ['status', 'conditions']) ?? []) as readonly {
    readonly type: string;
    readonly status: string;
  }[];
  if (before || !conditions.some(({ type, status }) => type === 'Established' && status === 'True')) return undefined;
  return `The API server now stores and serves a new kind of object, ${String(valueAt(last, ['spec', 'names', 'kind']))}. Any behaviour needs a controller.`;
}

function schedule({ before, last }: ObjectEdit): string | undefined {
  const title = `CronJob ${last.metadata.name}`;
  const isChanged = (field: string): boolean => valueAt(before, ['spec', field]) !== valueAt(last, ['spec', field]);
  const [old, next] = [before, last].map((each) => valueAt(each, ['spec', 'jobTemplate']) as KubeObject | undefined);
  const edit = old && next && templateChange(old, next);
  if (edit) return `For the next Jobs of ${title}, ${edit}. Existing Jobs stay as they are.`;
  if (!isChanged('suspend') && !isChanged('schedule')) return undefined;
  if (valueAt(last, ['spec', 'suspend']) === true)
    return `${title} is suspended, so it creates no more Jobs. Existing Jobs go on.`;
  return `${title} now creates Jobs on the schedule ${String(valueAt(last, ['spec', 'schedule']))}.`;
}

function unused({ object, before, last }: ObjectEdit, comparison: Comparison): string | undefined {
  // Routes, controllers and helm read other Secrets without a pod's reference.
  const isForPods = last.kind !== 'Secret' || /^Opaque$|dockerc/.test(String(valueAt(last, ['type'])));
  if (!isForPods || before !== undefined) return undefined;
  const used = new Set<string>();
  for (const pod of comparison.after<Pod>('pods'))
    visitReferences(pod, (plural, name) => used.add(`${plural}/${pod.metadata.namespace}/${name}`));
  if (used.has(object)) return undefined;
  const title = comparison.title([object]);
  if (last.kind !== 'ServiceAccount') return `${title} is stored, but no pod refers to it yet.`;
  return `No pod runs as ${title} yet, and no token Secret is created. Its permissions come from bindings.`;
}

function unboundPolicy({ last: { metadata } }: ObjectEdit, comparison: Comparison): string | undefined {
  const isBound = comparison
    .after('validatingadmissionpolicybindings')
    .some((each) => valueAt(each, ['spec', 'policyName']) === metadata.name);
  return isBound ? undefined : `The policy ${metadata.name} checks no request yet, because no binding refers to it.`;
}

function policyBinding({ last }: ObjectEdit, { source, untilUs }: Comparison): string {
  const name = String(valueAt(last, ['spec', 'policyName']));
  if (!source.objectAt(`validatingadmissionpolicies/${name}`, untilUs))
    return `The binding checks nothing, because the policy ${name} does not exist.`;
  const denies = (valueAt(last, ['spec', 'validationActions']) as readonly string[]).includes('Deny');
  return `Matching requests that break the policy ${name} are now ${denies ? 'refused' : 'reported, but still allowed'}. Existing objects stay.`;
}
