// Connects the kubectl of a container or a node with the API server. Its requests have only the credentials that it
// sends itself.
import { installedRelease, releaseOfProcess } from '../../api/shared/releases/process-release.ts';
import { releaseNamed } from '../../api/shared/releases/release.ts';
import { loadHelm } from '../../clients/helm/load-helm.ts';
import { loadKubectlOfPods } from '../../clients/kubectl/load-in-cluster.ts';
import type { ClusterLink } from '../../clients/kubectl/cluster-link.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { handshake, parseServer } from '../../components/client/credentials/handshake.ts';
import type { Credentials } from '../../components/client/credentials/kubeconfig.ts';
import { installedVersion } from '../../components/node/packages/installed-version.ts';
import { API_ADDRESS, createNetTransport } from '../../components/client/net-transport.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import type { Process } from '../../unix/program.ts';
import { ADMIN, isStream, openSessionAt } from '../inputs/kubectl-process.ts';

/** `sim`: the part of the simulation in which the container runs. */
export function runPodKubectl(process: Process, sim: Sim, cause: () => Context): Task<number> {
  // The pod's own network has found the server already, under any name of its Service.
  const atService = (credentials: Credentials): Credentials => {
    const { scheme = 'https', host = '' } = parseServer(credentials.server) ?? {};
    return { ...credentials, server: `${scheme}://kubernetes:443`, serverName: credentials.serverName || host };
  };
  return loadKubectlOfPods()(
    process,
    linkOf(sim, cause, atService, (request) => request),
  );
}

/** A copy of the computer's kubeconfig also works on a node. */
export function runNodeKubectl(
  process: Process,
  sim: Sim,
  cause: () => Context,
  program: 'kubectl' | 'helm',
): Task<number> {
  const asUser = (request: ApiRequest): ApiRequest =>
    request.headers?.['authorization'] === undefined ? { user: ADMIN, ...request } : request;
  const link = linkOf(sim, cause, (credentials) => credentials, asUser);
  if (program === 'helm') return loadHelm().runHelmOnNode(process, link);
  return loadKubectlOfPods()(
    process,
    Object.assign(link, { release: releaseNamed(installedVersion(sim.machine, 'kubectl') ?? '') }),
    'node',
  );
}

function linkOf(
  sim: Sim,
  cause: () => Context,
  addressed: (credentials: Credentials) => Credentials,
  withUser: (request: ApiRequest) => ApiRequest,
): ClusterLink {
  const transport = createNetTransport(sim);
  const dateMs = (): number => Math.floor(sim.clock.calendar.dateUs(sim.clock.nowUs) / 1000);
  return {
    release:
      releaseOfProcess(sim, 'kube-apiserver') ??
      releaseOfProcess(sim, 'kube-apiserver/control-plane') ??
      installedRelease(sim),
    get dateMs() {
      return dateMs();
    },
    handshake: (credentials) => handshake(sim.machine, addressed(credentials), dateMs()),
    send(request, done) {
      const ctx = cause();
      sim.spawn(
        (function* send(): Task<void> {
          const sent = yield* transport.send(withUser(request), ctx);
          done(sent.ok ? sent.value : sent.fault);
        })(),
      );
    },
    open(request, receiver) {
      const stream = transport.watch({ ...withUser(request), canStream: true }, cause(), {
        opened(response) {
          receiver.opened(response);
          if (isStream(response)) return;
          stream.cancel();
          receiver.end();
        },
        event: (frame) => receiver.frame(frame),
        closed: () => receiver.end(),
      });
      return () => stream.cancel();
    },
    connect(request, receiver) {
      const ctx = cause();
      const stream = openSessionAt(
        sim,
        API_ADDRESS,
        { request: { ...withUser(request), canUpgrade: true }, ctx },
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
    },
  };
}
