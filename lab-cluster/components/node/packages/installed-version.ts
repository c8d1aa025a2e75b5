// The version of kubelet, kubeadm, kubectl or crictl on a machine. It is at the end of the program's file, so it is
// saved with the files.
import { machineRelease } from '../../../api/shared/releases/process-release.ts';
import { type Release, releaseOfVersion } from '../../../api/shared/releases/release.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Bytes } from '../../../unix/program.ts';
import { programFile } from '../../../unix/system/executable.ts';
import { readHostFile } from '../host-reader.ts';

/** The file of a program in a version. The files that a machine was installed with name no version. */
export function versionedProgram(machine: Machine, program: string, version: string): Bytes {
  return `${programFile(program, 'gnu')}${version === firstVersion(machine, program) ? '' : version}`;
}

/** `v1.34.9`. Undefined if the machine lacks the program. */
export function installedVersion(
  machine: Machine,
  program: 'kubeadm' | 'kubelet' | 'kubectl' | 'crictl',
): string | undefined {
  const file = readHostFile(machine, `/usr/bin/${program}`);
  return file.ok ? (/\0(v[\d.]+)$/.exec(file.value.slice(-20))?.[1] ?? firstVersion(machine, program)) : undefined;
}

/** With its default gates. */
export function programRelease(machine: Machine, program: 'kubeadm' | 'kubelet'): Release {
  return releaseOfVersion(installedVersion(machine, program) ?? '') ?? machineRelease(machine).withDefaultGates;
}

function firstVersion(machine: Machine, program: string): string {
  const { minor, version } = machineRelease(machine);
  return program === 'crictl' ? `v${minor}.0` : version;
}
