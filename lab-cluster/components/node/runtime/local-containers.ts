// Containers that a user starts on a node without Kubernetes, with ctr, docker or podman. They have a table of their
// own, so the kubelet neither counts nor stops them, and crictl does not list them.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { BuiltImage } from '../images/built/built-image.ts';
import { type ContainerTable, createContainerTable, imageStore } from './container-table.ts';
import type { CriImage } from './cri.ts';
import { runtimeOf } from './products/registry.ts';

export type LocalRequest =
  | { readonly op: 'pull'; readonly image: string }
  | { readonly op: 'run'; readonly image: string; readonly name: string; readonly command: readonly string[] }
  | { readonly op: 'load'; readonly name: string; readonly image: BuiltImage; readonly isForKubernetes: boolean }
  | { readonly op: 'stop'; readonly id: string; readonly timeoutMs: number }
  | { readonly op: 'remove'; readonly id: string };

export function localContainers(machine: Machine): ContainerTable {
  return slot(machine.kernel, 'localContainers', createContainerTable);
}

/** containerd has the images of Kubernetes in a namespace of their own. The others share them. */
export function localImages(machine: Machine): Map<string, CriImage> {
  return runtimeOf(machine).sharesImages ? imageStore(machine) : slot(machine.disk, 'localImages', () => new Map());
}

export function localAddress(nodeName: string): string {
  return `local-containers/${nodeName}`;
}
