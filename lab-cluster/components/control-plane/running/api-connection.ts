// The connection of the controller manager or the scheduler to the API server: its kubeconfig decides whether it works,
// and as which user.
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import type { Transport } from '../../client/client.ts';
import type { Checked } from '../../client/credentials/certificate-files.ts';
import { announcedServing, type Connected, handshake } from '../../client/credentials/handshake.ts';
import type { Credentials } from '../../client/credentials/kubeconfig.ts';
import { createNetTransport } from '../../client/net-transport.ts';
import { reportProblem } from '../../client/settings/component-problems.ts';
import { haveInstalledCertificatesExpired } from './program-files.ts';
import { dateMsOf, klogLine } from './program-log.ts';

export interface ClientSettings {
  readonly credentials: () => Checked<Credentials>;
  /** The kubeconfig is the one that the installer wrote for this program. */
  readonly isAsInstalled: boolean;
  /** Without it, the controllers send the manager's certificate instead of their own tokens. */
  readonly usesServiceAccounts: boolean;
}

const NOWHERE = 'nowhere:0';
/** The dates of the certificates are checked again after this time. */
const CHECK_MS = 10_000;

export function apiConnection(
  sim: Sim,
  address: string,
  settings: ClientSettings,
  print: (line: string) => void,
): Transport {
  const [open, closed] = [createNetTransport(sim, address), createNetTransport(sim, NOWHERE)];
  const connect = connector(sim, settings, print);
  const prepared = (request: ApiRequest): readonly [Transport, ApiRequest] => {
    const connected = connect();
    if (connected === undefined) return [open, request];
    if (!connected.ok) return [closed, request];
    const { identity, rejection } = connected.value;
    const { user, ...rest } = request;
    const hasToken =
      settings.usesServiceAccounts &&
      rejection === undefined &&
      user?.name.startsWith('system:serviceaccount:') === true;
    return [open, hasToken ? request : { ...rest, ...identity, headers: { ...rest.headers, ...identity.headers } }];
  };
  return {
    send(request, ctx) {
      const [transport, sent] = prepared(request);
      return transport.send(sent, ctx);
    },
    watch(request, ctx, handlers) {
      const [transport, sent] = prepared(request);
      return transport.watch(sent, ctx, handlers);
    },
  };
}

/** The function returns undefined while both sides are as installed, so that no key is computed. */
function connector(
  sim: Sim,
  settings: ClientSettings,
  print: (line: string) => void,
): () => Checked<Connected> | undefined {
  let last: { readonly serving: unknown; readonly dateMs: number; readonly result: Checked<Connected> } | undefined;
  return () => {
    const serving = announcedServing(sim.machine);
    const dateMs = dateMsOf(sim);
    const isUsualServer =
      (serving?.port ?? 6443) === 6443 && (serving?.certificate ?? serving?.clientAuthorities) === undefined;
    if (settings.isAsInstalled && isUsualServer && !haveInstalledCertificatesExpired(sim.machine, dateMs)) {
      if (last !== undefined) reportProblem(sim, undefined);
      return (last = undefined);
    }
    if (last !== undefined && last.serving === serving && dateMs < last.dateMs + CHECK_MS) return last.result;
    const credentials = settings.credentials();
    const result = credentials.ok ? handshake(sim.machine, credentials.value, dateMs) : credentials;
    last = { serving, dateMs, result };
    const problem = result.ok ? result.value.rejection : result.problem;
    reportProblem(
      sim,
      problem === undefined
        ? undefined
        : { state: result.ok ? 'is rejected by the API server' : 'cannot reach the API server', problem },
    );
    if (problem !== undefined) {
      const error = result.ok
        ? 'Unauthorized'
        : `Get "${credentials.ok ? credentials.value.server : ''}/api?timeout=5s": ${problem}`;
      print(klogLine(sim, 'E', 'reflector.go:205', `"Failed to watch" err=${JSON.stringify(error)}`));
    }
    return result;
  };
}
