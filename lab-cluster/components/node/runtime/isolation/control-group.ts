// The control groups of pods and containers, with systemd's names.
// Models pkg/kubelet/cm/pod_container_manager_linux.go and cgroup_manager_linux.go.
import type { SandboxConfig } from '../cri.ts';
import type { RuntimeProduct } from '../products/product.ts';

/** Guaranteed pods have no group for their class. */
function podGroup({ podUid, qosClass }: SandboxConfig): string {
  const parent = qosClass === 'Guaranteed' ? 'kubepods' : `kubepods-${qosClass.toLowerCase()}`;
  const own = `${parent}-pod${podUid.replaceAll('-', '_')}.slice`;
  return `/kubepods.slice/${qosClass === 'Guaranteed' ? '' : `${parent}.slice/`}${own}`;
}

export function containerGroup({ cgroupPrefix }: RuntimeProduct, sandbox: SandboxConfig, containerId: string): string {
  return `${podGroup(sandbox)}/${cgroupPrefix}-${containerId}.scope`;
}

/** The same group as an OCI runtime's configuration names it: `slice:prefix:name`. */
export function cgroupsPathOf({ cgroupPrefix }: RuntimeProduct, sandbox: SandboxConfig, containerId: string): string {
  return `${podGroup(sandbox).replace(/^.*\//, '')}:${cgroupPrefix}:${containerId}`;
}
