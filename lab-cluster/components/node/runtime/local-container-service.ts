// Answers ctr, docker and podman: pulls images, and starts, stops and removes containers that Kubernetes does not know.
import type { Context } from '../../../base/sim/sim.ts';
import { createContainer, removeContainer, scheduleEnd, startContainer, stopContainer } from './container-service.ts';
import type { ContainerRecord } from './container-table.ts';
import type { ContainerConfig, CriReply, CriSandbox } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { hexIdentifier } from './identifier.ts';
import { loadImage, pullImage } from './image-service.ts';
import { isolatedNetwork } from './isolated-network.ts';
import { localAddress, localContainers, localImages, type LocalRequest } from './local-containers.ts';

/** Simplified: these containers have no network. */
export function serveLocalContainers(kubernetes: Daemon, nodeName: string): void {
  const { sim } = kubernetes;
  const table = localContainers(sim.machine);
  const own = {
    listeners: new Set<never>(),
    endTimers: new Map(),
    endCallbacks: new Map(),
    network: () => isolatedNetwork('127.0.0.1'),
  };
  const daemon: Daemon = { ...kubernetes, table, images: localImages(sim.machine), ...own };
  const schedule = (id: string): void => {
    const container = table.containers.get(id);
    if (container?.state === 'running') scheduleEnd(daemon, container);
  };
  for (const id of table.containers.keys()) schedule(id);
  table.exits.announce = schedule;
  sim.net.listen(localAddress(nodeName), (exchange) => {
    const request = exchange.request as LocalRequest;
    const { ctx } = exchange;
    const pass = (reply: CriReply<unknown>, cause = ctx): void => exchange.reply(reply, cause);
    const done = (): void => pass({ ok: true, value: undefined });
    switch (request.op) {
      case 'pull':
        return pullImage(daemon, request, ctx, pass);
      case 'load':
        return pass(loadImage(request.isForKubernetes ? kubernetes : daemon, request.name, request.image));
      case 'run':
        return run(daemon, request, ctx, pass);
      case 'stop':
        return stopContainer(daemon, request.id, request.timeoutMs, ctx, done);
      case 'remove':
        removeContainer(daemon, request.id, ctx);
        return done();
    }
  });
}

type Run = Extract<LocalRequest, { readonly op: 'run' }>;

function run(
  daemon: Daemon,
  request: Run,
  ctx: Context,
  pass: (reply: CriReply<ContainerRecord>, ctx?: Context) => void,
): void {
  const { table, sim } = daemon;
  // A removed container's name can be used again, and the new container has another id.
  const id = hexIdentifier(`local ${request.name} ${sim.clock.nowUs}`);
  const sandbox = sandboxOf(id, request.name, sim.clock.nowUs);
  table.sandboxes.set(id, sandbox);
  createContainer(daemon, sandbox, configOf(request), ctx, (created, cause) => {
    if (!created.ok) return pass(created, cause);
    startContainer(daemon, created.value.id, cause, pass);
  });
}

function sandboxOf(id: string, name: string, createdAtUs: number): CriSandbox {
  const config = {
    podUid: id,
    podName: name,
    namespace: '',
    attempt: 0,
    hostNetwork: false,
    resolvConf: '',
    qosClass: 'BestEffort',
  } as const;
  return { id, config: { ...config, hostname: id.slice(0, 12) }, ip: '127.0.0.1', state: 'ready', createdAtUs };
}

function configOf({ image, name, command }: Run): ContainerConfig {
  const streams = { tty: false, stdin: false, stdinOnce: false };
  return {
    name,
    image,
    attempt: 0,
    command: [],
    args: command,
    env: [],
    ports: [],
    mounts: [],
    cpuShares: 1024,
    runsToEnd: false,
    ...streams,
  };
}
