// What a starting kubelet sees of its machine, and the configuration file that the machine was installed with.
import { machineRelease } from '../../../../api/shared/releases/process-release.ts';
import type { Machine } from '../../../../base/sim/machine.ts';
import type { Sim } from '../../../../base/sim/sim.ts';
import { stringOfBytes } from '../../../../base/text/utf8.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import { hostReader, isAsInstalled, readHostFile } from '../../host-reader.ts';
import type { InstalledFiles } from '../../installed-files.ts';
import { linuxOf } from '../../kernel/linux.ts';
import { makeFolders } from '../../make-folders.ts';
import { programRelease } from '../../packages/installed-version.ts';
import { CONFIGURATION_FILE, hasHostFiles, hostFiles } from '../../pod-volumes.ts';
import { runtimeOf } from '../../runtime/products/registry.ts';
import { chosenCapacity } from '../../node-size.ts';
import { CLIENT_CA_FILE, kubeletConfiguration } from './installed-configuration.ts';
import type { KubeletMachine } from './start-plan.ts';

export const KUBECONFIG = '/etc/kubernetes/kubelet.conf';
const CURRENT_CERTIFICATE = '/var/lib/kubelet/pki/kubelet-client-current.pem';

export function kubeletMachine({ machine, clock }: Sim): KubeletMachine {
  const isUntouched = (path: string): boolean => isAsInstalled(machine, path);
  const hasCertificate = (): boolean =>
    isUntouched(CURRENT_CERTIFICATE) && isUntouched(hostReader(machine).linkTarget(CURRENT_CERTIFICATE) ?? '');
  return {
    hostname: machine.name,
    release: programRelease(machine, 'kubelet'),
    dateMs: clock.calendar.dateUs(clock.nowUs) / 1000,
    socket: runtimeOf(machine).socket,
    hasSwap: hasHostFiles(machine) && linuxOf(machine).swaps.size > 0,
    size: chosenCapacity(machine),
    isAsInstalled: (path) =>
      [CONFIGURATION_FILE, CLIENT_CA_FILE].includes(path)
        ? isUntouched(path)
        : path === KUBECONFIG && isUntouched(path) && hasCertificate(),
    read(path) {
      const content = readHostFile(machine, toBytes(path));
      return content.ok ? stringOfBytes(content.value) : undefined;
    },
    list(folder) {
      const names = filesOf(hostFiles(machine), { nowS: 0 }).list(toBytes(folder));
      return names.ok ? names.value.map(toText) : undefined;
    },
  };
}

function installedText(machine: Machine): string {
  return kubeletConfiguration({ socket: runtimeOf(machine).socket, featureGates: machineRelease(machine).switches });
}

export function kubeletFiles(machine: Machine): InstalledFiles {
  return { [CONFIGURATION_FILE]: { content: () => installedText(machine) } };
}

/** Returns false if the file is as on a new machine. */
export function restoreKubeletFile(machine: Machine): boolean {
  const files = filesOf(hostFiles(machine), { nowS: 0 });
  const present = files.readFile(CONFIGURATION_FILE);
  const content = installedText(machine);
  if (present.ok && present.value === content) return false;
  makeFolders(files, '/var/lib/kubelet');
  return files.writeFile(CONFIGURATION_FILE, content).ok;
}
