// Tests what becomes of pods with security contexts of all kinds, as on a real node of Kubernetes 1.34 with containerd.
import { beforeAll, describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import { PodLab } from '../../../../testing/fixtures/pod-lab.ts';

const NAMESPACE = '/api/v1/namespaces/default';

interface Case {
  readonly pod?: object;
  readonly container?: object;
  /** A shell command whose output is compared. Without it, the container only sleeps. */
  readonly run?: string;
  /** The output, the message of the kubelet or container runtime, or that of the API server. */
  readonly expected: string | RegExp;
}

const own = (securityContext: object): Pick<Case, 'container'> => ({ container: { securityContext } });
const status = (names: string): string => `grep -E '^(${names}):' /proc/self/status`;
const tabs = (text: string): string => text.replaceAll(' ', '\t');

const cases: Readonly<Record<string, Case>> = {
  'runAsNonRoot with an image of root': {
    ...own({ runAsNonRoot: true }),
    expected:
      /CreateContainerConfigError container has runAsNonRoot and image will run as root \(pod: "p0_default\([-0-9a-f]+\)", container: c\)/,
  },
  'runAsNonRoot with user 0': {
    ...own({ runAsNonRoot: true, runAsUser: 0 }),
    expected: /CreateContainerConfigError container's runAsUser breaks non-root policy \(pod: /,
  },
  'a user and groups': {
    ...own({ runAsNonRoot: true, runAsUser: 1000, runAsGroup: 3000 }),
    pod: { securityContext: { fsGroup: 2000, supplementalGroups: [4000] } },
    run: 'id -u; id -g; id -G | tr " " "\\n" | sort | xargs',
    expected: '1000\n3000\n2000 3000 4000\n',
  },
  'a read-only root': {
    ...own({ readOnlyRootFilesystem: true }),
    run: 'touch /x',
    expected: 'touch: /x: Read-only file system\n',
  },
  'a read-only root and a volume': {
    container: {
      securityContext: { readOnlyRootFilesystem: true },
      volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
    },
    pod: { volumes: [{ name: 'tmp', emptyDir: {} }] },
    run: 'touch /tmp/x && echo written',
    expected: 'written\n',
  },
  'ping without capabilities, which containerd allows every group': {
    ...own({ capabilities: { drop: ['ALL'] } }),
    run: 'ping -c 1 127.0.0.1 | grep received',
    expected: '1 packets transmitted, 1 packets received, 0% packet loss\n',
  },
  'the usual capabilities': {
    run: status('Cap...'),
    expected: tabs(
      'CapInh: 0000000000000000\nCapPrm: 00000000a80425fb\nCapEff: 00000000a80425fb\nCapBnd: 00000000a80425fb\nCapAmb: 0000000000000000\n',
    ),
  },
  'one dropped and one added capability': {
    ...own({ capabilities: { drop: ['NET_RAW'], add: ['NET_ADMIN'] } }),
    run: status('CapEff'),
    expected: tabs('CapEff: 00000000a80415fb\n'),
  },
  'an added capability for another user than root': {
    ...own({ runAsUser: 1000, capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } }),
    run: status('Cap(Eff|Bnd)'),
    expected: tabs('CapEff: 0000000000000000\nCapBnd: 0000000000000400\n'),
  },
  'a privileged container': {
    ...own({ privileged: true }),
    run: `${status('CapEff|Seccomp')}; cat /proc/self/attr/current /proc/self/cgroup`,
    expected:
      /^CapEff:\t000001ffffffffff\nSeccomp:\t0\nunconfined\n0::\/kubepods.slice\/kubepods-besteffort.slice\/kubepods-besteffort-pod\w+.slice\/cri-containerd-\w+.scope\n$/,
  },
  'allowPrivilegeEscalation: false': {
    ...own({ allowPrivilegeEscalation: false }),
    run: status('NoNewPrivs'),
    expected: tabs('NoNewPrivs: 1\n'),
  },
  'a privileged container that must not gain rights': {
    ...own({ privileged: true, allowPrivilegeEscalation: false }),
    expected: /rejects the object: .*cannot set `allowPrivilegeEscalation` to false and `privileged` to true/,
  },
  'procMount Unmasked with the users of the node': {
    ...own({ procMount: 'Unmasked' }),
    expected: /rejects the object: .*`hostUsers` must be false to use `Unmasked`/,
  },
  'procMount Unmasked with own users': {
    ...own({ procMount: 'Unmasked' }),
    pod: { hostUsers: false },
    run: 'echo runs',
    expected: 'runs\n',
  },
  'seccomp RuntimeDefault': {
    ...own({ seccompProfile: { type: 'RuntimeDefault' } }),
    run: status('Seccomp'),
    expected: tabs('Seccomp: 2\n'),
  },
  'a seccomp profile that the node lacks': {
    ...own({ seccompProfile: { type: 'Localhost', localhostProfile: 'profiles/audit.json' } }),
    expected:
      'CreateContainerError failed to create containerd container: cannot load seccomp profile "/var/lib/kubelet/seccomp/profiles/audit.json": ' +
      'open /var/lib/kubelet/seccomp/profiles/audit.json: no such file or directory',
  },
  'a seccomp profile without a name': {
    ...own({ seccompProfile: { type: 'Localhost' } }),
    expected:
      /rejects the object: .*seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost/,
  },
  'the usual profile of AppArmor': {
    run: 'cat /proc/1/attr/current',
    expected: 'cri-containerd.apparmor.d (enforce)\n',
  },
  'an unknown profile of AppArmor': {
    ...own({ appArmorProfile: { type: 'Localhost', localhostProfile: 'k8s-nope' } }),
    expected:
      'CreateContainerError failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found k8s-nope',
  },
  'no profile of AppArmor': {
    ...own({ appArmorProfile: { type: 'Unconfined' } }),
    run: 'cat /proc/self/attr/current',
    expected: 'unconfined\n',
  },
  'hostUsers: false': {
    pod: { hostUsers: false },
    run: 'cat /proc/self/uid_map',
    expected: /^ {9}0 +[1-9]\d* {6}65536\n$/,
  },
  'hostUsers: false in the network of the node': {
    pod: { hostUsers: false, hostNetwork: true },
    expected: /rejects the object: .*hostNetwork/,
  },
  'the namespaces of the node': {
    pod: { hostNetwork: true, hostPID: true, hostIPC: true },
    run: 'for name in ipc net pid uts user; do readlink /proc/self/ns/$name; done',
    expected: 'ipc:[4026531839]\nnet:[4026531840]\npid:[4026531836]\nuts:[4026531838]\nuser:[4026531837]\n',
  },
  'the limits of a control group': {
    container: { resources: { requests: { cpu: '250m', memory: '64Mi' }, limits: { cpu: '500m', memory: '128Mi' } } },
    run: 'cd /sys/fs/cgroup; cat /proc/self/cgroup memory.max cpu.max cpu.weight pids.max',
    expected: '0::/\n134217728\n50000 100000\n10\nmax\n',
  },
  'a sysctl that affects the node': {
    pod: { securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '65536' }] } },
    expected: 'SysctlForbidden Pod was rejected: forbidden sysctl: "kernel.msgmax" not allowlisted',
  },
  'a RuntimeClass whose handler the runtime lacks': {
    pod: { runtimeClassName: 'gvisor' },
    expected: /unable to get OCI runtime for sandbox "[0-9a-f]+": no runtime for "runsc" is configured/,
  },
};

/** What the user sees: the output, or the first error. */
function outcomeOf(lab: PodLab, name: string): string {
  const { phase, reason, message, containerStatuses = [] } = lab.pod(name).status;
  if (reason !== undefined) return `${reason} ${message}`;
  if (phase !== 'Pending') return lab.logOf(name);
  const waiting = containerStatuses[0]?.state?.waiting;
  if (waiting?.message !== undefined) return `${waiting.reason} ${waiting.message}`;
  const { items } = lab.ask('GET', `${NAMESPACE}/events`) as { readonly items: readonly KubeEvent[] };
  return items.filter((event) => event.involvedObject.name === name).at(-1)?.message ?? '';
}

describe('a pod with', () => {
  const outcomes = new Map<string, string>();

  beforeAll(() => {
    const lab = new PodLab({ workers: 1 });
    const gvisor = { kind: 'RuntimeClass', metadata: { name: 'gvisor' }, handler: 'runsc' };
    lab.ask('POST', '/apis/node.k8s.io/v1/runtimeclasses', { apiVersion: 'node.k8s.io/v1', ...gvisor });
    for (const [index, [name, { pod, container, run = 'sleep 1000' }]] of Object.entries(cases).entries()) {
      try {
        lab.createPod(`p${index}`, { command: ['sh', '-c', run], ...container }, { ...pod });
      } catch (error) {
        outcomes.set(name, String(error));
      }
    }
    lab.wait(20);
    for (const [index, name] of Object.keys(cases).entries())
      if (!outcomes.has(name)) outcomes.set(name, outcomeOf(lab, `p${index}`));
  });

  test.each(Object.entries(cases))('%s', (name, { expected }) => {
    if (typeof expected === 'string') expect(outcomes.get(name)).toBe(expected);
    else expect(outcomes.get(name)).toMatch(expected);
  });
});
