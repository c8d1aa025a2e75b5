// The kubelet's ports for programs such as curl: its health, its read-only port, and its main port for clients without
// credentials.
// Simplified: the main port accepts no certificate or token from them. A server starts with its first client.
import type { Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { createBaseImage } from '../../../unix/files/base-image.ts';
import { Volume } from '../../../unix/files/volume.ts';
import { type HttpResponse, textResponse } from '../../../unix/http/server.ts';
import type { Program } from '../../../unix/program.ts';
import { runHttpServer } from '../../../unix/servers/http-program.ts';
import { setIdlePort, socketsAt } from '../../../unix/sockets/machine-sockets.ts';
import { ContainerSystem } from '../../../unix/system/container-system.ts';
import type { Listener } from '../../../unix/network.ts';
import { announcePorts } from '../kernel/listeners.ts';
import { isolatedNetwork } from '../runtime/isolated-network.ts';
import { pageAt, refusalOfStranger } from './kubelet-pages.ts';
import type { Kubelet } from './kubelet-state.ts';

const NAME = 'kubelet';

export function openHttpPorts(kubelet: Kubelet): void {
  const { sim, settings } = kubelet;
  const { address, enableServer, port: main, readOnlyPort, healthzPort } = settings;
  const all = [
    { host: address, port: enableServer ? main : 0 },
    { host: address, port: readOnlyPort },
    { host: '127.0.0.1', port: healthzPort },
  ].filter(({ port }) => port !== 0);
  announcePorts(sim, NAME, all);
  for (const { host, port } of all) {
    const isOpen = (): boolean => sim.isAlive();
    setIdlePort(sim.machine, port, { isOpen, isLocal: host.startsWith('127.'), start: () => listen(kubelet, port) });
  }
}

function* listen(kubelet: Kubelet, port: number): Task<Listener | undefined> {
  const sim = kubelet.sim.onMachine(`kubelet port ${port}`);
  const { machine } = sim;
  let listener: Listener | undefined;
  const run: Program = (process) =>
    runHttpServer(process, {
      ports: [port],
      tlsPorts: port === kubelet.settings.port ? [port] : [],
      *handle({ path }) {
        return answer(kubelet, port, toText(path));
      },
    });
  const network = {
    ...isolatedNetwork(machine.address),
    listen: (...ports: number[]) => {
      const opened = socketsAt(machine, machine.address).listen(ports);
      if (opened.ok) listener = opened.value;
      return opened;
    },
  };
  const volume = new Volume({ base: createBaseImage([{ names: [NAME], run }]) });
  const programs = new Map([[NAME, run]]);
  new ContainerSystem(sim, { hostname: machine.name, network, volume, programs, background: true }).launch({
    argv: [NAME],
  });
  yield* sleep(sim, 1, true);
  return listener;
}

function answer(kubelet: Kubelet, port: number, path: string): HttpResponse {
  const { settings } = kubelet;
  const isServed =
    port === settings.port || (port === settings.healthzPort ? path === '/healthz' : path !== '/configz');
  const refusal = port === settings.port ? refusalOfStranger(settings) : undefined;
  const { code, contentType, text } = refusal ?? pageAt(kubelet, isServed ? path : '');
  return textResponse(toBytes(text), code, contentType);
}
