// The sentences and repairs for the causes that node-not-ready.ts finds.
import type { NodeCondition } from '../../../api/core/node/types.ts';
import { isPodActive } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { remedy } from '../../../base/text/remedy.ts';
import { harmful, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { type Advised, defineCauses, type Diagnosed, wordsOf } from '../diagnosis.ts';
import { type EvictionBlock, blockText } from './eviction-blocked.ts';

export const nodeCauses = defineCauses({
  noKubelet: ({
    status,
    absent,
    isOff,
  }: {
    status: 'False' | 'True' | 'Unknown' | undefined;
    absent: Diagnosed<Advised>;
    isOff: boolean;
  }) => ({
    state: status === 'True' ? 'is about to become NotReady' : 'is NotReady',
    because: wordsOf(absent).because,
    steps: [
      isOff ? 'All its containers have ended' : 'Its containers keep running, but nothing starts, checks or stops them',
      'By default its pods are deleted after 5 minutes. Deployments replace theirs elsewhere, but StatefulSets wait for the node',
    ],
    next: wordsOf(absent).next,
  }),
  noNetwork: ({ message, name, hasPodCidr }: { message: string | undefined; name: string; hasPodCidr: boolean }) => ({
    state: 'is NotReady',
    because: `it has no network for pods: no network plugin has a valid configuration in /etc/cni/net.d${hasPodCidr ? '' : ', or the plugin needs a podCIDR, which the Node lacks'}`,
    steps: [message ?? ''],
    next: safe(`Install a network plugin such as Flannel or Calico, or restore its file: ssh ${name} ls /etc/cni/net.d`),
  }),
  notReady: ({ message }: { message: string | undefined }) => ({
    state: 'is NotReady',
    because: message ?? 'its kubelet has not reported yet',
  }),
  underPressure: ({ pressures }: { pressures: NodeCondition[] }) => ({
    state: 'takes no new pods',
    because: listed(pressures.map(({ type, message = '' }) => `${type}${message === '' ? '' : ` (${message})`}`)),
    next: pressures.every(({ type }) => type === 'NetworkUnavailable')
      ? safe('Check the network plugin, or the routes of the cloud provider')
      : harmful('deletes-data', 'Free the resource: delete pods, images or files on the node'),
  }),
  drainBlocked: ({ block }: { block: EvictionBlock }) => ({
    ...wordsOf(block.reason),
    state: 'is cordoned, but not drained',
    because: blockText(block),
  }),
  cordoned: ({ name, left, block }: { name: string; left: readonly Pod[]; block: EvictionBlock | undefined }) => ({
    state: 'takes no new pods',
    because: 'it is cordoned',
    steps: [...drainSteps(left), ...(block === undefined ? [] : [`A drain would wait, because ${blockText(block)}`])],
    next: {
      ...inCluster('', `kubectl uncordon ${name}`),
      remedy: remedy(`Uncordon ${name}`, { do: 'uncordon', target: { plural: 'nodes', name } }),
    },
  }),
});

function drainSteps(left: readonly Pod[]): readonly string[] {
  if (left.length === 0) return ['No pod is left that a drain would evict'];
  const active = left.filter(isPodActive);
  const groups: readonly (readonly [string, readonly Pod[]])[] = [
    ['A cordon evicts nothing. Still on the node', active],
    ['Still terminating', left.filter((pod) => !isPodActive(pod))],
    ['A drain refuses pods without a controller, because nothing would replace them', active.filter((pod) => !controllerOf(pod))],
    [
      'A drain refuses pods with an emptyDir, because its data would be lost',
      active.filter(({ spec }) => spec.volumes?.some(({ emptyDir }) => emptyDir)),
    ],
  ];
  return groups.flatMap(([text, pods]) => (pods.length === 0 ? [] : [`${text}: ${listed(pods.map(({ metadata }) => metadata.name))}`]));
}
