// The one function from two versions of an object to the effects of that change. Pure.
import { isPodActive } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { matchesLabels } from '../../api/shared/selectors/selector.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { type ConfigUses, configUses } from '../../explain/view-model/config-uses.ts';
import { changedFields, fieldsBelow } from './changed-fields.ts';
import type { Effect } from './forecast-types.ts';
import type { Neighbours } from './neighbours.ts';
import { type ObjectChange, workloadEffects } from './workload-effects.ts';

const RULES: Readonly<Record<string, (change: ObjectChange) => readonly Effect[]>> = {
  'apps/v1 Deployment': workloadEffects,
  'apps/v1 StatefulSet': workloadEffects,
  'apps/v1 DaemonSet': workloadEffects,
  'apps/v1 ReplicaSet': workloadEffects,
  'v1 ReplicationController': workloadEffects,
  'batch/v1 Job': jobEffects,
  'batch/v1 CronJob': jobEffects,
  'v1 Pod': podEffects,
  'v1 ConfigMap': configEffects,
  'v1 Secret': configEffects,
  'v1 Service': serviceEffects,
  'v1 PersistentVolumeClaim': claimEffects,
};

/**
 * Both versions are as the server stores them, with defaults. `around` is the cluster before the change. Empty if
 * nothing changes.
 */
export function effectsOf(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  around: Neighbours,
): readonly Effect[] {
  if (before === undefined || after === undefined) {
    const only = before ?? after;
    return only === undefined
      ? []
      : [{ type: only === after ? 'creates' : 'deletes', kind: only.kind, name: only.metadata.name }];
  }
  const fields = changedFields(before, after);
  if (fields.length === 0) return [];
  const effects = RULES[`${after.apiVersion} ${after.kind}`]?.({ before, after, fields, around }) ?? [];
  return effects.length > 0 ? effects : [{ type: 'changes', fields }];
}

function jobEffects({ after, fields, around }: ObjectChange): readonly Effect[] {
  const template = fieldsBelow(fields, 'spec', 'jobTemplate');
  const effects: Effect[] = template.length > 0 ? [{ type: 'changesNextJobs', fields: template }] : [];
  if (fieldsBelow(fields, 'spec', 'suspend').length === 0) return effects;
  if (valueAt(after, ['spec', 'suspend']) !== true) return [{ type: 'resumes' }, ...effects];
  const count = around.podsOf(after).length;
  return [{ type: 'suspends' }, ...(count > 0 ? [{ type: 'removesPods', count } as const] : effects)];
}

/** An init container that has finished does not run again. */
function podEffects({ after, fields: all }: ObjectChange): readonly Effect[] {
  const pod = after as Pod;
  const sibling = (field: (typeof all)[number], name: string): unknown => valueAt(pod, [...field.slice(0, -1), name]);
  const fields = all.filter(
    (each) => each[3] === 'image' && (each[1] === 'containers' || sibling(each, 'restartPolicy') === 'Always'),
  );
  if (fields.length === 0 || !isPodActive(pod) || pod.status.phase !== 'Running') return [];
  return [{ type: 'restartsContainers', containers: fields.map((field) => String(sibling(field, 'name'))), fields }];
}

function configEffects({ before, after, around }: ObjectChange): readonly Effect[] {
  const keys = ['data', 'binaryData'].flatMap((part) =>
    [before, after]
      .flatMap((version) => Object.keys(valueAt(version, [part]) ?? {}))
      .filter((key) => valueAt(before, [part, key]) !== valueAt(after, [part, key])),
  );
  const { name, namespace = '' } = after.metadata;
  const source = { kind: after.kind === 'Secret' ? 'secret' : 'configmap', name, keys } as const;
  const uses = around.podsBeside(after).map((pod) => ({ pod, ...configUses(pod, source) }));
  const effect = (type: 'keepsOldValue' | 'updatesFiles', applies: (use: ConfigUses) => boolean): readonly Effect[] => {
    const all = uses.filter(applies).map(({ pod }) => ({ ...around.workloadOf(pod), namespace }));
    const users = [...new Map(all.map((user) => [`${user.kind}/${user.name}`, user])).values()];
    return users.length === 0 ? [] : [{ type, users }];
  };
  return [
    ...effect('keepsOldValue', ({ variables, frozen }) => variables.length + frozen.length > 0),
    ...effect('updatesFiles', ({ files }) => files.length > 0),
  ];
}

function serviceEffects({ after, fields, around }: ObjectChange): readonly Effect[] {
  const { selector = {}, type = 'ClusterIP' } = (after as Service).spec;
  const effects: Effect[] =
    fieldsBelow(fields, 'spec', 'type').length > 0 ? [{ type: 'changesServiceType', to: type }] : [];
  if (fieldsBelow(fields, 'spec', 'selector').length === 0 || Object.keys(selector).length === 0) return effects;
  const count = around.podsBeside(after).filter(({ metadata }) => matchesLabels(selector, metadata.labels)).length;
  return [{ type: 'selectsPods', count }, ...effects];
}

function claimEffects({ after, fields }: ObjectChange): readonly Effect[] {
  return fieldsBelow(fields, 'spec', 'resources', 'requests', 'storage').map((field) => ({
    type: 'resizesClaim',
    to: String(valueAt(after, field)),
  }));
}
