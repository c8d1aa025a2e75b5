// Describes a machine that the group does not have yet, after the example of one that it has.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import { zoneOfMachine } from '../cloud/zones.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';

export interface NodeTemplate {
  readonly node: KubeNode;
  /** A new node gets a pod of each DaemonSet, too. */
  readonly daemons: readonly Pod[];
}

export function templateOf(example: KubeNode, pods: Iterable<Pod>, name: string): NodeTemplate {
  const { labels = {}, annotations: _, ...metadata } = example.metadata;
  const zone = labels[ZONE] === undefined ? {} : { [ZONE]: zoneOfMachine(name) };
  const { images: __, ...status } = example.status;
  const { taints: ___, unschedulable: ____, ...spec } = example.spec;
  const node: KubeNode = {
    ...example,
    metadata: { ...metadata, name, uid: name, labels: { ...labels, ...zone, [HOSTNAME]: name } },
    spec,
    status,
  };
  const daemons = [...pods].filter((pod) => pod.spec.nodeName === example.metadata.name && isDaemon(pod));
  return {
    node,
    daemons: daemons.map((pod) => ({
      ...pod,
      metadata: { ...pod.metadata, uid: `${pod.metadata.uid} on ${name}` },
      spec: { ...pod.spec, nodeName: name },
    })),
  };
}

export function isDaemon(pod: Pod): boolean {
  return controllerOf(pod)?.kind === 'DaemonSet';
}
