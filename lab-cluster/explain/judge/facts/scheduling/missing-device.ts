// Says why a ResourceClaim or a pod gets no device: before the pod has a node, and when its kubelet cannot prepare the
// device.
import { podCondition } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { classesByResource, extendedClaimOf } from '../../../../api/resource/allocation/extended-resources.ts';
import { resourceClaimName, resourceClaimNames, usesDevices } from '../../../../api/resource/pod-claims.ts';
import { allocatedDevices, type ResourceClaim } from '../../../../api/resource/types.ts';
import { nearestName } from '../../../../api/shared/names/nearest-name.ts';
import { nameIn, reports } from '../../kubernetes-messages.ts';
import { newestEvent } from '../../object-events.ts';
import { defineQuestion, type ExplainedCause, type WhySource } from '../../question.ts';
import { deviceCauses } from '../../wording/devices.ts';
import { inState } from '../../wording/shared.ts';
import { deviceShortage } from './device-shortage.ts';

export function missingDevice(pod: Pod, source: WhySource): ExplainedCause | undefined {
  const { message = '' } = podCondition(pod, 'PodScheduled') ?? {};
  const isRejected = reports(message, 'devices-unallocated');
  if (!isRejected && !usesDevices(pod)) return undefined;
  const absent = absentClaim(pod, source);
  if (absent !== undefined) return absent;
  const claims = claimsOfPod(pod, source);
  const awaited = claims.flatMap(allocatedDevices).find(({ bindingConditions }) => bindingConditions);
  // Like the scheduler, the judge gives a start ten minutes.
  if (awaited !== undefined && pod.status.nominatedNodeName)
    return { ...deviceCauses.awaitsBinding(awaited), cause: 'starting' };
  const shared = claims.find(({ status }) => status.allocation?.nodeSelector && status.reservedFor);
  if (shared !== undefined && reports(message, 'devices-elsewhere')) {
    const users = shared.status.reservedFor?.map(({ name }) => name) ?? [];
    return deviceCauses.sharedElsewhere({ sharedName: shared.metadata.name, users, message });
  }
  if (!isRejected) return undefined;
  const extended = extendedClaimOf(pod, classesByResource(pod, source.list('deviceclasses'))).claim;
  return deviceShortage([...claims.filter(({ status }) => status.allocation === undefined), extended], source);
}

export function unpreparedDevice(pod: Pod, source: WhySource): ExplainedCause | undefined {
  if (!usesDevices(pod) || podCondition(pod, 'PodReadyToStartContainers')?.status === 'True') return undefined;
  const message = newestEvent(source, pod, ['FailedPrepareDynamicResources'])?.message?.replace(
    /^.*dynamic resources: /,
    '',
  );
  if (message === undefined) return undefined;
  const driver = nameIn(message, 'driver-unregistered');
  if (driver !== undefined) return deviceCauses.driverUnregistered({ driver, nodeName: pod.spec.nodeName });
  const open = claimsOfPod(pod, source).find(({ status }) => status.allocation === undefined);
  const bypassed = open && deviceCauses.schedulerBypassed({ openName: open.metadata.name });
  return absentClaim(pod, source) ?? bypassed ?? deviceCauses.unprepared({ message });
}

function claimsOfPod(pod: Pod, source: WhySource): readonly ResourceClaim[] {
  const names = resourceClaimNames(pod);
  return source
    .list<ResourceClaim>('resourceclaims', pod.metadata.namespace)
    .filter(({ metadata }) => names.includes(metadata.name));
}

function absentClaim(pod: Pod, source: WhySource): ExplainedCause | undefined {
  for (const entry of pod.spec.resourceClaims ?? []) {
    const own = resourceClaimName(pod, entry);
    const [kind, name] =
      own === undefined ? ['ResourceClaimTemplate', entry.resourceClaimTemplateName ?? ''] : ['ResourceClaim', own];
    const existing = source.list(`${kind.toLowerCase()}s`, pod.metadata.namespace).map(({ metadata }) => metadata);
    const found = existing.find((metadata) => metadata.name === name);
    if (found === undefined) {
      const near = nearestName(
        name,
        existing.map((metadata) => metadata.name),
      );
      return deviceCauses.claimMissing({ kind, name, near });
    }
    if (found.deletionTimestamp !== undefined) return deviceCauses.claimLeaving({ kind, name });
    if (own !== undefined) continue;
    const refusal = newestEvent(source, pod, ['FailedResourceClaimCreation'])?.message?.split(
      'create ResourceClaim : ',
    )[1];
    if (refusal === undefined) return { ...deviceCauses.claimNotCreated(), cause: 'controller-pending' };
    return deviceCauses.claimRejected({ refusal, metadata: pod.metadata });
  }
  return undefined;
}

export const deviceClaimPending = defineQuestion<ResourceClaim>({
  kinds: ['ResourceClaim'],
  cause: 'device-claim-invalid',
  answer(claim, source) {
    if (claim.status.allocation !== undefined) return undefined;
    const { namespace, name } = claim.metadata;
    const isAwaited = source
      .list<Pod>('pods', namespace)
      .some((pod) => !pod.spec.nodeName && resourceClaimNames(pod).includes(name));
    const shortage = isAwaited ? deviceShortage([claim], source) : undefined;
    if (shortage !== undefined) return inState('pending', shortage);
    return { ...inState('pending', deviceCauses.claimUnused()), type: 'harmless' };
  },
});
