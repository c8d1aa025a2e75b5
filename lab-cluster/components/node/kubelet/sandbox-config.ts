// Translates what a pod's containers share into the configuration of its sandbox: host name, DNS and network.
// Models generatePodSandboxConfig of pkg/kubelet/kuberuntime/kuberuntime_sandbox.go.
import { hostPortsOf } from '../../../api/core/pod/host-ports.ts';
import { qosClassOf } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { SandboxConfig } from '../runtime/cri.ts';
import { containerResources } from './container-config.ts';
import { resolvConf } from './pod-dns.ts';
import type { KubeletConfiguration } from './settings.ts';

/** The longest host name of Linux. */
const MAX_HOSTNAME = 63;

interface SandboxHost {
  readonly nodeName: string;
  readonly settings: KubeletConfiguration;
  /** The text of the node's resolv.conf. Default: as installed. */
  readonly nodeDns?: string;
}

/** `handler`: what the pod's RuntimeClass names. */
export function sandboxConfig(
  { metadata, spec, status }: Pod,
  { nodeName, settings, nodeDns }: SandboxHost,
  attempt: number,
  handler = '',
): SandboxConfig {
  const { name, namespace = '', uid } = metadata;
  const hostNetwork = spec.hostNetwork === true;
  const sysctls = spec.securityContext?.sysctls?.map(
    (each) => [each.name.replaceAll('/', '.'), each.value.replaceAll(' ', '\t')] as const,
  );
  const { hostnameOverride, hostAliases } = spec;
  const { hostname = '', subdomain = '' } =
    hostnameOverride === undefined ? spec : { hostname: hostnameOverride, subdomain: '' };
  // Models GeneratePodHostNameAndDomain of pkg/kubelet/kubelet_pods.go.
  const own = (hostname === '' ? name : hostname).slice(0, MAX_HOSTNAME).replace(/[-.]+$/, '');
  const memoryLimitBytes = memoryLimitOf(spec);
  const hostPorts = hostPortsOf({ spec });
  return {
    podUid: uid,
    podName: name,
    namespace,
    attempt,
    hostNetwork,
    hostname: hostNetwork ? nodeName : own,
    resolvConf: resolvConf(spec, namespace, settings, nodeDns),
    qosClass: status.qosClass ?? qosClassOf(spec),
    ...(memoryLimitBytes === undefined ? {} : { memoryLimitBytes }),
    ...(hostPorts.length === 0 ? {} : { hostPorts }),
    ...(handler === '' ? {} : { handler }),
    ...(spec.hostPID === true ? { hostPid: true } : {}),
    ...(spec.hostIPC === true ? { hostIpc: true } : {}),
    ...(sysctls === undefined ? {} : { sysctls: Object.fromEntries(sysctls) }),
    ...(spec.hostUsers === false ? { hasOwnUsers: true } : {}),
    ...(spec.shareProcessNamespace === true ? { sharesProcesses: true } : {}),
    ...(subdomain === '' ? {} : { domain: `${subdomain}.${namespace}.svc.${settings.clusterDomain}` }),
    ...(hostAliases === undefined ? {} : { hostAliases }),
  };
}

/**
 * Models ResourceConfigForPod. Simplified: init containers count like the others, and limits of the pod itself do not
 * count.
 */
function memoryLimitOf({ containers, initContainers = [] }: Pod['spec']): number | undefined {
  let sum = 0;
  for (const container of [...containers, ...initContainers]) {
    const { memoryLimitBytes } = containerResources(container);
    if (memoryLimitBytes === undefined) return undefined;
    sum += memoryLimitBytes;
  }
  return sum;
}
