// Reads from the stored history when a Service had no ready endpoint, and when a workload fell below its autoscaler.
import type { Service } from '../../../../api/core/service/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import { itemsAt } from '../../../../manifests/project/release.ts';
import { isDown } from '../../../../explain/judge/settled/workload-state.ts';
import { workloadCounts } from '../../../../explain/view-model/workload-counts.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import { isPrunedInRace, type ObjectChange } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { storeKeyOf } from '../../../runner/waiting.ts';
import { idOf, isWell, survivesIn } from '../../watch/snapshot.ts';
import { titlesOf } from '../../watch/words.ts';
import { NO_ADVICE, safe } from '../../../../base/text/repair-harm.ts';
import { nameKey, objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';

export function downtime(observed: Observed): readonly Finding[] {
  const gaps = gapsIn(observed);
  const all = [...observed.changes.values()].flatMap((change) => {
    const timeUs =
      change.name.kind === 'Service' ? gaps.get(`${change.name.namespace}/${change.name.name}`) : undefined;
    return timeUs === undefined ? dipOf(change, observed) : gapOf(change, timeUs, observed);
  });
  // One workload often has several Services.
  return [...grouped(all, ({ reason, others = [] }) => [reason + others.map(nameKey).join()]).values()].flatMap(
    ([first, ...rest]) => {
      const more = rest.flatMap(({ object }) => (object ? objectNameOf(object) : []));
      if (first === undefined || more.length === 0) return first ?? [];
      return {
        ...first,
        text: `${first.text} The same goes for ${titlesOf(more)}.`,
        others: [...(first.others ?? []), ...more],
      };
    },
  );
}

/** `namespace/name` of a Service → when it lost its last ready endpoint. */
function gapsIn({ cluster, before, after }: Observed): ReadonlyMap<string, number> {
  const { store } = cluster.parts;
  const slices = new Map(before.model.around.ofKind('EndpointSlice').map((each) => [storeKeyOf(cluster, each), each]));
  const serviceOf = ({ metadata }: KubeObject): string =>
    `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`;
  const isReady = (slice: KubeObject): boolean =>
    itemsAt(slice, ['endpoints']).some((each) => valueAt(each, ['conditions', 'ready']) !== false);
  const serving = new Set([...slices.values()].filter(isReady).map(serviceOf));
  const gaps = new Map<string, number>();
  const writes = store
    .changesSince(before.revision)
    .filter(({ plural, revision }) => plural === 'endpointslices' && revision <= after.revision);
  for (const { object: key, next, revision } of writes) {
    const slice = next ?? slices.get(key);
    if (next === undefined) slices.delete(key);
    else slices.set(key, next);
    const service = slice === undefined ? '' : serviceOf(slice);
    if ([...slices.values()].some((each) => serviceOf(each) === service && isReady(each)) || !serving.delete(service))
      continue;
    gaps.set(service, store.versionsOf(key).find((each) => each.revision === revision)?.timeUs ?? before.timeUs);
  }
  return gaps;
}

function gapOf(
  { before: old, after: object, next, fields }: ObjectChange,
  timeUs: number,
  observed: Observed,
): readonly Finding[] {
  const { before, after } = observed;
  if (old === undefined || object === undefined || next === undefined || !isWell(before.rulings.get(idOf(old))))
    return [];
  const behind = before.model.linksOf(old).flatMap(({ role, targets }) => (role === 'selects' ? targets : []));
  const [first] = behind;
  const now = after.rulings.get(idOf(object));
  if (first === undefined || behind.every(isDown) || valueAt(object, ['spec', 'selector']) === undefined) return [];
  const others = [...new Set(behind)].map(objectNameOf);
  const finding = { kind: 'unavailable', object, others, subjects: others, timeUs } as const;
  if (now?.ruling.state === 'off')
    return [
      {
        ...finding,
        reason: 'scaled-to-zero',
        text: `${titleOf(object)} has no pods any more, because they are scaled to zero.`,
      },
    ];
  // If the Service never recovers, the run of the new version already reports it.
  const { namespace } = object.metadata;
  const selected = after.model.around.selected(namespace, { matchLabels: (object as Service).spec.selector ?? {} });
  if (!isWell(now) || selected.length === 0) return [];
  const start = `${titleOf(object)} has no ready pod for a while`;
  const fails = !behind.every(pausesInEveryUpdate);
  const gone = [old, ...behind].filter((each) => !survivesIn(after, each));
  if (gone.length > 0 && gone.every((each) => isPrunedInRace(each, observed.steps)))
    return [
      {
        ...finding,
        reason: 'owner-changed',
        text: `${start} if the old owner prunes ${titlesOf(gone)} before the new one takes over.`,
      },
    ];
  if (gone[0] !== undefined) {
    const text = `${start}: the change deletes ${titlesOf(gone)} before a replacement is ready.`;
    const advice = safe('Add the new object under another name first, and remove the old one in a later change');
    return [
      { ...finding, reason: 'deleted-first', text, advice, fails, at: { object: objectNameOf(gone[0]), path: [] } },
    ];
  }
  const selector = fieldsBelow(fields, 'spec', 'selector');
  if (selector.length > 0) {
    const advice = safe('Deploy the pods with the new labels first, and change the selector in a later change');
    return [
      {
        ...finding,
        reason: 'selector-changed',
        fields: selector,
        text: `${start}: its new selector matches none of the running pods.`,
        advice,
        fails,
      },
    ];
  }
  const ports = fieldsBelow(fields, 'spec', 'ports').filter(
    (field) => typeof valueAt(object, field) === 'string' && field.at(-1) === 'targetPort',
  );
  if (ports.length > 0)
    return [
      {
        ...finding,
        reason: 'port-renamed',
        fields: ports,
        text: `${start}: the running pods lack its new targetPort.`,
      },
    ];
  if (
    !behind.some((each) => fieldsBelow(observed.changes.get(idOf(each))?.fields ?? [], 'spec', 'template').length > 0)
  )
    return [];
  const text = `${start}: ${titleOf(first)} stops its old pods before new ones are ready${fails ? '' : ', as in each of its updates'}.`;
  return [{ ...finding, reason: 'update-strategy', text, at: { object: objectNameOf(first), path: [] } }];
}

function pausesInEveryUpdate(workload: KubeObject): boolean {
  const { wanted } = workloadCounts(workload);
  if (workload.kind !== 'Deployment') return wanted <= 1;
  const most = valueAt(workload, ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']);
  return valueAt(workload, ['spec', 'strategy', 'type']) === 'Recreate' || most === '100%' || Number(most) >= wanted;
}

/** A removed `replicas` gets its default of 1, until the autoscaler next acts. */
function dipOf({ step, after: object, previous, next, fields }: ObjectChange, { after }: Observed): readonly Finding[] {
  if (step?.type !== 'updated' || object === undefined) return [];
  const field = ['spec', 'replicas'];
  if (fieldsBelow(fields, ...field).length === 0) return [];
  const [from, to] = [Number(valueAt(step.before, field)), Number(valueAt(step.after, field))];
  const scaler = after.model.around
    .ofKind('HorizontalPodAutoscaler')
    .find((each) => after.model.linksOf(each).some(({ targets }) => targets.includes(object)));
  if (scaler === undefined || !(to < from) || to === 0) return [];
  const isRemoved = valueAt(previous, field) !== undefined && valueAt(next, field) === undefined;
  const isBelowMinimum = to < Number(valueAt(scaler, ['spec', 'minReplicas']) ?? 1);
  if (!isRemoved && !isBelowMinimum) return [];
  return [
    {
      kind: 'unavailable',
      reason: 'replicas-reset',
      object,
      fields: [field],
      others: [objectNameOf(scaler)],
      text: `${titleOf(object)} drops from ${from} to ${counted(to, 'pod')} until ${titleOf(scaler)} scales it up, because ${isRemoved ? 'removing replicas resets it' : 'its manifest sets replicas'}.`,
      advice: isRemoved ? safe('Deploy the autoscaler first, and remove replicas when the load is low') : NO_ADVICE,
      // With the same number in the old file, each earlier apply had this dip.
      fails: isRemoved && isBelowMinimum && valueAt(previous, field) !== to,
    },
  ];
}
