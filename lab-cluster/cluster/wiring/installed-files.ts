// The registry of the files that nodes have from their installation. `components/node/installed-files.ts` says how they
// are kept.
import { machineRelease } from '../../api/shared/releases/process-release.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import { helmFiles, kubectlShellFiles } from '../../components/node/commands/kubectl.ts';
import type { InstalledFiles } from '../../components/node/installed-files.ts';
import { kernelPreparation } from '../../components/node/kernel/linux.ts';
import { kubeletFiles } from '../../components/node/kubelet/startup/kubelet-machine.ts';
import { cniConfiguration, cniPrograms } from '../../components/node/cni-files.ts';
import { nodePrograms } from '../../components/node/runtime/node-system.ts';
import { runtimeOf } from '../../components/node/runtime/products/registry.ts';
import {
  enabledUnit,
  kubeadmDropIn,
  kubeadmFlags,
  kubeletUnit,
  runtimeUnit,
  systemUnits,
} from '../../components/node/systemd/installed-units.ts';
import type { Preset } from '../presets/preset.ts';
import type { ClusterKeys } from './cluster-keys.ts';
import type { Signing } from './control-plane-programs.ts';
import type { Machines } from './machines.ts';
import { pkiFiles } from './node-pki.ts';
import { MACHINE_DNS } from '../../components/network/internet/sites.ts';
import { runtimeFiles } from '../../components/node/runtime/runtime-files.ts';
import { hostsOfMachine } from '../../components/node/system-files.ts';
import { packageFiles } from '../../components/node/packages/installed-packages.ts';

export interface Installation {
  readonly machine: Machine;
  readonly machines: Machines;
  readonly preset: Preset;
  readonly signing: Signing & ClusterKeys;
}

/** It runs at the start of every node, so it must be cheap: give a function for each content that takes work. */
type Provider = (installation: Installation) => InstalledFiles;

/** What the operating system and the packages bring. */
const OF_PACKAGES: readonly Provider[] = [
  () => systemUnits,
  ({ machine }) => nodePrograms(runtimeOf(machine)),
  shared(({ machine }) => runtimeUnit(runtimeOf(machine))),
  shared(({ machine }) => runtimeFiles(runtimeOf(machine))),
  networkFiles,
  () => cniPrograms,
  shared(({ machine, machines }) =>
    packageFiles(runtimeOf(machine).process, machineRelease(machine), { isHeld: !machines.isBare }),
  ),
  () => kubeletUnit,
  shared(() => enabledUnit('kubelet')),
  () => kubeadmDropIn,
  () => kubectlShellFiles,
];

/** What a machine gets when it becomes a part of a cluster. A bare machine lacks these. */
const OF_CLUSTER: readonly Provider[] = [
  () => kernelPreparation,
  ({ machine, machines }) => pkiFiles(machines, machine),
  shared(({ machine }) => kubeadmFlags(runtimeOf(machine), machineRelease(machine))),
  ({ machine }) => kubeletFiles(machine),
  () => cniConfiguration,
  ({ machine, machines }) => (machines.controlPlanes.includes(machine) ? helmFiles : {}),
];

export function filesOfInstallation(installation: Installation): readonly InstalledFiles[] {
  const providers = installation.machines.isBare ? OF_PACKAGES : [...OF_PACKAGES, ...OF_CLUSTER];
  return providers.map((provide) => provide(installation));
}

/** For files that depend only on the runtime, on the version, and on whether the machine is bare. */
function shared(provide: Provider): Provider {
  const known = new Map<string, InstalledFiles>();
  return (installation) => {
    const { machine, machines } = installation;
    return slot(known, `${runtimeOf(machine).name} ${machineRelease(machine).version} ${machines.isBare}`, () =>
      provide(installation),
    );
  };
}

/** Simplified: /etc/hosts names the nodes that the cluster has when a program first reads it. */
function networkFiles({ machine, machines }: Installation): InstalledFiles {
  const others = (): string =>
    machines.nodes.map((other) => (other === machine ? '' : `${other.address}\t${other.name}\n`)).join('');
  return {
    '/etc/hosts': { content: () => hostsOfMachine(machine) + others() },
    '/etc/resolv.conf': { content: `nameserver ${MACHINE_DNS}\n` },
  };
}
