// Turns requests such as `example.com/gpu: 1` into a claim, if a DeviceClass provides that resource.
// Models pkg/scheduler/framework/plugins/dynamicresources/extendeddynamicresources.go.
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { podRequests } from '../../core/pod/pod-resources.ts';
import type { Pod } from '../../core/pod/types.ts';
import { wholeValue } from '../../shared/quantities/quantity.ts';
import type { DeviceClass, DeviceRequest, ResourceClaim } from '../types.ts';

export const EXTENDED_CLAIM = 'resource.kubernetes.io/extended-resource-claim';

export interface ExtendedClaim {
  /** It is not stored yet, so it has only the beginning of its name. */
  readonly claim: ResourceClaim;
  readonly requestMappings: readonly {
    readonly containerName: string;
    readonly resourceName: string;
    readonly requestName: string;
  }[];
}

/** The name of the class for each such resource of the pod. Of several classes, the newest wins. */
export function classesByResource({ spec }: Pod, classes: Iterable<DeviceClass>): ReadonlyMap<string, string> {
  const requests = podRequests(spec);
  const createdMs = ({ metadata }: DeviceClass): number => parseDateMs(metadata.creationTimestamp ?? '');
  const found = new Map<string, string>();
  for (const { metadata, spec: own } of [...classes].sort(
    (a, b) => createdMs(a) - createdMs(b) || (a.metadata.name < b.metadata.name ? 1 : -1),
  )) {
    for (const resource of [own.extendedResourceName ?? '', `deviceclass.resource.kubernetes.io/${metadata.name}`])
      if (requests[resource]) found.set(resource, metadata.name);
  }
  return found;
}

export function extendedClaimOf(pod: Pod, classes: ReadonlyMap<string, string>): ExtendedClaim {
  const { name, namespace = '', uid } = pod.metadata;
  const requests: DeviceRequest[] = [];
  const requestMappings: ExtendedClaim['requestMappings'][number][] = [];
  for (const [resourceName, deviceClassName] of classes) {
    for (const { requestName, count, users } of portionsOf(pod, resourceName)) {
      requests.push({ name: requestName, exactly: { deviceClassName, allocationMode: 'ExactCount', count } });
      requestMappings.push(...users.map((containerName) => ({ containerName, resourceName, requestName })));
    }
  }
  const metadata = {
    name: `${name}-extended-resources-`,
    namespace,
    annotations: { [EXTENDED_CLAIM]: 'true' },
    ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid, controller: true }],
  };
  const devices = { requests: requests.sort((a, b) => (a.name < b.name ? -1 : 1)) };
  return {
    claim: {
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceClaim',
      metadata,
      spec: { devices },
      status: {},
    } as unknown as ResourceClaim,
    requestMappings,
  };
}

/** Init containers borrow the devices of containers that start later, and share one request for the rest. */
function portionsOf({ spec: { initContainers = [], containers } }: Pod, resource: string) {
  const all = [...initContainers, ...containers].map(
    ({ name, restartPolicy, resources: { requests = {} } = {} }, index) => ({
      index,
      requestName: `container-${index}-request-${Object.keys(requests).sort().indexOf(resource)}`,
      count: wholeValue(requests[resource]),
      users: [name],
      isLasting: index >= initContainers.length || restartPolicy === 'Always',
    }),
  );
  const lasting = all.filter(({ isLasting, count }) => isLasting && count > 0);
  const brief = all.filter(({ isLasting }) => !isLasting);
  for (const init of brief) {
    for (const lender of lasting) {
      if (lender.index < init.index || init.count <= 0) continue;
      lender.users.push(...init.users);
      init.count -= lender.count;
    }
  }
  const short = brief.filter(({ count }) => count > 0);
  const [largest] = short.toSorted((a, b) => b.count - a.count);
  return largest === undefined ? lasting : [...lasting, { ...largest, users: short.flatMap(({ users }) => users) }];
}
