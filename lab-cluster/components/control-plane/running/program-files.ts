// The files that a program of the control plane sees in its container. An installed key is computed only when its text
// is needed.
import type { Machine } from '../../../base/sim/machine.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { clusterPkiOf } from '../../kubeadm/pki/cluster-pki.ts';
import { YEAR_MS } from '../../kubeadm/pki/certify.ts';
import { isAsInstalled, readHostFile } from '../../node/host-reader.ts';
import { installedContent } from '../../node/installed-files.ts';
import type { ComponentContainer } from '../../node/runtime/component-types.ts';

/** A file as it was when the program opened it. */
export interface OpenedFile {
  /** Its path on the machine, if it is still as the installer wrote it. */
  readonly installedAt: string | undefined;
  text(): string;
}

export function openInContainer(machine: Machine, container: ComponentContainer, path: string): OpenedFile | undefined {
  const hostPath = container.mounted(path)?.hostPath;
  if (hostPath !== undefined) return openOnHost(machine, hostPath);
  const text = container.readFile(path);
  return text === undefined ? undefined : { installedAt: undefined, text: () => text };
}

export function openOnHost(machine: Machine, path: string): OpenedFile | undefined {
  const isKey = /\.(?:crt|key|pub|conf)$/.test(path);
  if (isKey && isAsInstalled(machine, path))
    return { installedAt: path, text: () => installedContent(machine, path) ?? '' };
  const read = readHostFile(machine, path);
  return read.ok ? { installedAt: undefined, text: () => stringOfBytes(read.value) } : undefined;
}

/** `name`: the path below /etc/kubernetes. */
export function isInstalledAs(file: OpenedFile | undefined, name: string): boolean {
  return file?.installedAt === `/etc/kubernetes/${name}`;
}

export function haveInstalledCertificatesExpired(machine: Machine, dateMs: number): boolean {
  return dateMs > clusterPkiOf(machine).options.renewedMs + YEAR_MS;
}
