// Flannel's agent: tells the plugin on its node which addresses pods get, from the Node's podCIDR. Models flanneld with
// --kube-subnet-mgr.
// Simplified: packets between nodes travel without VXLAN.
import { nodes } from '../../../api/core/node/kind.ts';
import { isInRange } from '../../../base/sim/address.ts';
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { createClient } from '../../client/rest-client.ts';
import { dialApiService } from '../api-service.ts';
import { type PluginHost, writeToNode } from './plugin-host.ts';

const SETTINGS = '/etc/kube-flannel/net-conf.json';
const SUBNET_FILE = '/run/flannel/subnet.env';
const RETRY_MS = 3_000;

export function* runFlannel(sim: Sim, host: PluginHost, hasModule: (name: string) => boolean): Task<void> {
  const problem = yield* start(sim, host, hasModule);
  if (problem === undefined) return;
  host.print(problem);
  host.ended(sim.startedBy, 1);
}

/** Returns the error with which it ends. */
function* start(sim: Sim, host: PluginHost, hasModule: (name: string) => boolean): Task<string | undefined> {
  const { name } = sim.machine;
  const { pod } = host;
  const unreachable = yield* dialApiService(sim, host, `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}`);
  if (unreachable !== undefined)
    return `Failed to create SubnetManager: error retrieving pod spec for '${pod.namespace}/${pod.name}': Get ${unreachable}`;
  const network = /"Network"\s*:\s*"([^"]*)"/.exec(host.readFile(SETTINGS) ?? '')?.[1];
  if (network === undefined)
    return `Failed to create SubnetManager: error parsing subnet config: ${SETTINGS} has no "Network"`;
  if (!hasModule('br_netfilter'))
    return 'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory';
  const client = createClient(sim, host.transport, { name: 'flanneld', user: host.user });
  let node = yield* client.get(sim.startedBy, nodes, undefined, name);
  while (!node.ok) {
    if (node.status.code !== 0) return `Failed to create SubnetManager: ${node.status.message}`;
    yield* sleep(sim, RETRY_MS, true);
    node = yield* client.get({ ...sim.startedBy, background: true }, nodes, undefined, name);
  }
  const { podCIDR = '' } = node.value.spec;
  const failed = 'Error registering network: failed to acquire lease';
  if (podCIDR === '') return `${failed}: node "${name}" pod cidr not assigned`;
  if (!isInRange(podCIDR.replace(/\/.*/, ''), network))
    return `${failed}: subnet "${network}" specified in the flannel net config doesn't contain "${podCIDR}" PodCIDR of the "${name}" node`;
  const subnet = podCIDR.replace(/\.0\//, '.1/');
  writeToNode(
    host,
    SUBNET_FILE,
    `FLANNEL_NETWORK=${network}\nFLANNEL_SUBNET=${subnet}\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n`,
  );
  host.print(`Wrote subnet file to ${SUBNET_FILE}`);
  host.print('kubelab: like the real Flannel, this one enforces no NetworkPolicy');
  return undefined;
}
