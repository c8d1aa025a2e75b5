// The decisions about ResourceClaims and tainted devices.
import { deviceTaintText } from '../../../api/resource/allocation/taints.ts';
import { type DeviceId, deviceKey, type DeviceTaint } from '../../../api/resource/types.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { decisionType } from '../../../base/sim/decision.ts';

interface Tainted {
  readonly pod: string;
  readonly device: DeviceId;
  readonly taint: DeviceTaint;
}

function sawTaint({ pod, device, taint }: Tainted): string {
  return `device ${deviceKey(device)} of pod ${pod} has the taint ${deviceTaintText(taint)}`;
}

export const deviceTaintTolerated = decisionType<Tainted & { seconds: number }>(
  'device-taint.wait',
  'waits',
  (facts) => ({
    saw: sawTaint(facts),
    decided: `its claim tolerates that for another ${facts.seconds} s`,
  }),
);

export const evictedFromDevice = decisionType<Tainted>('device-taint.evict', 'acted', (facts) => ({
  did: `evicted pod ${facts.pod}`,
  because: `its device has the taint ${deviceTaintText(facts.taint)}`,
  saw: sawTaint(facts),
  decided: 'delete the pod',
  wrote: `deleted pod ${facts.pod}`,
}));

export const taintRuleReported = decisionType<{ name: string; message: string }>(
  'device-taint.report',
  'acted',
  ({ name, message }) => ({
    saw: message || 'the rule affects no pod',
    decided: 'update its status',
    wrote: `status of ${name}`,
  }),
);

export const deviceClaimsCreated = decisionType<{ pod: string; claims: readonly string[] }>(
  'resource-claim.create',
  'acted',
  ({ pod, claims }) => {
    const wrote = listed(claims.map((name) => `ResourceClaim ${name}`));
    return {
      did: `created ${wrote} for pod ${pod}`,
      saw: `pod ${pod} names a ResourceClaimTemplate`,
      decided: 'give it a claim of its own',
      wrote,
    };
  },
);

export const devicesAwaited = decisionType<string>('resource-claim.wait', 'waits', (key) => ({
  saw: `the pod has a node, but claim ${key} has no devices`,
  decided: 'wait',
}));

export const deviceClaimsReserved = decisionType<readonly string[]>('resource-claim.reserve', 'acted', (keys) => ({
  saw: 'the pod has its claims',
  decided: 'reserve them for it',
  wrote: keys.join(', '),
}));

export const reservationsRemoved = decisionType<{ name: string; users: number }>(
  'resource-claim.unreserve',
  'acted',
  ({ name, users }) => ({
    saw: `claim ${name} is in use by ${counted(users, 'pod')}`,
    decided: 'remove the reservations of pods that are done',
    wrote: `status of ${name}`,
  }),
);

export const deviceClaimDeleted = decisionType<string>('resource-claim.delete', 'acted', (name) => ({
  did: `deleted ResourceClaim ${name}`,
  because: 'its pod is done',
  decided: 'delete it',
  wrote: `deleted ${name}`,
}));

export const devicesFreed = decisionType<{ name: string; devices: number }>(
  'resource-claim.free',
  'acted',
  ({ name, devices }) => ({
    did: `freed ${counted(devices, 'device')} of ResourceClaim ${name}`,
    saw: 'no pod uses the claim',
    decided: 'free its devices',
    wrote: `status and finalizer of ${name}`,
  }),
);
