// Connects `ssh` on the user's computer or on a node with the shell of a node. The session passes neither the API
// server nor the kubelet.
import type { ApiResponse } from '../../api/shared/requests/request.ts';
import { serveLogin } from '../../components/node/runtime/node-login.ts';
import type { SessionExchange } from '../../components/node/runtime/session-streams.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Context, Sim, Stream } from '../../base/sim/sim.ts';
import type { NetworkSources } from '../wiring/cluster-network.ts';
import { openSessionAt } from './kubectl-process.ts';
import { nodeNetwork } from '../wiring/pod-network.ts';
import type { SessionHandlers } from './session-handlers.ts';
import { loadSsh } from '../../clients/ssh/load-ssh.ts';
import type { Login } from '../../clients/ssh/ssh.ts';
import type { NodeCommand } from '../../components/node/commands/command.ts';

export type { Login };

/** The time until ssh reports that it cannot connect. */
const FAILURE_US = 1000;

/**
 * `sim`: a process of the client's machine. If no session opens, the text of the response says why, in the words of
 * OpenSSH.
 */
export function openLogin(
  sim: Sim,
  sources: NetworkSources,
  { ctx, login }: { readonly ctx: Context; readonly login: Login },
  handlers: SessionHandlers,
): Stream {
  const server = findServer(sources, sim.machine, login.host);
  if ('address' in server) return openSessionAt(sim, server.address, { request: login, ctx }, handlers);
  const response: ApiResponse = {
    code: 502,
    body: undefined,
    raw: { contentType: 'text/plain', text: server.problem },
  };
  const timer = sim.clock.after(FAILURE_US, false, () => {
    handlers.opened(response);
    handlers.closed();
  });
  return { write: () => {}, cancel: () => timer.cancel() };
}

/** ssh and scp of a node. */
export function loginClient(sources: NetworkSources): NodeCommand {
  return ({ sim, client: ctx = sim.startedBy }) =>
    (process) =>
      loadSsh()(process, (login, receiver) => {
        const stream = openLogin(
          sim,
          sources,
          { ctx, login },
          {
            opened: (response, fault) => receiver.opened(fault ?? response),
            message: (message) => receiver.message(message),
            closed: () => receiver.end(),
          },
        );
        return {
          send: (messages) => messages.forEach((message) => stream.write(message, ctx)),
          close: () => stream.cancel(),
        };
      });
}

function findServer(
  sources: NetworkSources,
  from: Machine,
  host: string,
): { readonly address: string } | { readonly problem: string } {
  const { kernel, machines } = sources;
  const isHost = ({ name, address }: Machine): boolean =>
    host === name || host === address || (host === 'localhost' && name === from.name);
  const machine = [...machines.controlPlanes, ...machines.nodes].find(isHost);
  if (machine === undefined) return { problem: `Could not resolve hostname ${host}: Name or service not known` };
  const failed = (why: string): { readonly problem: string } => ({
    problem: `connect to host ${host} port 22: ${why}`,
  });
  if (!machines.nodes.includes(machine))
    return failed('Connection refused (the cloud provider runs this control plane)');
  if (!kernel.isOn(machine) || !kernel.connects(from, machine)) return failed('No route to host');
  // Simplified: the server has no process that users can stop. It starts at the first login.
  return slot(machine.kernel, 'sshd', () => {
    const sim = kernel.onMachine(machine, 'sshd');
    const address = `ssh/${machine.name}`;
    sim.net.listen(address, (exchange) => {
      sim.spawn(
        serveLogin(sim, exchange as SessionExchange, (ofLogin, ctx, current) =>
          nodeNetwork(sources, ofLogin, ctx, current),
        ),
      );
    });
    return { address };
  });
}
