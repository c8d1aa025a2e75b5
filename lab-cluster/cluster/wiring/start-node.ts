// Starts what runs on one node: systemd, which starts the runtime and the kubelet, and the agents beside them.
import { namingNodes } from '../inputs/course-nodes.ts';
import { installedRelease, machineRelease, setMachineRelease } from '../../api/shared/releases/process-release.ts';
import { presentRelease } from '../observe/versions.ts';
import { memberName } from './machines.ts';
import { setMemberNodes } from '../../components/node/commands/etcd.ts';
import { type Addon, imagesOf } from '../../components/addons/addon.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { nodeDriver, placeLabels } from '../../components/cloud/csi/node-part.ts';
import type { ClusterOptions } from '../cluster-types.ts';
import { createCni } from '../../components/network/cni.ts';
import { startPolicyAgent } from '../../components/network/policy/policy-agent.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { isEnforcingNode } from './policy-enforcement.ts';
import { startKubeProxy } from '../../components/node/kube-proxy/kube-proxy.ts';
import { chosenCapacity, type NodeSize, setNodeSize } from '../../components/node/node-size.ts';
import { startKubelet } from '../../components/node/kubelet/kubelet.ts';
import { installRuntime, type RuntimeName, runtimeOf } from '../../components/node/runtime/products/registry.ts';
import { runtimeAddress } from '../../components/node/runtime/cri.ts';
import { startRuntime } from '../../components/node/runtime/runtime.ts';
import type { NetworkSources } from './cluster-network.ts';
import type { ClusterKeys } from './cluster-keys.ts';
import { componentHost, type ContainerProgram } from './component-host.ts';
import { containerPrograms, staticPodPrograms } from './container-programs.ts';
import type { ControlPlanePrograms, Signing } from './control-plane-programs.ts';
import { nodeNetwork, podNetwork, reportGivingUp, watchForward } from './pod-network.ts';
import { markNode, writeFiles } from '../presets/join-control-plane.ts';
import type { ControlPlaneNode, Preset } from '../presets/preset.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Sim } from '../../base/sim/sim.ts';
import { installFiles } from '../../components/node/installed-files.ts';
import { hostFiles } from '../../components/node/pod-volumes.ts';
import { LoginSystem } from '../../components/node/runtime/node-login.ts';
import { installNodeSystem } from '../../components/node/runtime/node-system.ts';
import { simOfContainer } from '../../components/node/runtime/patience.ts';
import type { Launch } from '../../components/node/systemd/launch.ts';
import { startSystemd, type SystemdOptions } from '../../components/node/systemd/manager.ts';
import type { Daemon } from '../../components/node/systemd/service.ts';
import { runUnitCommand } from '../../components/node/systemd/unit-command.ts';
import { filesOfInstallation } from './installed-files.ts';
import { sharePki } from './node-pki.ts';
import { runNodeKubectl } from './pod-kubectl.ts';
import { setKubectl } from '../../components/node/commands/kubectl.ts';
import { program } from './startup-times.ts';
import type { Switches } from '../faults/switches.ts';
import { setLoginClient } from '../../components/node/commands/remote-login.ts';
import { checkRuntimeStart } from '../../components/node/runtime/runtime-files.ts';
import { loginClient } from '../inputs/logins.ts';
import { setSurroundings } from '../../components/kubeadm/installed/surroundings.ts';
import { hostReader } from '../../components/node/host-reader.ts';
import type { ComponentName } from '../../components/node/images/image-definition.ts';
import { surroundingsFor } from './machine-roles.ts';
import { localNode } from '../presets/local-cluster.ts';

/** What the containers of all machines run, and what the machines bring. */
export interface Software {
  /** They exist once the cluster does. */
  readonly switches: () => Switches;
  readonly signing: Signing & ClusterKeys;
  readonly catalogue: ImageCatalogue;
  readonly addons: readonly Addon[];
  readonly processes: ClusterOptions['processes'];
  readonly nodeSize: NodeSize;
  readonly runtime: RuntimeName;
  readonly preset: Preset;
  readonly programs: (machine: Machine) => ControlPlanePrograms;
}

export function startNewNode(sources: NetworkSources, machine: Machine, software: Software, cause: Context): void {
  const [installed, present] = [installedRelease(sources.kernel), presentRelease(sources)];
  setMachineRelease(machine, present.minor === installed.minor ? installed : present);
  installRuntime(machine, software.runtime);
  startNode(sources, machine, software, cause);
}

export function startNode(sources: NetworkSources, machine: Machine, software: Software, cause?: Context): void {
  const { kernel, machines } = sources;
  const { preset, signing } = software;
  const nodeName = machine.name;
  if (machines.isBare) machine.disk.set('bare', true);
  sharePki(machines, machine);
  setKubectl(machine, (process, ...rest) => namingNodes(process, machines, runNodeKubectl(process, ...rest)));
  setMemberNodes(machine, (member) =>
    machines.etcd.find((each) => memberName(each) === member && machines.nodes.includes(each)),
  );
  installFiles(machine, () => filesOfInstallation({ machine, machines, preset, signing }));
  setNodeSize(machine, software.nodeSize);
  setSurroundings(machine, surroundingsFor(sources, machine));
  const controlPlane = machines.isBare || machines.workers.includes(machine) ? undefined : preset.controlPlane;
  if (controlPlane !== undefined) writeFiles(machine, controlPlane, machines.etcd);
  const node: Node = { sources, machine, software, controlPlane };
  const systemd: SystemdOptions = {
    daemons: [runtimeDaemon(node), kubeletDaemon(node)],
    setProcess: (change, process, ctx) => software.switches().changeProcess(change, process, ctx),
    mayStayOff: () => machines.controlPlanes.length > 1 || machines.controlPlane !== machine,
    setPower: (change, ctx) => software.switches().changeMachine(change, nodeName, ctx),
    installCommands: () => installNodeSystem(hostFiles(machine)),
    runCommand(host, launch) {
      const sim = simOfContainer(host, { background: true, runsToEnd: false });
      const ctx = { span: sim.startedBy.span, background: true };
      return runUnitCommand(sim, new LoginSystem(sim, nodeNetwork(sources, sim, ctx), ctx), launch);
    },
  };
  setLoginClient(machine, loginClient(sources));
  startSystemd(kernel, machine, systemd, cause);
  if (!machines.isBare) startAgents(node, cause);
}

/** A bare machine gets them when its kubelet first starts. */
function startAgents(
  { sources: { kernel, machines }, machine, software: { addons } }: Omit<Node, 'controlPlane'>,
  cause?: Context,
): void {
  const nodeName = machine.name;
  if (machines.isBare && kernel.processes().some(({ name }) => name === `network-agent/${nodeName}`)) return;
  const start = (name: 'kube-proxy' | 'network-agent', run: (sim: Sim) => void): void =>
    kernel.start(machine, { name: `${name}/${nodeName}`, run: program(name, run) }, cause);
  if (addons.length === 0)
    start('kube-proxy', (sim) => startKubeProxy(sim, { nodeName, transport: createNetTransport(sim) }));
  const isEnforcing = (): boolean => isEnforcingNode({ kernel, machines }, machine);
  start('network-agent', (sim) => startPolicyAgent(sim, { nodeName, transport: createNetTransport(sim), isEnforcing }));
}

interface Node {
  readonly sources: NetworkSources;
  readonly machine: Machine;
  readonly software: Software;
  readonly controlPlane: ControlPlaneNode | undefined;
}

function runtimeDaemon({ sources, machine, software, controlPlane }: Node): Daemon {
  const { catalogue, addons, processes, programs } = software;
  const { service, process } = runtimeOf(machine);
  const usual = containerPrograms(sources);
  // kubeadm changes which machines have the programs of the control plane.
  const programOf = (name: ComponentName): ContainerProgram | undefined =>
    usual[name] ?? staticPodPrograms(programs(machine))[name];
  const start = (sim: Sim): void =>
    startRuntime(sim, {
      nodeName: machine.name,
      cni: createCni(),
      catalogue,
      components: componentHost(sources.kernel, machine, programOf),
      network: (sandbox, own, client, current) => podNetwork(sources, sandbox, own, client, current),
      onCommandFailed: (session, command) => reportGivingUp(sources, session, command),
      watchForward: (sandbox, port, ctx) => watchForward(sources, sim, sandbox, port, ctx),
      nodeNetwork: (own, cause) => nodeNetwork(sources, own, cause),
      preloadedImages: [...imagesOf(addons), ...(controlPlane?.images(machineRelease(machine)) ?? [])],
      ...(processes === undefined ? {} : { processes: processes(sim) }),
    });
  return {
    unit: service.unit,
    program: service.program,
    process: `${process}/${machine.name}`,
    firstPid: 612,
    run: (sim, launch) => program(process, () => checkRuntimeStart(sim, launch) && start(sim))(sim),
  };
}

function kubeletDaemon({ sources, machine, software, controlPlane }: Node): Daemon {
  const { preset } = software;
  const nodeName = machine.name;
  const rented = preset.hasCloud ? { labels: placeLabels(machine), storageDrivers: [nodeDriver] } : {};
  const capacity = chosenCapacity(machine);
  const start = (sim: Sim, { argv, exit }: Launch): void => {
    const role = sources.machines.controlPlanes.includes(machine) ? controlPlane : undefined;
    if (sources.machines.isBare) startAgents({ sources, machine, software }, sim.startedBy);
    startKubelet(sim, {
      nodeName,
      argv,
      exit,
      transport: createNetTransport(sim),
      network: (ctx) => nodeNetwork(sources, sim, ctx),
      reach: (host) =>
        sources.machines.nodes.find(
          (other) =>
            [other.name, other.address].includes(host) &&
            sources.kernel.isOn(other) &&
            sources.kernel.connects(machine, other),
        ),
      runtimeAddress: runtimeAddress(nodeName),
      ...rented,
      ...(preset.local && { labels: localNode(preset.local, nodeName)?.labels ?? {} }),
      capacity,
      ...(role && { taints: role.taints }),
    });
    if (role !== undefined) sim.spawn(markNode(sim, role));
  };
  const run: Daemon['run'] = (sim, launch) => program('kubelet', () => start(sim, launch))(sim);
  // Simplified: a real kubelet without its files fails every ten seconds.
  const waitsAtBoot = (): boolean =>
    sources.machines.isBare && !hostReader(machine).list('/var/lib/kubelet').includes('config.yaml');
  return { unit: 'kubelet', program: 'kubelet', process: `kubelet/${nodeName}`, firstPid: 731, run, waitsAtBoot };
}
