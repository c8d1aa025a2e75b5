// The unit files that packages bring: of the kubelet, the container runtime and the operating system.
import type { Release } from '../../../api/shared/releases/release.ts';
import { programFile } from '../../../unix/system/executable.ts';
import type { InstalledFiles } from '../installed-files.ts';
import type { RuntimeProduct } from '../runtime/products/product.ts';
import { SYSTEM_SERVICES } from './system-services.ts';
import { ADMIN_UNITS, PACKAGE_UNITS } from './unit-file.ts';

const INSTALL = '\n[Install]\nWantedBy=multi-user.target\n';

/** What the package `kubelet` has besides its program. */
export const kubeletUnit: InstalledFiles = {
  [`${PACKAGE_UNITS}/kubelet.service`]: {
    content: `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10
${INSTALL}`,
  },
  '/etc/default/kubelet': { content: 'KUBELET_EXTRA_ARGS=\n' },
};

/** What the package `kubeadm` has besides its program. */
export const kubeadmDropIn: InstalledFiles = {
  [`${PACKAGE_UNITS}/kubelet.service.d/10-kubeadm.conf`]: {
    content: `# Makes the kubelet use the files that kubeadm writes.
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# "kubeadm init" and "kubeadm join" write KUBELET_KUBEADM_ARGS into this file.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# Put flags of your own into KUBELET_EXTRA_ARGS in this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
  },
};

/** The link that `systemctl enable` makes. */
export function enabledUnit(name: string): InstalledFiles {
  return { [`${ADMIN_UNITS}/multi-user.target.wants/${name}.service`]: { link: `${PACKAGE_UNITS}/${name}.service` } };
}

export function runtimeUnit({
  service: { unit, description, documentation, program, alias },
}: RuntimeProduct): InstalledFiles {
  const content = `[Unit]
Description=${description}
Documentation=${documentation}
After=network.target

[Service]
Type=notify
ExecStart=/usr/bin/${program}
Restart=always
RestartSec=5
# Containers keep running when this service stops.
KillMode=process
Delegate=yes
${INSTALL}`;
  return {
    [`${PACKAGE_UNITS}/${unit}.service`]: { content },
    ...(alias !== undefined && { [`${PACKAGE_UNITS}/${alias}.service`]: { link: `${unit}.service` } }),
    [`/usr/bin/${program}`]: { content: programFile(program, 'gnu'), mode: 0o755 },
    ...enabledUnit(unit),
  };
}

export const systemUnits: InstalledFiles = Object.fromEntries([
  [`${ADMIN_UNITS}/sshd.service`, { link: `${PACKAGE_UNITS}/ssh.service` }],
  ...[...SYSTEM_SERVICES].flatMap(([name, { description, command, pid }]) => {
    const type = pid === undefined ? 'Type=oneshot\nRemainAfterExit=yes\n' : '';
    const content = `[Unit]\nDescription=${description}\n\n[Service]\n${type}ExecStart=${command}\n${INSTALL}`;
    return Object.entries({ [`${PACKAGE_UNITS}/${name}.service`]: { content }, ...enabledUnit(name) });
  }),
]);

/** As `kubeadm init` and `kubeadm join` write it. */
export function kubeadmFlags({ name, socket }: RuntimeProduct, release: Release): InstalledFiles {
  const flags = [
    ...(name === 'containerd' ? [] : [`--container-runtime-endpoint=unix://${socket}`]),
    ...pauseFlags(release),
  ];
  return { '/var/lib/kubelet/kubeadm-flags.env': { content: `KUBELET_KUBEADM_ARGS="${flags.join(' ')}"\n` } };
}

export function pauseFlags(release: Release): readonly string[] {
  return release.has('NoPauseImageFlag')
    ? []
    : [`--pod-infra-container-image=registry.k8s.io/pause:${release.table.images.pause}`];
}
