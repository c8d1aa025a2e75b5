// Composition root: decides which processes a cluster has and on which machine each runs.
import { installedRelease, setInstalledRelease, setMachineRelease } from '../api/shared/releases/process-release.ts';
import type { Release } from '../api/shared/releases/release.ts';
import type { AuditLog } from '../components/apiserver/audit/audit-record.ts';
import { createNetTransport } from '../components/client/net-transport.ts';
import { parkPods } from '../components/client/parked-pods.ts';
import { startAutoscaler } from '../components/autoscaler/autoscaler.ts';
import { startCloud } from '../components/cloud/cloud.ts';
import { startCsiController } from '../components/cloud/csi/csi-controller.ts';
import type { Fleet } from '../components/cloud/fleet.ts';
import { startCloudControllerManager } from '../components/cloud/cloud-controller-manager.ts';
import type { Cluster, ClusterOptions } from './cluster-types.ts';
import { startControllerManager } from '../components/controllers/manager.ts';
import { controllers } from '../components/controllers/registry.ts';
import { createMachines, type Machines } from './wiring/machines.ts';
import { LOAD_BALANCER } from '../components/network/api-load-balancer.ts';
import { startInternet } from '../components/network/internet/internet.ts';
import { startRouter } from '../components/network/router.ts';
import { nodeSizeIn } from '../components/node/node-size.ts';
import { ImageCatalogue } from '../components/node/images/image-catalogue.ts';
import { copyFiles } from '../components/node/saved-files.ts';
import { DEFAULT_RUNTIME, installRuntime } from '../components/node/runtime/products/registry.ts';
import { type NetworkSources, emptyPacketLog } from './wiring/cluster-network.ts';
import { type ClusterKeys, keysOf } from './wiring/cluster-keys.ts';
import { ComputerCalls } from './inputs/computer-calls.ts';
import {
  answeringServer,
  type ApiServers,
  type ControlPlaneOptions,
  type ControlPlanePrograms,
  controlPlanePrograms,
  runLoadBalancer,
  type Signing,
} from './wiring/control-plane-programs.ts';
import { closeConnections } from './faults/switches.ts';
import { beginChange, continueChange, type InstallerTools } from './wiring/installer.ts';
import { setUpPki } from './wiring/node-pki.ts';
import { applyWorkerChange } from './wiring/worker-changes.ts';
import { KubectlProcess } from './inputs/kubectl-process.ts';
import { RunningCluster } from './running-cluster.ts';
import type { Preset } from './presets/preset.ts';
import { defaultWorkers, presetNamed } from './presets/registry.ts';
import { createSharedFiles } from './presets/shared-files.ts';
import { withCurrentCertificates } from './saved/saved-certificates.ts';
import { savedMemberCount } from './saved/saved-etcd.ts';
import { loadState, seedOfStart } from './saved/saved-state.ts';
import { releaseToInstall, savedMachineRelease } from './saved/saved-release.ts';
import { resumeRegistry } from './saved/saved-registry.ts';
import { resumeTraffic } from './saved/saved-traffic.ts';
import { schedulerConfiguration } from './wiring/scheduler-configuration.ts';
import { startScheduler } from '../components/scheduler/scheduler.ts';
import { serveVisits } from './inputs/visits.ts';
import { invariant } from '../base/sim/invariant.ts';
import { type Kernel, createKernel } from '../base/sim/kernel.ts';
import type { Machine } from '../base/sim/machine.ts';
import type { Context, Sim } from '../base/sim/sim.ts';
import { setTiming } from '../base/sim/timing.ts';
import { type Software, startNewNode, startNode } from './wiring/start-node.ts';
import { program } from './wiring/startup-times.ts';
import type { Addon } from '../components/addons/addon.ts';
import { kubeadmObjects } from './presets/kubeadm-objects.ts';
import { emptyEtcd } from './wiring/machine-roles.ts';
import { loadLocalParts } from './presets/load-local-parts.ts';

/**
 * Creates a cluster at instant 0, or at the instant of the saved state. Its processes have not started yet: run the
 * cluster until every step of `boot()` is done.
 */
export function createCluster(options: ClusterOptions = {}): Cluster {
  return createVariant(options, 0);
}

/**
 * Each `variant` above 0 draws other random numbers. The keys stay, so the credentials in logged requests are still
 * valid.
 */
export function createVariant(options: ClusterOptions, variant: number): Cluster {
  return assemble(
    options.local === undefined ? options : loadLocalParts().withLocalShape(options, options.local),
    variant,
  );
}

function assemble(options: ClusterOptions, variant: number): Cluster {
  const starts = (options.resume?.starts ?? 0) + 1;
  const kernel = kernelOf({ ...options, seed: (options.seed ?? 1) + variant }, starts);
  const release = installedRelease(kernel);
  const preset = options.local === undefined ? presetOf(options) : loadLocalParts().localPreset(options.local);
  const machines = createMachines(kernel, options.workers ?? defaultWorkers(preset.name), preset);
  const signing = signingOf(options);
  fillDisks(kernel, machines, options, signing);
  const kubectl = new KubectlProcess();
  const servers: ApiServers = new Map();
  const audit: AuditLog = { listener: undefined };
  const hasPeers = machines.loadBalancer !== undefined || machines.isBare;
  const contest = hasPeers || options.standby === true ? 'rivals' : machines.etcd.length > 1 ? 'outages' : 'none';
  const addons = options.addons === false ? [] : preset.addons(release);
  const packets = emptyPacketLog();
  const sources: NetworkSources = { kernel, machines, packets };
  setUpPki(sources, signing);
  const computerCalls = new ComputerCalls(kernel);
  const programs: Software['programs'] = (machine) =>
    controlPlanePrograms(sources, machine, {
      addons: installedAddons(machines, addons, release),
      servers,
      audit,
      computerCalls,
      signing,
      ...storageLimits(options),
      chosenParts: options.chosenParts,
      contest,
      hasCloud: preset.hasCloud,
      startMember: (added, cause) => startServices(kernel, added, programs(added), cause),
    });
  if (hasPeers) createSharedFiles(machines, signing.signerSeed);
  startControlPlane(kernel, machines, programs, preset);
  if (options.standby === true && !hasPeers) startStandby(kernel, signing);
  const catalogue = new ImageCatalogue(options.images, options.timing);
  resumeRegistry(catalogue.registry, options.resume);
  const { processes, runtime = DEFAULT_RUNTIME } = options;
  const switches: Software['switches'] = () => cluster.faults.world.switches;
  const software: Software = {
    catalogue,
    addons,
    processes,
    nodeSize: nodeSizeIn({ ...options, ...options.local?.size }),
    runtime,
    preset,
    programs,
    signing,
    switches,
  };
  for (const machine of machines.nodes) installRuntime(machine, runtime);
  for (const machine of machines.nodes) startNode(sources, machine, software);
  if (machines.router !== undefined) kernel.start(machines.router, { name: 'router', run: startRouter });
  if (preset.hasCloud) startProvider(sources, software, options);
  kernel.start(machines.laptop, { name: 'kubectl', run: (sim) => startLaptop(sim, kubectl, sources) });
  kernel.start(machines.internet, { name: 'internet', run: startInternet });
  const installer: InstallerTools = {
    ...sources,
    startNode: (machine, cause) => startNewNode(sources, machine, software, cause),
  };
  continueChange(installer);
  const watched = controllers.map(({ name, watches }) => ({ name, watches: watches.map(({ kind }) => kind.plural) }));
  const cluster: RunningCluster = new RunningCluster({
    ...{ options, kernel, machines, kubectl },
    controllers: { 'kube-controller-manager': watched },
    apiServer: () => answeringServer(sources, servers),
    changeMachines: (change, ctx) =>
      change.type === 'worker'
        ? applyWorkerChange(installer, kubectl.sim, change, ctx)
        : beginChange(installer, change, ctx),
    audit,
    computerCalls,
    packets,
    catalogue,
    starts,
    chosenParts: options.chosenParts,
    signerSeed: signing.signerSeed,
    keys: signing,
    archiveBytes: options.archiveBytes,
    ...(options.inputLimit === undefined ? {} : { inputLimit: options.inputLimit }),
  });
  resumeTraffic(cluster.parts, options.resume);
  return cluster;
}

function storageLimits(
  options: ClusterOptions,
): Pick<ControlPlaneOptions, 'compactionIntervalUs' | 'etcdHistoryLimit' | 'etcdQuotaBytes' | 'podLimit'> {
  const { compaction, compactionIntervalMs = 0, etcdHistoryLimit, etcdQuotaBytes, podLimit } = options;
  return {
    compactionIntervalUs: compaction === false ? 0 : compactionIntervalMs * 1000,
    etcdHistoryLimit,
    etcdQuotaBytes,
    podLimit,
  };
}

function fillDisks(
  kernel: Kernel,
  machines: Machines,
  { resume, parkedPods }: ClusterOptions,
  signing: Signing & ClusterKeys,
): void {
  if (resume !== undefined)
    loadState(kernel, machines, withCurrentCertificates(resume, signing, kernel.calendar.dateUs(resume.timeUs) / 1000));
  else if (machines.isBare) emptyEtcd(machines, machines.controlPlane, 0);
  if (parkedPods !== undefined) parkPods(kernel.machines, parkedPods);
  for (const machine of machines.nodes)
    setMachineRelease(machine, savedMachineRelease(resume, machine) ?? installedRelease(kernel));
}

/** What the API server creates at its first start. On bare machines, kubeadm does that. */
function installedAddons(machines: Machines, addons: readonly Addon[], release: Release): readonly Addon[] {
  if (machines.isBare || addons.length === 0) return [];
  return machines.nodes.includes(machines.controlPlane) ? [...addons, kubeadmObjects(machines, release)] : addons;
}

function kernelOf(options: ClusterOptions, starts: number): Kernel {
  const { seed = 1, eventsBefore = 0, traceLimit, calendarMs } = options;
  const kernel = createKernel({
    seed: seedOfStart(seed, starts),
    eventsBefore,
    ...(traceLimit === undefined ? {} : { traceLimit }),
    ...(calendarMs === undefined ? {} : { calendarMs }),
  });
  setTiming(kernel, options.timing);
  setInstalledRelease(kernel, releaseToInstall(options));
  return kernel;
}

/** The keys stay the same when a saved cluster starts again. */
function signingOf(options: ClusterOptions): Signing & ClusterKeys {
  const { seed: signerSeed = 1, rootCertificate } = options;
  return { signerSeed, ...keysOf(options), ...(rootCertificate === undefined ? {} : { rootCertificate }) };
}

function presetOf({
  preset: name,
  resume,
  chosenParts,
  etcdMembers = savedMemberCount(resume?.files),
}: ClusterOptions): Preset {
  const named = presetNamed(name);
  invariant(named !== undefined, () => `no preset has the name ${name}`);
  const preset = named.hasLocalPath === true ? loadLocalParts().withLocalPath(named) : named;
  if (chosenParts !== undefined) return { ...preset, hasCloud: false, addons: () => [] };
  return etcdMembers === undefined || preset.isBare === true ? preset : { ...preset, etcdMembers };
}

function startServices(kernel: Kernel, machine: Machine, programs: ControlPlanePrograms, cause?: Context): void {
  for (const [name, { process, begin, run }] of Object.entries(programs)) {
    const comeUp = program(name as keyof ControlPlanePrograms, run);
    const runProcess = (sim: Sim): void => {
      begin?.();
      comeUp(sim);
    };
    kernel.start(machine, { name: process, run: runProcess }, cause);
  }
}

/** Starts those parts of the control plane that do not run in static pods. */
function startControlPlane(
  kernel: Kernel,
  machines: Machines,
  programs: Software['programs'],
  { hasCloud }: Preset,
): void {
  for (const machine of new Set([...machines.etcd, ...machines.controlPlanes])) {
    if (!machines.nodes.includes(machine)) startServices(kernel, machine, programs(machine));
  }
  const { loadBalancer } = machines;
  if (loadBalancer !== undefined)
    kernel.start(loadBalancer, { name: LOAD_BALANCER, run: (sim) => runLoadBalancer(sim, machines) });
  const start = (name: string, run: (sim: Sim) => void): void => kernel.start(machines.controlPlane, { name, run });
  if (!hasCloud) return;
  start(
    'cloud-controller-manager',
    program('cloud-controller-manager', (sim) => startCloudControllerManager(sim)),
  );
  start(
    'csi-controller',
    program('csi-controller', (sim) => startCsiController(sim)),
  );
}

/** The user's computer in the simulation. Its programs use the API server, and Services from outside the cluster. */
function startLaptop(sim: Sim, kubectl: KubectlProcess, sources: NetworkSources): void {
  kubectl.connect(sim);
  serveVisits(sim, sources);
}

/** The second machine starts later, so that the processes of the first one lead. */
const STANDBY_START_US = 10_000_000;

/**
 * A second instance of each component that needs a leader. It has its machine's name, because the names of processes
 * are unique.
 */
function startStandby(kernel: Kernel, signing: Signing): void {
  const machine = kernel.machine('control-plane-2', '10.0.0.11');
  const contest = 'rivals';
  const start = (name: string, run: (sim: Sim) => void): void =>
    kernel.start(machine, {
      name: `${name}/${machine.name}`,
      run: (sim) => void sim.clock.after(STANDBY_START_US, true, () => run(sim)),
    });
  start('kube-controller-manager', (sim) => startControllerManager(sim, { ...signing, contest }));
  start('kube-scheduler', (sim) =>
    startScheduler(sim, {
      transport: createNetTransport(sim),
      contest,
      configuration: () => schedulerConfiguration(sim),
    }),
  );
}

/** The cloud provider, and the autoscaler that orders machines from it. */
function startProvider(sources: NetworkSources, software: Software, { workers, maxWorkers }: ClusterOptions): void {
  const { kernel, machines } = sources;
  const fleet: Fleet = {
    machines: machines.workers,
    copyFiles,
    add: (name, ctx) => startNewNode(sources, machines.addWorker(name), software, ctx),
    remove: (name) => {
      const machine = machines.workers.find((worker) => worker.name === name);
      if (machine === undefined) return;
      closeConnections(machine);
      machines.remove(machine);
    },
  };
  kernel.start(machines.cloud, { name: 'cloud', run: (sim) => startCloud(sim, fleet) });
  const limits = { minimum: workers ?? defaultWorkers(software.preset.name), maximum: maxWorkers ?? 0 };
  if (limits.maximum <= limits.minimum) return;
  const run = program('cluster-autoscaler', (sim) => startAutoscaler(sim, limits));
  kernel.start(machines.controlPlane, { name: 'cluster-autoscaler', run });
}
