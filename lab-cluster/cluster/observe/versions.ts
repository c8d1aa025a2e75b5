// The versions that a cluster runs. They differ from the installed one after an upgrade, and from each other during it.
import { installedRelease, releaseOfProcess } from '../../api/shared/releases/process-release.ts';
import { etcdVersionOf, type Release } from '../../api/shared/releases/release.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { instanceName, type Machines } from '../wiring/machines.ts';

/**
 * That of the API server, with its gates. Of several servers, the one with the oldest minor counts: any of them may get
 * a request.
 */
export function presentRelease({
  kernel,
  machines,
}: {
  readonly kernel: Kernel;
  readonly machines: Machines;
}): Release {
  const all = machines.controlPlanes.flatMap(
    (machine) => releaseOfProcess(kernel, instanceName(machines, 'kube-apiserver', machine)) ?? [],
  );
  return all.sort((one, other) => one.tables.length - other.tables.length)[0] ?? installedRelease(kernel);
}

/** Such as `v1.36.3`, or `3.6.8` for etcd. A stopped process keeps its last version. Undefined for other programs. */
export function processVersion(kernel: Kernel, process: string, timeUs?: Micros): string | undefined {
  const release = releaseOfProcess(kernel, process, timeUs) ?? installedRelease(kernel);
  if (/^etcd\b/.test(process)) return etcdVersionOf(release);
  return /^(?:kubelet\b|kube-)/.test(process) ? release.version : undefined;
}
