// Asks the container runtime of a node for containers without Kubernetes, for ctr, docker, nerdctl and podman.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { loggedBetween } from '../runtime/container-output.ts';
import { joinLog } from '../runtime/log-chunks.ts';
import type { ContainerRecord } from '../runtime/container-table.ts';
import type { CriReply } from '../runtime/cri.ts';
import { localAddress, localContainers, type LocalRequest } from '../runtime/local-containers.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import type { CommandHost } from './command.ts';

const POLL_MS = 100;

/** Where containerd keeps the images and containers of the kubelet. */
export const KUBERNETES_NAMESPACE = 'k8s.io';

/** Removes `-n NAME` of nerdctl from a command line. */
export function takeNamespace(words: string[]): string {
  const at = words.findIndex((word) => /^(?:-n|--namespace)(?:=|$)/.test(word));
  if (at < 0) return 'default';
  return words
    .splice(at, words[at]?.includes('=') === true ? 1 : 2)
    .join('=')
    .replace(/^[^=]*=/, '');
}

export type LocalAnswer =
  { readonly ok: true; readonly container?: ContainerRecord } | { readonly ok: false; readonly problem: string };

export function* askRuntime({ sim, client }: CommandHost, request: LocalRequest): Task<LocalAnswer> {
  const ctx = client ?? { span: 0, background: false };
  const sent = yield* sim.net.call<CriReply<ContainerRecord | undefined>>(localAddress(sim.machine.name), request, ctx);
  if (!sent.ok) {
    const { socket } = runtimeOf(sim.machine);
    return {
      ok: false,
      problem: `failed to dial "${socket}": connection error: dial unix ${socket}: connect: connection refused`,
    };
  }
  if (!sent.value.ok) return { ok: false, problem: sent.value.error.message };
  return { ok: true, ...(sent.value.value && { container: sent.value.value }) };
}

/** Prints the output of a container until it ends. Returns its exit code. */
export function* followOutput(host: CommandHost, process: Process, id: string): Task<number> {
  for (let seenUs = 0; ;) {
    const { clock } = host.sim;
    const container = localContainers(host.sim.machine).containers.get(id);
    if (container === undefined) return 137;
    seenUs = yield* printLog(host, process, container, seenUs);
    if (container.state === 'exited' && seenUs >= container.finishedAtUs) return container.exitCode;
    if (clock.nowUs > seenUs) continue;
    yield* process.sleep(POLL_MS);
  }
}

/** Returns the time until which everything is printed. */
export function* printLog(
  { sim }: CommandHost,
  process: Process,
  container: ContainerRecord,
  fromUs = 0,
): Task<number> {
  const { nowUs, calendar } = sim.clock;
  const lines = loggedBetween(
    localContainers(sim.machine),
    container,
    { name: container.name, calendar },
    fromUs,
    nowUs,
  );
  yield* process.print(toBytes(joinLog(lines)));
  return nowUs;
}

/** Finds a container by its name or the beginning of its id. */
export function findLocal({ sim }: CommandHost, word: string): ContainerRecord | undefined {
  const all = [...localContainers(sim.machine).containers.values()];
  return all.find(({ name }) => name === word) ?? (word === '' ? undefined : all.find(({ id }) => id.startsWith(word)));
}
