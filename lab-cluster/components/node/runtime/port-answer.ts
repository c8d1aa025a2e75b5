// Computes how a pod answers a connection to one of its ports, for the packet walk. It reads only the state in the
// machine's kernel.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { listeningSocketsAt } from '../../../unix/sockets/machine-sockets.ts';
import { containersAt, containerTable, hasOpened, isListening } from './container-table.ts';
import { acceptsAt } from './service-targets.ts';

export type PortAnswer =
  /** The port is open. `page` is the body of the HTTP response, absent if the program speaks another protocol. */
  | { readonly kind: 'open'; readonly container: string; readonly pod: string; readonly page?: string }
  /** A pod has the address, but no container listens on the port. */
  | { readonly kind: 'closed'; readonly pod: string }
  /** No pod of this machine has the address. */
  | { readonly kind: 'noPod' };

export interface PortQuestion {
  readonly ip: string;
  readonly port: number;
  readonly path: string;
  /** The source address that the pod sees. */
  readonly client: string;
}

export function answerOf(machine: Machine, question: PortQuestion, nowUs: Micros): PortAnswer {
  const table = containerTable(machine);
  const container = containersAt(machine, question.ip).find((each) => acceptsAt(machine, each, question.port, nowUs));
  const sandbox = table.sandboxes.get(container?.sandboxId ?? table.byAddress.get(question.ip) ?? '');
  if (sandbox === undefined) return { kind: 'noPod' };
  const pod = `${sandbox.config.namespace}/${sandbox.config.podName}`;
  if (container === undefined) return { kind: 'closed', pod };
  const { page } = container.program;
  if (page === undefined || container.fault !== undefined) return { kind: 'open', container: container.name, pod };
  const values: Readonly<Record<string, string>> = {
    pod: sandbox.config.podName,
    path: question.path,
    ip: question.ip,
    client: question.client,
  };
  return {
    kind: 'open',
    container: container.name,
    pod,
    page: page.replace(/\{(\w+)\}/g, (all, name: string) => values[name] ?? all),
  };
}

/** The TCP ports of a pod's processes and computed programs: `8080`, `127.0.0.1:8080`. */
export function openPortsOf(machine: Machine, address: string, nowUs: Micros): readonly string[] {
  const ofProcesses = listeningSocketsAt(machine, address).map(({ local }) => local.replace('0.0.0.0:', ''));
  const computed = containersAt(machine, address).flatMap((container) =>
    container.program.ports
      .filter((port) => hasOpened(container, port, nowUs) && !ofProcesses.includes(`127.0.0.1:${port}`))
      .map((port) => (isListening(container, port, nowUs) ? String(port) : `127.0.0.1:${port}`)),
  );
  return [...new Set([...ofProcesses, ...computed])];
}
