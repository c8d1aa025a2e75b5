// The sentences and repairs for pods and ResourceClaims that get no device.
import { type Wish, wishesOf } from '../../../api/resource/allocation/search.ts';
import type { Offer } from '../../../api/resource/allocation/supply.ts';
import type { DeviceConstraint, ResourceClaim } from '../../../api/resource/types.ts';
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { harmful, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import { reports } from '../kubernetes-messages.ts';
import type { ExplainedCause } from '../question.ts';
import { inNamespace } from '../words.ts';

const SHOW_DEVICES = 'kubectl get resourceslices -o yaml';

const INSTALL = 'Install the driver of these devices. The sample devices/gpu-driver.yaml has one for simulated GPUs';

interface Occupied {
  readonly wish: Wish;
  readonly devices: number;
  /** The claims that hold each device in use. */
  readonly held: readonly (readonly ResourceClaim[])[];
  readonly holders: readonly string[];
  readonly taints: readonly string[];
}

export const shortageCauses = defineCauses({
  noClass: ({ absent, near }: { absent: string; near: string | undefined }) => ({
    because: `DeviceClass ${absent} does not exist${near ? `; ${near} exists` : ''}`,
    next: near ? safe(`Correct deviceClassName to ${near}`) : safe(INSTALL),
  }),
  searchFails: ({ error }: { error: string }) => ({
    because: `the search for devices fails: ${error}`,
    next: reports(error, 'attribute-missing')
      ? inCluster('Correct the name, or test for it first with has(). See the attributes', SHOW_DEVICES)
      : inCluster('Compare the claim with the devices', SHOW_DEVICES),
  }),
  noAlternative: ({
    last,
    causes,
    names,
  }: {
    last: ExplainedCause | undefined;
    causes: ExplainedCause[];
    names: string[];
  }) => ({
    ...wordsOf(last),
    because: 'no entry of firstAvailable can be fulfilled',
    steps: causes.map((cause, index) => `Request ${names[index]}: ${wordsOf(cause).because}`),
  }),
  searchTimedOut: () => ({
    because: 'the search for devices timed out before it had tried all combinations',
    steps: [
      'Suitable devices may exist. kubelab stops after a fixed number of tries, so a real scheduler may get further',
    ],
    next: safe('Use fewer requests or narrower selectors, and put the strictest request first'),
  }),
  noCombination({ constraints }: { constraints: DeviceConstraint[] }) {
    const demands = constraints.map(({ matchAttribute, distinctAttribute }) =>
      matchAttribute ? `the same ${matchAttribute}` : `different values of ${distinctAttribute}`,
    );
    return {
      because: `no node has enough free devices ${constraints.length > 0 ? `with ${listed(demands)}` : 'for all requests together'}`,
      next: inCluster('Ask for less. See what each node has', SHOW_DEVICES),
    };
  },
  unreachable: ({ devices }: { devices: number }) => ({
    because: `no node can reach the ${counted(devices, 'matching device')}`,
    next: inCluster('See where they are', SHOW_DEVICES),
  }),
  tooFewOnOneNode: ({ wish, most }: { wish: Wish; most: number }) => ({
    because: `${requestText(wish) ?? 'it'} needs ${wish.request.count ?? 1} devices on one node, and no node has more than ${most}`,
    next: safe('Ask for fewer devices'),
  }),
  poolUnusable({
    problem,
    poolName,
  }: {
    problem: 'being updated' | 'invalid' | undefined;
    poolName: string | undefined;
  }) {
    const why =
      problem === 'invalid'
        ? 'repeats a name or lacks a counter'
        : 'does not have as many ResourceSlices as resourceSliceCount says';
    return {
      because: `the pool ${poolName} ${why}`,
      next: inCluster('Check what the driver has published', SHOW_DEVICES),
    };
  },
  takenOrTainted({ wish, devices, held, holders, taints }: Occupied) {
    const request = requestText(wish);
    const whole = devices === 1 ? 'it' : 'they';
    const some = ({ length }: readonly unknown[], one: string, many: string): string =>
      `${length === devices ? whole : length} ${length === 1 ? one : many}`;
    const obstacles = [
      ...(held.length > 0
        ? [
            `${some(held, 'is', 'are')} ${holders.length > 0 ? `in use by ${listed(holders, 3)}` : 'too large for the shared counters'}`,
          ]
        : []),
      ...(taints.length > 0 ? [`${some(taints, 'has', 'have')} the taint ${listed([...new Set(taints)])}`] : []),
    ];
    return {
      because: `the cluster has ${counted(devices, 'matching device')}${request === undefined ? '' : ` for ${request}`}, but ${obstacles.join(', and ')}`,
      next:
        taints.length > 0
          ? safe('Remove the taint, or add a toleration to the request')
          : harmful(
              'downtime',
              'Delete a pod that has a device, or add a node with more. A higher priority frees no device',
            ),
    };
  },
  noDriver: () => ({
    because: 'no driver has published any devices',
    steps: ['A driver runs on each node, and lists its devices in a ResourceSlice'],
    next: safe(INSTALL),
  }),
  selectorMatchesNothing: ({
    examples,
    owner,
    expression,
  }: {
    examples: Offer[];
    owner: string;
    expression: string;
  }) => ({
    because: `no device matches this selector of ${owner}: ${expression.trim().replace(/\s+/g, ' ')}`,
    steps: examples.map(describeOffer),
    next: inCluster('Compare it with the devices', SHOW_DEVICES),
  }),
  tooSmall({ requests, left }: { requests: Readonly<Record<string, string>> | undefined; left: readonly Offer[] }) {
    const amounts = Object.entries(requests ?? {}).map(([what, amount]) => `${amount} of ${what}`);
    return {
      because: `no matching device can give ${listed(amounts)}`,
      steps: left.slice(0, 1).map(describeOffer),
      next: safe('Lower or correct capacity.requests'),
    };
  },
});

/** Undefined if its claim has no other request. */
function requestText({ claim, name }: Wish): string | undefined {
  return wishesOf(claim).length > 1 ? `its request ${name}` : undefined;
}

function describeOffer({ id, device: { attributes = {}, capacity = {} } }: Offer): string {
  const facts = [
    ...Object.entries(capacity).map(([name, { value }]) => `${name}=${value}`),
    ...Object.entries(attributes).map(([name, value]) => `${name}=${Object.values(value).join()}`),
  ];
  return `For example, ${id.device} of the driver ${id.driver} has ${facts.length === 0 ? 'no attributes' : listed(facts, 6)}`;
}

export const deviceCauses = defineCauses({
  awaitsBinding: ({
    driver,
    bindingConditions,
    device,
  }: {
    driver: string;
    device: string;
    bindingConditions?: readonly string[];
  }) => ({
    because: `the scheduler is waiting for the driver ${driver} to report ${listed(bindingConditions ?? [])} for the device ${device}`,
    steps: ['After ten minutes, it frees the device and starts again'],
  }),
  sharedElsewhere: ({ sharedName, users, message }: { sharedName: string; users: string[]; message: string }) => ({
    because: `it shares ResourceClaim ${sharedName} with ${listed(users)}, and no node that has those devices can take it`,
    steps: [message.replace(/\. .*/s, '')],
    next: safe('For devices of its own, give the pod a ResourceClaimTemplate'),
  }),
  driverUnregistered: ({ driver, nodeName }: { driver: string; nodeName: string | undefined }) => ({
    because: `the driver ${driver} has not registered with the kubelet of ${nodeName}`,
    steps: ['The kubelet starts a pod only after the driver has prepared its devices'],
    next: inCluster('Check that a pod of the driver runs on that node', 'kubectl get pods -A -o wide'),
  }),
  schedulerBypassed: ({ openName }: { openName: string }) => ({
    because: `spec.nodeName bypasses the scheduler, so its ResourceClaim ${openName} gets no devices`,
    next: safe('Choose the node with a nodeSelector instead'),
  }),
  unprepared: ({ message }: { message: string }) => ({ because: `the kubelet cannot prepare its devices: ${message}` }),
  claimMissing: ({ kind, name, near }: { kind: string; name: string; near: string | undefined }) => ({
    because: `${kind} ${name} does not exist${near ? `; ${near} exists` : ''}`,
    next: near ? safe(`Correct the name to ${near}`) : safe(`Create the ${kind}, or correct the name`),
  }),
  claimLeaving: ({ kind, name }: { kind: string; name: string }) => ({
    because: `its ${kind} ${name} is being deleted`,
    next: safe('Create it again when it is gone'),
  }),
  claimUnused: () => ({ because: 'it gets its devices when the scheduler places a pod that uses it' }),
  claimNotCreated: () => ({ because: 'the controller manager has not created its ResourceClaim yet' }),
  claimRejected: ({ refusal, metadata }: { refusal: string; metadata: ObjectMeta }) => ({
    because: `the API server rejects its ResourceClaim: ${refusal.replace(/^.* is forbidden: /, '')}`,
    next: inCluster('See the claims and quotas', `kubectl get resourceclaims,quota${inNamespace(metadata)}`),
  }),
});
