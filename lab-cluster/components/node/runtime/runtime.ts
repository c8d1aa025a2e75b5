// The container runtime of one node: answers CRI requests and streams container events. `products/` has what differs
// between runtimes. Containers are stored in the machine's kernel, so they keep running when the runtime is killed.
import type { Context, Exchange, Sim } from '../../../base/sim/sim.ts';
import { withResult } from '../../../base/sim/task.ts';
import { setStartServer } from '../../../unix/sockets/machine-sockets.ts';
import {
  scheduleEnd,
  createContainer,
  removeContainer,
  startContainer,
  stopContainer,
  updateResources,
} from './container-service.ts';
import type { ComponentHost } from './component-types.ts';
import { type ContainerProcesses, setContainerProcesses } from './container-processes.ts';
import { openSystem } from './container-systems.ts';
import { containerStats } from './container-stats.ts';
import { execSync } from './exec-sync.ts';
import { isolatedNetwork } from './isolated-network.ts';
import { unixProcesses } from './unix-processes.ts';
import { type CriError, type CriReply, type CriRequest, type CriSandbox, runtimeAddress } from './cri.ts';
import type { Cni, Daemon, RuntimeTimes } from './daemon.ts';
import { ImageCatalogue } from '../images/image-catalogue.ts';
import { imageStatus, pullImage, removeImage, resolveImage } from './image-service.ts';
import { serveLocalContainers } from './local-container-service.ts';
import { forwardPort, startIdleServers, type WatchOpening } from './pod-ports.ts';
import { probeContainer } from './probe.ts';
import { versionText } from './products/product.ts';
import { runtimeOf } from './products/registry.ts';
import { containerTable, imageStore } from './container-table.ts';
import { readHandlers } from './handlers.ts';
import { recoverContainers } from './reboot.ts';
import { openSession } from './session-service.ts';
import { removeSandbox, runSandbox, stopSandbox } from './sandbox-service.ts';
import { machineProcesses } from '../kernel/processes.ts';

export interface RuntimeOptions {
  readonly nodeName: string;
  readonly cni: Cni;
  /** Images that are on the node's disk at its first start. */
  readonly preloadedImages?: readonly string[];
  /** The images in the registries. All nodes share it. Default: the built-in images. */
  readonly catalogue?: ImageCatalogue;
  readonly times?: Partial<RuntimeTimes>;
  /** What exec, attach and port-forward reach. Default: the servers that the images describe. */
  readonly processes?: ContainerProcesses;
  /** The network that programs in a pod use. Default: it reaches nothing. */
  readonly network?: Daemon['network'];
  /** The network that the node itself uses. Default: it reaches nothing. */
  readonly nodeNetwork?: Daemon['nodeNetwork'];
  readonly onCommandFailed?: Daemon['onCommandFailed'];
  readonly watchForward?: (sandbox: CriSandbox, port: number, ctx: Context) => WatchOpening;
  readonly components?: ComponentHost;
}

const defaultTimes: RuntimeTimes = {
  sandboxMs: 90,
  createMs: 20,
  startMs: 30,
  resolveMs: 250,
  bytesPerSecond: 40_000_000,
};

export function startRuntime(sim: Sim, options: RuntimeOptions): void {
  recoverContainers(sim.machine, sim.clock.nowUs);
  const product = runtimeOf(sim.machine);
  const daemon: Daemon = {
    sim,
    product,
    handlers: readHandlers(sim.machine, product),
    cni: options.cni,
    times: { ...defaultTimes, ...options.times },
    catalogue: options.catalogue ?? new ImageCatalogue(),
    table: containerTable(sim.machine),
    processes: options.processes ?? {
      connect: (sandbox, port, client, ctx) =>
        forwardPort(sim, sandbox, port, client, options.watchForward?.(sandbox, port, ctx)),
      ...unixProcesses(sim, product, (id) => openSystem(daemon, id)),
    },
    network: options.network ?? ((sandbox) => isolatedNetwork(sandbox.ip)),
    onCommandFailed: options.onCommandFailed,
    nodeProcesses: (cause) => machineProcesses(sim.machine, cause),
    nodeNetwork: options.nodeNetwork ?? (() => isolatedNetwork(sim.machine.address)),
    ...(options.components === undefined ? {} : { components: options.components }),
    images: imageStore(sim.machine),
    listeners: new Set(),
    endTimers: new Map(),
    endCallbacks: new Map(),
  };
  for (const name of options.preloadedImages ?? []) {
    const image = resolveImage(daemon, name);
    if (image.ok) daemon.images.set(image.value.name, image.value);
  }
  // Containers kept running while containerd was down, and some may have ended.
  for (const container of [...daemon.table.containers.values()]) {
    if (container.state === 'running') scheduleEnd(daemon, container);
  }
  daemon.table.exits.announce = (id) => {
    const container = daemon.table.containers.get(id);
    if (container !== undefined) scheduleEnd(daemon, container);
  };
  setContainerProcesses(sim.machine, daemon.processes);
  setStartServer(sim.machine, startIdleServers(daemon));
  sim.net.listen(runtimeAddress(options.nodeName), (exchange) => serve(daemon, exchange));
  serveLocalContainers(daemon, options.nodeName);
}

function serve(daemon: Daemon, exchange: Exchange): void {
  const request = exchange.request as CriRequest;
  const { ctx } = exchange;
  const { table } = daemon;
  const answer = (value: unknown, cause = ctx): void => exchange.reply({ ok: true, value }, cause);
  const pass = (reply: CriReply<unknown>, cause = ctx): void => exchange.reply(reply, cause);
  const refuse = (code: CriError['code'], message: string): void =>
    exchange.reply({ ok: false, error: { code, message } }, ctx);
  switch (request.op) {
    case 'Status':
      return answer({ version: versionText(daemon.product) });
    case 'RunPodSandbox':
      return runSandbox(daemon, request.config, ctx, pass);
    case 'StopPodSandbox':
      return stopSandbox(daemon, request.sandboxId, ctx, () => answer(undefined));
    case 'RemovePodSandbox':
      return removeSandbox(daemon, request.sandboxId, ctx, () => answer(undefined));
    case 'ListPodSandboxes':
      return answer([...table.sandboxes.values()]);
    case 'ListContainers':
      return answer([...table.containers.values()]);
    case 'ListContainerStats':
      return answer(containerStats(daemon.sim.machine, daemon.sim.clock.nowUs));
    case 'ListImages':
      return answer([...daemon.images.values()]);
    case 'ImageStatus':
      return answer(imageStatus(daemon, request.image));
    case 'PullImage':
      return pullImage(daemon, request, ctx, pass);
    case 'RemoveImage':
      return answer(removeImage(daemon, request.image));
    case 'CreateContainer': {
      const sandbox = table.sandboxes.get(request.sandboxId);
      if (sandbox?.state !== 'ready')
        return refuse('NotFound', `failed to find sandbox id "${request.sandboxId}": not found`);
      return createContainer(daemon, sandbox, request.config, ctx, pass);
    }
    case 'StartContainer':
      return startContainer(daemon, request.containerId, ctx, pass);
    case 'UpdateContainerResources':
      return pass(updateResources(daemon, request.containerId, request.resources, ctx));
    case 'StopContainer':
      return stopContainer(daemon, request.containerId, request.timeoutMs, ctx, () => answer(undefined));
    case 'RemoveContainer':
      removeContainer(daemon, request.containerId, ctx);
      return answer(undefined);
    case 'ExecSync':
      return daemon.sim.spawn(withResult(execSync(daemon, request, ctx), pass));
    case 'Probe': {
      const container = table.containers.get(request.containerId);
      if (container === undefined) return refuse('NotFound', `container "${request.containerId}" not found`);
      const ip = table.sandboxes.get(container.sandboxId)?.ip ?? '';
      return daemon.sim.spawn(withResult(probeContainer(daemon, { container, ip }, request.action, ctx), answer));
    }
    case 'Exec':
    case 'Attach':
    case 'PortForward':
      return openSession(daemon, request, exchange);
    case 'GetContainerEvents':
      daemon.listeners.add(exchange);
      exchange.onClose(() => daemon.listeners.delete(exchange));
      // A kubelet that waited for containerd continues now, so the start of containerd is the cause.
      return exchange.reply(
        { ok: true, value: undefined },
        { span: daemon.sim.startedBy.span, background: ctx.background },
      );
  }
}
