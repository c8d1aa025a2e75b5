// Starts a program of the control plane in its container: it reads flags and files, and then opens its ports or ends.
import { machineRelease, runAs } from '../../api/shared/releases/process-release.ts';
import { type Release, releaseOfVersion, RELEASES } from '../../api/shared/releases/release.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { reportProblem } from '../../components/client/settings/component-problems.ts';
import { gateNotes } from '../../components/client/settings/feature-gates.ts';
import { reportNotSimulated } from '../../components/client/settings/not-simulated.ts';
import { loadControlPlane } from '../../components/control-plane/load-control-plane.ts';
import {
  installedApiServer,
  installedControllerManager,
  installedEtcd,
  installedScheduler,
  isStartAsInstalled,
} from '../../components/control-plane/running/installed-starts.ts';
import { openInContainer, openOnHost } from '../../components/control-plane/running/program-files.ts';
import { etcdLine, klogLine } from '../../components/control-plane/running/program-log.ts';
import type { Refusal, Started, StartPlace } from '../../components/control-plane/running/start-types.ts';
import { presetConfiguration } from '../../components/kubeadm/installed/cluster-configuration.ts';
import { controlPlaneComponents } from '../../components/kubeadm/installed/control-plane-pods.ts';
import { commandOf } from '../../components/kubeadm/installed/manifest-text.ts';
import type { ComponentContainer } from '../../components/node/runtime/component-types.ts';
import type { Machines } from './machines.ts';

export interface StaticProgram<T extends Started> {
  readonly name: string;
  readonly installed: (place: StartPlace) => T;
  readonly read: (place: StartPlace) => T | Refusal;
}

function program<T extends Started>(
  name: string,
  installed: StaticProgram<T>['installed'],
  read: StaticProgram<T>['read'],
): StaticProgram<T> {
  return { name, installed, read };
}

export const STATIC_PROGRAMS = {
  etcd: program('etcd', installedEtcd, (place) => loadControlPlane().etcd(place)),
  apiServer: program('kube-apiserver', installedApiServer, (place) => loadControlPlane().apiServer(place)),
  controllerManager: program('kube-controller-manager', installedControllerManager, (place) =>
    loadControlPlane().controllerManager(place),
  ),
  scheduler: program('kube-scheduler', installedScheduler, (place) => loadControlPlane().scheduler(place)),
};

/** Undefined if the program has ended. */
export function readStart<T extends Started>(
  sim: Sim,
  machines: Machines,
  container: ComponentContainer,
  { name, installed, read }: StaticProgram<T>,
): T | undefined {
  const { machine } = sim;
  const external = machines.etcd.includes(machine) ? [] : machines.etcd.map(({ address }) => address);
  const own = machineRelease(machine);
  const ofImage = name === 'etcd' ? releaseWithEtcd(container.imageTag) : releaseOfVersion(container.imageTag);
  const pod = controlPlaneComponents(presetConfiguration(own, undefined, external), machine, machines.etcd, own).find(
    (each) => each.name === name,
  );
  const place: StartPlace = {
    sim,
    container,
    open: (path) => openInContainer(machine, container, path),
    openOnHost: (path) => openOnHost(machine, path),
    installedArgv: pod === undefined ? [] : commandOf(pod),
  };
  const isUsual = (name === 'etcd' || ofImage?.version === own.version) && isStartAsInstalled(place);
  const hasInstalledGates = isUsual && name !== 'etcd';
  runAs(sim, hasInstalledGates ? own : (ofImage ?? own.withDefaultGates));
  const start = isUsual ? installed(place) : read(place);
  if ('exitCode' in start) return refuseStart(sim, container, start);
  reportProblem(sim, undefined);
  const notes = ofImage === undefined ? [`the release ${container.imageTag}`] : hasInstalledGates ? gateNotes(own) : [];
  reportNotSimulated(sim, [...start.notSimulated, ...notes], container.print);
  container.listen(start.sockets);
  const [{ address, port } = { address: '', port: 0 }] = start.sockets;
  const serving = `Serving securely on ${address === '0.0.0.0' ? '[::]' : address}:${port}`;
  if (name !== 'etcd')
    container.print(klogLine(sim, 'I', 'server.go:150', `"Version info" version="${container.imageTag}"`));
  container.print(
    name === 'etcd'
      ? etcdLine(sim, 'info', 'ready to serve client requests')
      : klogLine(sim, 'I', 'secure_serving.go:211', serving),
  );
  return start;
}

/** Simplified: all patch releases of etcd behave alike, and so do its minor releases. */
function releaseWithEtcd(tag: string): Release | undefined {
  const withStart = (start: string): Release | undefined =>
    RELEASES.find(({ table }) => table.images.etcd.startsWith(start));
  return withStart(tag) ?? withStart(/\d+\.\d+\./.exec(tag)?.[0] ?? tag);
}

export function refuseStart(sim: Sim, container: ComponentContainer, { lines, exitCode, problem }: Refusal): undefined {
  for (const line of lines) container.print(line);
  reportProblem(sim, { state: 'does not start', problem });
  container.ended(sim.startedBy, exitCode);
}
