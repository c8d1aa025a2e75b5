// The sentences and repairs for the causes that device-shortage.ts finds.
import type { Offer } from '../../../api/resource/allocation/supply.ts';
import type { DeviceConstraint, ResourceClaim } from '../../../api/resource/types.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { harmful, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import { reports } from '../kubernetes-messages.ts';
import type { ExplainedCause } from '../question.ts';

const SHOW_DEVICES = 'kubectl get resourceslices -o yaml';

const INSTALL = 'Install the driver of these devices. The sample devices/gpu-driver.yaml has one for simulated GPUs';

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
  noAlternative: ({ last, causes, names }: { last: ExplainedCause | undefined; causes: ExplainedCause[]; names: string[] }) => ({
    ...wordsOf(last),
    because: 'no entry of firstAvailable can be fulfilled',
    steps: causes.map((cause, index) => `Request ${names[index]}: ${wordsOf(cause).because}`),
  }),
  searchTimedOut: () => ({
    because: 'the search for devices timed out before it had tried all combinations',
    steps: ['Suitable devices may exist. kubelab stops after a fixed number of tries, so a real scheduler may get further'],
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
  unreachable({ devices }: { devices: number }) {
    const total = counted(devices, 'matching device');
    return { because: `no node can reach the ${total}`, next: inCluster('See where they are', SHOW_DEVICES) };
  },
  tooFewOnOneNode({ isOneOfMany, wishName, count, most }: { isOneOfMany: boolean; wishName: string; count: number; most: number }) {
    const subject = isOneOfMany ? `its request ${wishName}` : 'it';
    return {
      because: `${subject} needs ${count} devices on one node, and no node has more than ${most}`,
      next: safe('Ask for fewer devices'),
    };
  },
  poolUnusable({ problem, poolName }: { problem: 'being updated' | 'invalid' | undefined; poolName: string | undefined }) {
    const why =
      problem === 'invalid' ? 'repeats a name or lacks a counter' : 'does not have as many ResourceSlices as resourceSliceCount says';
    return { because: `the pool ${poolName} ${why}`, next: inCluster('Check what the driver has published', SHOW_DEVICES) };
  },
  takenOrTainted({
    isOneOfMany,
    wishName,
    devices,
    held,
    holders,
    taints,
  }: {
    isOneOfMany: boolean;
    wishName: string;
    devices: number;
    held: (readonly ResourceClaim[])[];
    holders: string[];
    taints: string[];
  }) {
    const subject = isOneOfMany ? `its request ${wishName}` : 'it';
    const total = counted(devices, 'matching device');
    const whole = devices === 1 ? 'it' : 'they';
    const some = ({ length }: readonly unknown[], one: string, many: string): string =>
      `${length === devices ? whole : length} ${length === 1 ? one : many}`;
    const obstacles = [
      ...(held.length > 0
        ? [`${some(held, 'is', 'are')} ${holders.length > 0 ? `in use by ${listed(holders, 3)}` : 'too large for the shared counters'}`]
        : []),
      ...(taints.length > 0 ? [`${some(taints, 'has', 'have')} the taint ${listed([...new Set(taints)])}`] : []),
    ];
    return {
      because: `the cluster has ${total}${subject === 'it' ? '' : ` for ${subject}`}, but ${obstacles.join(', and ')}`,
      next:
        taints.length > 0
          ? safe('Remove the taint, or add a toleration to the request')
          : harmful('downtime', 'Delete a pod that has a device, or add a node with more. A higher priority frees no device'),
    };
  },
  noDriver: () => ({
    because: 'no driver has published any devices',
    steps: ['A driver runs on each node, and lists its devices in a ResourceSlice'],
    next: safe(INSTALL),
  }),
  selectorMatchesNothing: ({
    examples,
    kind,
    owner,
    expression,
  }: {
    examples: Offer[];
    kind: 'DeviceClass' | 'request';
    owner: string;
    expression: string;
  }) => ({
    because: `no device matches this selector of ${kind} ${owner}: ${expression.trim().replace(/\s+/g, ' ')}`,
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

function describeOffer({ id, device: { attributes = {}, capacity = {} } }: Offer): string {
  const facts = [
    ...Object.entries(capacity).map(([name, { value }]) => `${name}=${value}`),
    ...Object.entries(attributes).map(([name, value]) => `${name}=${Object.values(value).join()}`),
  ];
  return `For example, ${id.device} of the driver ${id.driver} has ${facts.length === 0 ? 'no attributes' : listed(facts, 6)}`;
}
