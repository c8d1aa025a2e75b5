// Calico's installer, its agent and its operator. The node's network agent enforces the policies.
// Simplified: a node uses its podCIDR, or else one /24 of the pool. Calico's own kinds, BGP and tunnels do not exist.
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { formatAddress, isInRange, parseRange } from '../../../base/sim/address.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { programFile } from '../../../unix/system/executable.ts';
import { POD_CIDR_SLOT } from '../cni.ts';
import { loadDownloads } from '../downloads/load-downloads.ts';
import { dialApiService } from '../api-service.ts';
import { type PluginHost, writeToNode } from './plugin-host.ts';

const DEFAULT_POOL = '192.168.0.0/16';
const BLOCK_SIZE = 256;
/** Machines of the control plane take the last blocks. */
const CONTROL_PLANE_OFFSET = 240;
const NAMESPACE = 'calico-system';
const POLL_MS = 3_000;

export function* installCalico(sim: Sim, host: PluginHost): Task<void> {
  const plugins = [{ type: 'calico', ipam: { type: 'calico-ipam' }, policy: { type: 'k8s' } }, { type: 'portmap' }];
  if (!host.argv.includes('-upgrade')) {
    for (const name of ['calico', 'calico-ipam'])
      writeToNode(host, `/host/opt/cni/bin/${name}`, programFile(name, 'gnu'), 0o755);
    const tokenPath = `/api/v1/namespaces/${host.pod.namespace}/serviceaccounts/calico-cni-plugin/token`;
    const unreachable = yield* dialApiService(sim, host, tokenPath);
    if (unreachable !== undefined) {
      host.print(`Unable to create token for CNI kubeconfig error=Post ${unreachable}`);
      return host.ended(sim.startedBy, 1);
    }
    const text = JSON.stringify({ name: 'k8s-pod-network', cniVersion: '0.3.1', plugins }, undefined, 2);
    writeToNode(host, '/host/etc/cni/net.d/10-calico.conflist', `${text}\n`);
    host.print('Created /host/etc/cni/net.d/10-calico.conflist');
  }
  host.ended(sim.startedBy, 0);
}

export function startCalicoNode({ machine, startedBy }: Sim, host: PluginHost): void {
  // The project's own manifest also runs the image as an init container.
  if (host.argv.includes('-init')) return host.ended(startedBy, 0);
  const text = host.variable('CALICO_IPV4POOL_CIDR') || DEFAULT_POOL;
  const pool = parseRange(text);
  if (pool === undefined || pool.size < BLOCK_SIZE) {
    host.print(`Invalid CIDR specified in CALICO_IPV4POOL_CIDR '${text}'`);
    return host.ended(startedBy, 1);
  }
  const [, , network = 0, number = 0] = machine.address.split('.').map(Number);
  const block = (network === 0 ? CONTROL_PLANE_OFFSET + number : number) % (pool.size / BLOCK_SIZE);
  if (!machine.kernel.has(POD_CIDR_SLOT))
    machine.kernel.set(POD_CIDR_SLOT, `${formatAddress(pool.first + block * BLOCK_SIZE)}/24`);
  writeToNode(host, '/var/lib/calico/nodename', machine.name);
  host.print('Calico node started successfully');
}

interface Read {
  readonly spec?: { readonly calicoNetwork?: { readonly ipPools?: readonly { readonly cidr?: unknown }[] } };
  readonly data?: { readonly ClusterConfiguration?: string };
}

/** Simplified: it installs Calico once after each of its starts, and follows no later change. */
export function* runTigeraOperator(sim: Sim, { transport, user, print }: PluginHost): Task<void> {
  const ctx: Context = { span: sim.startedBy.span, background: true };
  function* read(path: string): Task<Read | undefined> {
    const sent = yield* transport.send({ method: 'GET', path, user }, ctx);
    return sent.ok && sent.value.code === 200 ? (sent.value.body as Read) : undefined;
  }
  for (let logged = ''; ; yield* sleep(sim, POLL_MS, true)) {
    const installation = yield* read('/apis/operator.tigera.io/v1/installations/default');
    const kubeadm = installation && (yield* read('/api/v1/namespaces/kube-system/configmaps/kubeadm-config'));
    const subnet = /podSubnet: (\S+)/.exec(kubeadm?.data?.ClusterConfiguration ?? '')?.[1];
    const given = installation?.spec?.calicoNetwork?.ipPools?.[0]?.cidr;
    const pool = typeof given === 'string' ? given : (subnet ?? DEFAULT_POOL);
    const problem = installation === undefined ? 'Installation config not found' : poolProblem(pool, subnet);
    if (problem !== undefined && problem !== logged) print((logged = problem));
    if (problem !== undefined) continue;
    let isDone = true;
    for (const [path, body] of objectsFor(pool)) {
      const sent = yield* transport.send({ method: 'POST', path, body, user }, ctx);
      isDone &&= sent.ok && (sent.value.code < 300 || sent.value.code === 409);
    }
    if (isDone) return print(`Calico is installed in the namespace ${NAMESPACE}`);
  }
}

function poolProblem(pool: string, subnet: string | undefined): string | undefined {
  if (parseRange(pool) === undefined) return `Invalid Installation provided: ipPool.CIDR(${pool}) is invalid`;
  if (subnet === undefined || isInRange(pool.replace(/\/.*/, ''), subnet)) return undefined;
  return `Could not resolve CalicoNetwork IPPool and kubeadm configuration: IPPool ${pool} is not within the platform's configured pod network CIDR(s) [${subnet}]`;
}

function objectsFor(pool: string): readonly (readonly [path: string, object: unknown])[] {
  const text = loadDownloads().calico().replaceAll('kube-system', NAMESPACE);
  const [account, daemonSet] = text
    .replace(/# (- name: CALICO_IPV4POOL_CIDR\n +)# ( +value: ).*/, `$1$2"${pool}"`)
    .split('---\n')
    .map(readYaml)
    .map((read) => (read.ok ? read.value : undefined));
  return [
    ['/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } }],
    [`/api/v1/namespaces/${NAMESPACE}/serviceaccounts`, account],
    [`/apis/apps/v1/namespaces/${NAMESPACE}/daemonsets`, daemonSet],
  ];
}
