// The three fences around a container's process, in words: what it sees, may use and may do.
import { counted, listed } from '../../../base/text/phrases.ts';
import type { Said } from '../lane-types.ts';
import type { ContainerLinux, ManifestPath, PodBox, PodContainer } from '../pod-types.ts';
import { amountText } from '../amounts.ts';

export interface Fence {
  readonly title: string;
  readonly term: string;
  readonly path: ManifestPath;
  /** The first two always stay. */
  readonly facts: readonly (Said & { readonly name: string })[];
  /** Only for the tooltip and the text version. */
  readonly more: string;
}

const NAMESPACES = [
  ['net', 'network'],
  ['uts', 'host name'],
  ['ipc', 'IPC'],
  ['pid', 'processes'],
] as const;

/** The namespaces that any container of the pod has from that owner. */
export function namespacesOf({ containers }: PodBox, owner: 'pod' | 'node'): readonly string[] {
  const all = owner === 'pod' ? [...NAMESPACES, ['user', 'users'] as const] : NAMESPACES;
  return all.flatMap(([key, name]) => (containers.some(({ linux }) => linux?.namespaces[key] === owner) ? name : []));
}

export function fencesOf(pod: PodBox, container: PodContainer, linux: ContainerLinux): readonly Fence[] {
  return [whatItSees(pod, container, linux), whatItMayUse(container, linux), whatItMayDo(linux)];
}

function whatItSees(
  pod: PodBox,
  { name, path }: PodContainer,
  { namespaces, target, isRootReadOnly }: ContainerLinux,
): Fence {
  const processes: Readonly<Record<typeof namespaces.pid, Said>> = {
    container: { words: 'only its own' },
    pod: { words: 'all of the pod' },
    node: { words: 'all of the node', tone: 'warn' },
    'other container': { words: `those of ${target ?? 'its target'}` },
  };
  const volumes = pod.volumes.filter(({ mounts }) => mounts.some(({ container }) => container === name)).length;
  const image = isRootReadOnly ? 'read-only image' : 'its image';
  return {
    title: 'What it sees',
    term: 'namespaces',
    path,
    facts: [
      { name: 'Processes', ...processes[namespaces.pid] },
      {
        name: 'Files',
        words: volumes > 0 ? [`${image}, ${counted(volumes, 'volume')}`, `${image} +${volumes}`] : image,
      },
    ],
    more: `Namespaces of its own: ${listed(
      Object.entries(namespaces).flatMap(([key, owner]) => (owner === 'container' ? key : [])),
      8,
    )}`,
  };
}

function whatItMayUse({ memory, cpu }: PodContainer, { cgroup, cpuWeight }: ContainerLinux): Fence {
  return {
    title: 'What it may use',
    term: 'cgroup',
    path: memory.path,
    facts: [
      {
        name: 'Memory',
        words: memory.limit === undefined ? 'no limit' : `${amountText('memory', memory.limit)}, then killed`,
      },
      {
        name: 'CPU',
        words:
          cpu.limit === undefined
            ? 'no limit'
            : `${amountText('cpu', cpu.limit)}, ${cpu.isThrottled ? 'throttled now' : 'then throttled'}`,
        tone: cpu.isThrottled ? 'warn' : undefined,
      },
    ],
    more: `${cpu.limit === undefined ? '' : 'Only scripts and commands are throttled here; built-in servers do no real work. '}CPU weight: ${cpuWeight}. Path: ${cgroup}`,
  };
}

function whatItMayDo(linux: ContainerLinux): Fence {
  const { uid, capabilities, isPrivileged, securityProfile } = linux;
  const user = uid === undefined ? 'unknown' : uid === 0 ? 'root' : String(uid);
  const count = `${capabilities.length || 'no'} ${capabilities.length === 1 ? 'capability' : 'capabilities'}`;
  const rights = isPrivileged
    ? ['privileged']
    : uid === undefined
      ? ['set by the image']
      : [count, `${capabilities.length} caps`];
  return {
    title: 'What it may do',
    term: 'security',
    path: linux.path,
    facts: [
      {
        name: 'User',
        words: [...rights.map((text) => `${user}, ${text}`), user],
        tone: uid === 0 || isPrivileged ? 'warn' : uid === undefined ? 'assumed' : undefined,
      },
      {
        name: 'Syscalls',
        ...(linux.hasSeccompFilter
          ? { words: ['filtered by seccomp', 'filtered'] }
          : { words: ['no seccomp filter', 'no filter'], tone: 'warn' }),
      },
      {
        name: linux.securityModule,
        ...(securityProfile === 'unconfined'
          ? { words: 'unconfined', tone: 'warn' }
          : { words: `${securityProfile} profile` }),
      },
      { name: 'Escalation', words: linux.canGainRights ? 'allowed' : 'blocked' },
    ],
    more: `Capabilities${uid === undefined ? ' if it is root' : ''}: ${capabilities.join(', ') || 'none'}. Label: ${linux.securityLabel}`,
  };
}
