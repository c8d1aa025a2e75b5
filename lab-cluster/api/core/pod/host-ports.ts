// The ports that a pod takes on its node. The scheduler and the kubelet both check them.
import { lastingContainers } from './lasting-containers.ts';
import type { Pod } from './types.ts';

export interface HostPort {
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
  readonly containerPort: number;
}

const noPorts: readonly HostPort[] = [];

export function hostPortsOf(pod: Pick<Pod, 'spec'>): readonly HostPort[] {
  let ports: HostPort[] | undefined;
  for (const container of lastingContainers(pod)) {
    for (const { hostPort, hostIP, protocol, containerPort } of container.ports ?? []) {
      if (hostPort === undefined || hostPort === 0) continue;
      ports ??= [];
      ports.push({ ip: hostIP ?? '0.0.0.0', protocol: protocol ?? 'TCP', port: hostPort, containerPort });
    }
  }
  return ports ?? noPorts;
}

export function collide(one: HostPort, other: HostPort): boolean {
  const sameAddress = one.ip === other.ip || one.ip === '0.0.0.0' || other.ip === '0.0.0.0';
  return one.port === other.port && one.protocol === other.protocol && sameAddress;
}
