// What separates the processes of a container from the machine and from other containers, as /proc and /sys show it.
import type { ComputedNode } from '../files/computed-volume.ts';
import { computedFolder } from '../files/computed-volume.ts';
import type { Bytes } from '../program.ts';

export type NamespaceName = 'cgroup' | 'ipc' | 'mnt' | 'net' | 'pid' | 'time' | 'user' | 'uts';

/** The numbers that Linux gives the first namespace of each kind, which the machine itself uses. */
export const MACHINE_NAMESPACES: Readonly<Record<NamespaceName, number>> = {
  cgroup: 4026531835,
  ipc: 4026531839,
  mnt: 4026531841,
  net: 4026531840,
  pid: 4026531836,
  time: 4026531834,
  user: 4026531837,
  uts: 4026531838,
};

export interface Isolation {
  readonly namespaces: Readonly<Record<NamespaceName, number>>;
  /** The control group, as the container's own processes see it. */
  readonly visibleCgroup: Bytes;
  /** The kernel rejects some system calls of its processes. */
  readonly hasSeccompFilter: boolean;
  /** That of AppArmor or SELinux. */
  readonly securityLabel: Bytes;
  /** User 0 of the container is this user of the machine. Absent: they have the same users. */
  readonly firstUserId?: number;
  /** The users who may send pings. */
  readonly pingers: 'everyone' | 'root' | 'none';
  /** `cpu.weight` of the control group. */
  readonly cpuWeight: number;
  /** From -1000 to 1000. Without memory, the kernel first kills processes with a high value. */
  readonly oomScoreAdjust?: number | undefined;
}

/** The container of a process that is seen from outside. */
export interface ProcessContainer {
  readonly isolation: Isolation;
  readonly capabilities: string;
  readonly hasNoNewPrivileges: boolean;
  readonly cpuLimit: number | undefined;
  readonly memoryLimitBytes: number | undefined;
  readonly usedBytes: number;
}

/** A container without settings, for tests. */
export const PLAIN_ISOLATION: Isolation = {
  namespaces: MACHINE_NAMESPACES,
  visibleCgroup: '/',
  hasSeccompFilter: false,
  securityLabel: 'unconfined',
  pingers: 'everyone',
  cpuWeight: 1,
};

const USERS_IN_NAMESPACE = 65_536;
const ALL_USERS = 4_294_967_295;

/** The files of /proc/PID that show it. */
export function isolationFiles(container: { readonly isolation: Isolation }): Readonly<Record<string, ComputedNode>> {
  const file = (read: (isolation: Isolation) => Bytes): ComputedNode => ({
    type: 'file',
    read: () => `${read(container.isolation)}\n`,
  });
  const ids = ({ firstUserId }: Isolation): Bytes =>
    [0, firstUserId ?? 0, firstUserId === undefined ? ALL_USERS : USERS_IN_NAMESPACE]
      .map((id) => String(id).padStart(10))
      .join(' ');
  return {
    attr: computedFolder({ current: file(({ securityLabel }) => securityLabel) }),
    cgroup: file(({ visibleCgroup }) => `0::${visibleCgroup}`),
    gid_map: file(ids),
    ns: namespaceFolder(container),
    uid_map: file(ids),
  };
}

function namespaceFolder(container: { readonly isolation: Isolation }): ComputedNode {
  const link = (name: NamespaceName): ComputedNode => ({
    type: 'link',
    target: () => `${name}:[${container.isolation.namespaces[name]}]`,
  });
  return computedFolder({
    cgroup: link('cgroup'),
    ipc: link('ipc'),
    mnt: link('mnt'),
    net: link('net'),
    pid: link('pid'),
    pid_for_children: link('pid'),
    time: link('time'),
    time_for_children: link('time'),
    user: link('user'),
    uts: link('uts'),
  });
}

/** The lines of /proc/PID/status about filters for system calls. */
export function seccompLines({ hasSeccompFilter }: Isolation): readonly Bytes[] {
  return [`Seccomp:\t${hasSeccompFilter ? 2 : 0}`, `Seccomp_filters:\t${hasSeccompFilter ? 1 : 0}`];
}
