// Describes what separates a container from its node and from other containers: namespaces, control group,
// capabilities, and filters.
// Models containerd's internal/cri/server/container_create.go, and server/container_create_linux.go of CRI-O.
import { capabilityNames } from '../../../../unix/system/capabilities.ts';
import { type Isolation, MACHINE_NAMESPACES, type NamespaceName } from '../../../../unix/system/isolation.ts';
import type { ContainerConfig, CriSandbox, SecurityProfile } from '../cri.ts';
import { hexIdentifier } from '../identifier.ts';
import type { RuntimeProduct } from '../products/product.ts';
import { containerGroup } from './control-group.ts';

/** What has a namespace for itself. */
export type NamespaceOwner = 'container' | 'pod' | 'node' | 'other container';

export interface ContainerIsolation extends Isolation {
  readonly owners: Readonly<Record<NamespaceName, NamespaceOwner>>;
  /** The whole path of the control group on the node. */
  readonly cgroup: string;
  /** Names without `CAP_`. */
  readonly capabilities: readonly string[];
}

export type IsolatedContainer = Pick<
  ContainerConfig,
  'security' | 'capabilities' | 'targetId' | 'cpuShares' | 'oomScoreAdjust'
>;

export function containerIsolation(
  product: RuntimeProduct,
  { id: sandboxId, config: sandbox }: Pick<CriSandbox, 'id' | 'config'>,
  container: IsolatedContainer,
  id: string,
): ContainerIsolation {
  const { isPrivileged = false, seccomp } = container.security ?? {};
  const hidesCgroups = !isPrivileged || product.hidesCgroupsFromPrivileged;
  const cgroup = containerGroup(product, sandbox, id);
  const pods = (isShared: boolean | undefined): NamespaceOwner => (isShared === true ? 'node' : 'pod');
  const owners: ContainerIsolation['owners'] = {
    cgroup: hidesCgroups ? 'container' : 'node',
    ipc: pods(sandbox.hostIpc),
    mnt: 'container',
    net: pods(sandbox.hostNetwork),
    pid: pidOwner(sandbox, container),
    time: 'node',
    user: sandbox.hasOwnUsers === true ? 'pod' : 'node',
    // A host name is part of the network, so both belong together.
    uts: pods(sandbox.hostNetwork),
  };
  const ids = { container: id, pod: sandboxId, 'other container': container.targetId ?? '' };
  const numberOf = (name: NamespaceName): number => {
    const owner = owners[name];
    return owner === 'node' ? MACHINE_NAMESPACES[name] : namespaceNumber(`${name} ${ids[owner]}`);
  };
  const capabilities = isPrivileged
    ? capabilityNames({ add: ['ALL'] })
    : capabilityNames(container.capabilities, product.capabilities);
  const isPingFree = sandbox.hostNetwork || (product.letsEveryonePing && sandbox.hasOwnUsers !== true);
  return {
    owners,
    namespaces: {
      cgroup: numberOf('cgroup'),
      ipc: numberOf('ipc'),
      mnt: numberOf('mnt'),
      net: numberOf('net'),
      pid: numberOf('pid'),
      time: numberOf('time'),
      user: numberOf('user'),
      uts: numberOf('uts'),
    },
    cgroup,
    visibleCgroup: hidesCgroups ? '/' : cgroup,
    capabilities,
    pingers: isPingFree ? 'everyone' : capabilities.includes('NET_RAW') ? 'root' : 'none',
    hasSeccompFilter: !isPrivileged && seccomp !== undefined,
    securityLabel: securityLabel(product, sandbox, container.security ?? {}),
    cpuWeight: product.cpuWeight(container.cpuShares),
    oomScoreAdjust: container.oomScoreAdjust,
    ...(sandbox.hasOwnUsers === true ? { firstUserId: firstUserId(sandbox.podUid) } : {}),
  };
}

function pidOwner({ hostPid, sharesProcesses }: CriSandbox['config'], { targetId }: IsolatedContainer): NamespaceOwner {
  if (targetId !== undefined) return 'other container';
  return hostPid === true ? 'node' : sharesProcesses === true ? 'pod' : 'container';
}

/**
 * Numbers as Linux gives them to later namespaces. Simplified: computed from the owner's id, so that reading them
 * changes nothing.
 */
function namespaceNumber(owner: string): number {
  return 4_026_532_200 + (Number.parseInt(hexIdentifier(owner).slice(0, 8), 16) % 900_000);
}

/**
 * Each pod with its own users has 65,536 of the node's. Simplified: computed from its uid, where upstream's kubelet
 * takes the next free ones.
 */
function firstUserId(podUid: string): number {
  return (1 + (Number.parseInt(hexIdentifier(`users ${podUid}`).slice(0, 8), 16) % 30_000)) * 65_536;
}

function securityLabel(
  { securityModule, appArmorProfile }: RuntimeProduct,
  { podUid, hostPid, hostIpc, hostNetwork }: CriSandbox['config'],
  { isPrivileged = false, appArmor, seLinux }: NonNullable<ContainerConfig['security']>,
): string {
  if (securityModule === 'AppArmor') {
    const profile = appArmorName(
      appArmor ?? { type: isPrivileged ? 'Unconfined' : 'RuntimeDefault' },
      isPrivileged,
      appArmorProfile,
    );
    return profile === undefined ? 'unconfined' : `${profile} (enforce)`;
  }
  const isFree = isPrivileged || hostPid === true || hostIpc === true || hostNetwork;
  const {
    user = 'system_u',
    role = 'system_r',
    type = isFree ? 'spc_t' : 'container_t',
    level = isFree ? 's0' : podLevel(podUid),
  } = seLinux ?? {};
  return `${user}:${role}:${type}:${level}`;
}

function appArmorName(profile: SecurityProfile, isPrivileged: boolean, usual: string): string | undefined {
  if (profile.type === 'Localhost') return profile.profile;
  return profile.type === 'Unconfined' || isPrivileged ? undefined : usual;
}

/** Each pod has two categories of its own, so that pods cannot read each other's files. */
function podLevel(podUid: string): string {
  const digits = hexIdentifier(`level ${podUid}`);
  const first = Number.parseInt(digits.slice(0, 4), 16) % 1023;
  const second = first + 1 + (Number.parseInt(digits.slice(4, 8), 16) % (1023 - first));
  return `s0:c${first},c${second}`;
}
