// Creates, stops and removes pod sandboxes. A sandbox is a network namespace with an address, which the pod's
// containers share.
// Models containerd's internal/cri/server sandbox_run.go, sandbox_stop.go and sandbox_remove.go.
import type { Context } from '../../../base/sim/sim.ts';
import { ownSubnet, pluginProblem } from '../cni-files.ts';
import { forgetComponents } from './component-process.ts';
import { removeContainer, stopContainer } from './container-service.ts';
import type { CriReply, CriSandbox, SandboxConfig } from './cri.ts';
import { aboutUs, type Daemon, emit, endPodSpan, podKeyOf } from './daemon.ts';
import { callFailed, sandboxMade } from './decisions.ts';
import { hexIdentifier } from './identifier.ts';
import { containersOf } from './container-table.ts';
import { forgetPodProcesses } from './pod-processes.ts';
import { memoryFailure } from './start-obstacles.ts';
import { releasePid, pidOf } from '../kernel/pids.ts';

export function runSandbox(
  daemon: Daemon,
  config: SandboxConfig,
  ctx: Context,
  done: (reply: CriReply<CriSandbox>, ctx: Context) => void,
): void {
  const { sim, table } = daemon;
  const span = sim.trace.start('runtime', ctx, {
    verb: 'sandbox',
    object: `pods/${config.namespace}/${config.podName}`,
  });
  sim.clock.after(aboutUs(sim, daemon.times.sandboxMs), ctx.background, () => {
    const id = hexIdentifier(`sandbox ${config.podUid} ${config.attempt}`);
    if (config.handler !== undefined && !daemon.handlers.has(config.handler)) {
      const message = daemon.product.handlerError(id, config.handler);
      endPodSpan(daemon, span, config.podUid, callFailed({ message }), 1);
      return done({ ok: false, error: { code: 'Unknown', message } }, span);
    }
    const starved = memoryFailure(daemon.product, id, config.memoryLimitBytes);
    if (starved !== undefined) {
      const message = `failed to start sandbox "${id}": ${starved.answer}`;
      endPodSpan(daemon, span, config.podUid, callFailed({ message }), 1);
      return done({ ok: false, error: { code: 'Unknown', message } }, span);
    }
    const problem = config.hostNetwork ? undefined : pluginProblem(sim.machine);
    const network =
      problem !== undefined
        ? { ok: false as const, message: problem }
        : config.hostNetwork
          ? { ok: true as const, address: sim.machine.address }
          : daemon.cni.tryAdd(
              sim.machine,
              `${config.namespace}/${config.podName}/${config.podUid}`,
              config.hostPorts,
              ownSubnet(sim.machine),
            );
    if (!network.ok) {
      const message = `failed to setup network for sandbox "${id}": ${network.message}`;
      endPodSpan(daemon, span, config.podUid, callFailed({ message, isOfPlugin: true }), 1);
      return done({ ok: false, error: { code: 'Unknown', message } }, span);
    }
    const sandbox: CriSandbox = { id, config, ip: network.address, state: 'ready', createdAtUs: sim.clock.nowUs };
    table.sandboxes.set(id, sandbox);
    table.bySandbox.set(id, []);
    for (const process of [`shim ${id}`, id]) pidOf(sim.machine, process);
    if (!config.hostNetwork) table.byAddress.set(sandbox.ip, id);
    endPodSpan(daemon, span, config.podUid, sandboxMade({ id, address: config.hostNetwork ? undefined : sandbox.ip }));
    emit(daemon, { type: 'sandbox', sandbox, removed: false }, span);
    done({ ok: true, value: sandbox }, span);
  });
}

/**
 * Stops the running containers of a sandbox, then removes its network. Does nothing if the sandbox is already stopped.
 */
export function stopSandbox(daemon: Daemon, sandboxId: string, ctx: Context, done: () => void): void {
  const { table } = daemon;
  const sandbox = table.sandboxes.get(sandboxId);
  if (sandbox === undefined || sandbox.state === 'notready') return done();
  const running = containersOf(table, sandboxId).filter((container) => container.state === 'running');
  let left = running.length;
  const finish = (): void => {
    if (table.sandboxes.get(sandboxId)?.state !== 'ready') return done();
    if (!sandbox.config.hostNetwork) {
      table.byAddress.delete(sandbox.ip);
      daemon.cni.remove(daemon.sim.machine, podKeyOf(sandbox));
    }
    forgetPodProcesses(daemon.sim.machine, sandboxId);
    forgetComponents(daemon, sandboxId);
    const stopped: CriSandbox = { ...sandbox, state: 'notready' };
    table.sandboxes.set(sandboxId, stopped);
    emit(daemon, { type: 'sandbox', sandbox: stopped, removed: false }, ctx);
    done();
  };
  if (left === 0) return finish();
  for (const container of running) {
    stopContainer(daemon, container.id, 0, ctx, () => {
      left -= 1;
      if (left === 0) finish();
    });
  }
}

export function removeSandbox(daemon: Daemon, sandboxId: string, ctx: Context, done: () => void): void {
  stopSandbox(daemon, sandboxId, ctx, () => {
    const { table } = daemon;
    const sandbox = table.sandboxes.get(sandboxId);
    if (sandbox === undefined) return done();
    for (const container of containersOf(table, sandboxId)) removeContainer(daemon, container.id, ctx);
    table.sandboxes.delete(sandboxId);
    table.bySandbox.delete(sandboxId);
    for (const process of [`shim ${sandboxId}`, sandboxId]) releasePid(daemon.sim.machine, process);
    emit(daemon, { type: 'sandbox', sandbox, removed: true }, ctx);
    done();
  });
}
