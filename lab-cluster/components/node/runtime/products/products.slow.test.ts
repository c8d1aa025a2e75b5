// Tests what users see of the container runtime that a cluster was created with.
import { describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import type { KubeNode } from '../../../../api/core/node/types.ts';
import type { ContainerStatus } from '../../../../api/core/pod/types.ts';
import { PodLab } from '../../../../testing/fixtures/pod-lab.ts';
import type { RuntimeName } from './registry.ts';

interface Expected {
  readonly version: string;
  readonly process: string;
  readonly image: string;
  readonly imageId: string;
  /** Of a container whose command does not exist. */
  readonly badCommand: { readonly reason: string; readonly message: string; readonly exitCode: number | undefined };
  /** The label and the capabilities of a process. */
  readonly confined: RegExp;
  /** Of a process of root. */
  readonly ping: string;
  /** The control group that a privileged container sees. */
  readonly cgroup: RegExp;
  /** Of a pull that fails. */
  readonly noTag: string;
  readonly noRepository: string;
}

const RUNC =
  'OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "nope"';

const expected: Readonly<Record<RuntimeName, Expected>> = {
  containerd: {
    version: 'containerd://2.1.4',
    process: 'containerd/node-1',
    image: 'docker.io/library/nginx:1.27',
    imageId: 'docker.io/library/nginx@sha256:',
    badCommand: {
      reason: 'RunContainerError',
      message: `failed to create containerd task: failed to create shim task: ${RUNC}: executable file not found in $PATH`,
      exitCode: 128,
    },
    confined: /^cri-containerd.apparmor.d \(enforce\)\nCapBnd:\t00000000a80425fb\n$/,
    ping: '1 packets received',
    cgroup: /^0::\/kubepods.slice\/.*\/cri-containerd-\w{64}.scope\n$/,
    noTag:
      'code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:nope": failed to resolve reference',
    noRepository:
      'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope',
  },
  'cri-o': {
    version: 'cri-o://1.34.0',
    process: 'crio/node-1',
    image: 'docker.io/library/nginx:1.27',
    imageId: 'docker.io/library/nginx@sha256:',
    badCommand: {
      reason: 'CreateContainerError',
      message: 'container create failed: executable file `nope` not found in $PATH: No such file or directory',
      exitCode: undefined,
    },
    confined: /^system_u:system_r:container_t:s0:c\d+,c\d+\nCapBnd:\t00000000000005fb\n$/,
    ping: 'ping: permission denied (are you root?)',
    cgroup: /^0::\/kubepods.slice\/.*\/crio-\w{64}.scope\n$/,
    noTag:
      'initializing source docker://nginx:nope: reading manifest nope in docker.io/library/nginx: manifest unknown',
    noRepository: 'reading manifest latest in docker.io/library/ngnix: requested access to the resource is denied',
  },
  docker: {
    version: 'docker://28.3.3',
    process: 'cri-dockerd/node-1',
    image: 'nginx:1.27',
    imageId: 'docker-pullable://nginx@sha256:',
    badCommand: {
      reason: 'RunContainerError',
      message: `: Error response from daemon: failed to create task for container: failed to create shim task: ${RUNC}: executable file not found`,
      exitCode: 127,
    },
    confined: /^docker-default \(enforce\)\nCapBnd:\t00000000a80425fb\n$/,
    ping: '1 packets received',
    cgroup: /^0::\/\n$/,
    noTag: 'Error response from daemon: manifest for nginx:nope not found: manifest unknown: manifest unknown',
    noRepository:
      "Error response from daemon: pull access denied for ngnix, repository does not exist or may require 'docker login'",
  },
};

describe.each(Object.entries(expected))(
  'a cluster with %s',
  (name, { version, process, image, imageId, badCommand, noTag, noRepository, confined, ping, cgroup }) => {
    test('shows the names and errors of this runtime', () => {
      const lab = new PodLab({ runtime: name as RuntimeName, workers: 1 });
      const containers = {
        web: { image: 'nginx:1.27' },
        command: { image: 'busybox', command: ['nope'] },
        tag: { image: 'nginx:nope' },
        repository: { image: 'ngnix' },
        confined: {
          image: 'busybox',
          command: ['sh', '-c', 'cat /proc/self/attr/current; grep CapBnd /proc/self/status; sleep 99'],
        },
        ping: { image: 'busybox', command: ['sh', '-c', 'ping -c 1 127.0.0.1; sleep 99'] },
        cgroup: {
          image: 'busybox',
          command: ['sh', '-c', 'cat /proc/self/cgroup; sleep 99'],
          securityContext: { privileged: true },
        },
      };
      for (const [pod, container] of Object.entries(containers))
        lab.createPod(pod, container, { restartPolicy: 'Always' });
      lab.wait(20);
      const statusOf = (pod: string): ContainerStatus | undefined => lab.pod(pod).status.containerStatuses?.[0];
      const messagesOf = (pod: string): string =>
        (lab.ask('GET', '/api/v1/namespaces/default/events') as { readonly items: readonly KubeEvent[] }).items
          .filter((event) => event.involvedObject.name === pod)
          .map(({ message }) => message)
          .join('\n');

      expect((lab.cluster.objectAt('nodes/node-1') as KubeNode).status.nodeInfo?.containerRuntimeVersion).toBe(version);
      expect(lab.cluster.picture().components.map((row) => row.name)).toContain(process);
      expect(statusOf('web')).toMatchObject({ image, ready: true });
      expect(statusOf('web')?.containerID).toMatch(new RegExp(`^${name}://[0-9a-f]{64}$`));
      expect(statusOf('web')?.imageID).toContain(imageId);
      const failed = statusOf('command');
      expect(messagesOf('command')).toContain(badCommand.message);
      expect(failed?.state?.waiting?.reason ?? '').toMatch(new RegExp(`${badCommand.reason}|CrashLoopBackOff`));
      expect(failed?.lastState?.terminated?.exitCode).toBe(badCommand.exitCode);
      expect(messagesOf('tag')).toContain(noTag);
      expect(messagesOf('repository')).toContain(noRepository);
      expect(lab.logOf('confined')).toMatch(confined);
      expect(lab.logOf('ping')).toContain(ping);
      expect(lab.logOf('cgroup')).toMatch(cgroup);
    });
  },
);
