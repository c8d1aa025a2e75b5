// Keeps the condition Available of each APIService, and what discovery says about its server.
// Models kube-aggregator/pkg/controllers/status and its discovery manager.
// Simplified: the metrics server counts as available while it has a ready endpoint, until a request to it fails. So it
// needs no timer.
import { type APIService, apiServices, LOCALLY_AVAILABLE } from '../../../api/apiregistration/api-service/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import { pathOf } from '../../../api/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { Context, Micros, Task, Timer } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import {
  answeringEndpoint,
  type Finding,
  leadsToMetricsServer,
  PASSED,
  SERVICE_NAME,
  serviceProblem,
} from './check.ts';
import { discoverRemote } from './remote-discovery.ts';
import { apiVersionOf, notSimulatedText, type Remote } from './remotes.ts';

const CHECK_US = 30_000_000;
const DISCOVERY_US = 60_000_000;
const FIRST_RETRY_US = 250_000;
/** API servers that disagree overwrite each other's condition. The pause limits how fast. */
const CORRECTION_US = 1_000_000;

/** Checks now, and after each change that matters. */
export function keepAvailability(server: Server): void {
  const { cache, remotes } = server;
  const checkers = new Map<string, Checker>();
  const checkerOf = (name: string): Checker => {
    const checker = checkers.get(name) ?? new Checker(server, name);
    checkers.set(name, checker);
    return checker;
  };
  let served = remotes.all;
  cache.of(apiServices).observe(({ object, previous, ctx }) => {
    served = remotes.all;
    if (object === undefined) return void checkers.delete(previous?.metadata.name ?? '');
    if (object.spec.service === undefined && says(object, LOCALLY_AVAILABLE)) return;
    checkerOf(object.metadata.name).notice(object, previous, ctx);
  });
  const changed = (namespace: string | undefined, name: string | undefined, ctx: Context): void => {
    for (const { apiService } of served) {
      const { service } = apiService.spec;
      if (service !== undefined && service.name === name && service.namespace === namespace)
        checkerOf(apiService.metadata.name).plan(0, ctx);
    }
  };
  cache.of(services).observe(({ object, previous, ctx }) => {
    const metadata = (object ?? previous)?.metadata;
    changed(metadata?.namespace, metadata?.name, ctx);
  });
  cache.of(endpointSlices).observe(({ object, previous, ctx }) => {
    const metadata = (object ?? previous)?.metadata;
    changed(metadata?.namespace, metadata?.labels?.[SERVICE_NAME], ctx);
  });
  for (const { apiService } of served) checkerOf(apiService.metadata.name).plan(0);
}

/** Runs the checks of one APIService, one at a time. All of them are background work. */
class Checker {
  readonly #server: Server;
  readonly #name: string;
  #planned: { readonly timer: Timer; readonly atUs: Micros } | undefined;
  #isRunning = false;
  /** The cause of a check that became due during another one. */
  #next: Context | undefined;
  #found: Finding | undefined;
  #failures = 0;
  #isSuspect = false;
  #discovered: { readonly atUs: Micros; readonly spec: APIService['spec'] } | undefined;

  constructor(server: Server, name: string) {
    this.#server = server;
    this.#name = name;
  }

  notice(apiService: APIService, previous: APIService | undefined, ctx: Context): void {
    if (!deepEqual(apiService.spec, previous?.spec)) this.plan(0, ctx);
    else if (this.#found === undefined || !says(apiService, this.#found)) this.plan(CORRECTION_US, ctx);
  }

  plan(afterUs: Micros, cause?: Context): void {
    const { sim } = this.#server;
    const atUs = sim.clock.nowUs + afterUs;
    if (this.#planned !== undefined && this.#planned.atUs <= atUs) return;
    this.#planned?.timer.cancel();
    const timer = sim.clock.after(afterUs, true, () => {
      this.#planned = undefined;
      this.#next = { span: cause?.span ?? 0, background: true };
      if (!this.#isRunning) sim.spawn(this.#run());
    });
    this.#planned = { timer, atUs };
  }

  *#run(): Task<void> {
    this.#isRunning = true;
    for (let ctx = this.#next; ctx !== undefined; ctx = this.#next) {
      this.#next = undefined;
      const apiService = this.#current();
      if (apiService === undefined) break;
      const remote = this.#server.remotes.get(apiVersionOf(apiService));
      const isLocal = apiService.spec.service === undefined;
      const finding = isLocal ? LOCALLY_AVAILABLE : remote === undefined ? undefined : yield* this.#check(remote, ctx);
      if (finding === undefined) break;
      this.#found = finding;
      if (!(yield* this.#report(apiService, finding, ctx))) this.plan(CORRECTION_US, ctx);
    }
    this.#isRunning = false;
  }

  /** Also plans the next check, unless only a change of the Service can change the result. */
  *#check(remote: Remote, ctx: Context): Task<Finding> {
    const server = this.#server;
    const { apiService } = remote;
    remote.suspect = () => {
      this.#isSuspect = true;
      this.plan(CHECK_US - (server.sim.clock.nowUs % CHECK_US));
    };
    const problem = serviceProblem(server, apiService);
    if (problem !== undefined) {
      [remote.resources, this.#failures, this.#isSuspect] = [undefined, 0, false];
      return problem;
    }
    remote.isMetricsServer = leadsToMetricsServer(server, apiService);
    if (remote.isMetricsServer && !this.#isSuspect) return PASSED;
    const endpoint = yield* answeringEndpoint(server, apiService, ctx);
    if ('reason' in endpoint) remote.resources = undefined;
    else if (!remote.isMetricsServer && this.#isOutdated(remote)) {
      // Before the condition says True, so that a client that waits for it finds the resources.
      Object.assign(remote, yield* discoverRemote(server, apiService, endpoint, ctx));
      this.#discovered = { atUs: server.sim.clock.nowUs, spec: apiService.spec };
    }
    this.#isSuspect = 'reason' in endpoint || (!remote.isMetricsServer && remote.resources === undefined);
    if (this.#isSuspect) this.plan(Math.min(CHECK_US, FIRST_RETRY_US * 2 ** this.#failures++));
    else {
      this.#failures = 0;
      if (!remote.isMetricsServer) this.plan(CHECK_US);
    }
    if ('reason' in endpoint) return endpoint;
    // It stays available, as in a real cluster. Otherwise no namespace could be deleted.
    return remote.isNotSimulated === true && !remote.isMetricsServer
      ? { ...PASSED, message: notSimulatedText(apiService) }
      : PASSED;
  }

  #isOutdated({ apiService, resources }: Remote): boolean {
    const { atUs = 0, spec } = this.#discovered ?? {};
    return (
      resources === undefined ||
      !deepEqual(spec, apiService.spec) ||
      this.#server.sim.clock.nowUs - atUs >= DISCOVERY_US
    );
  }

  /**
   * Writes nothing if the condition says it already, or if the APIService has changed. Returns false if the write
   * failed.
   */
  *#report(checked: APIService, finding: Finding, ctx: Context): Task<boolean> {
    const apiService = this.#current();
    if (apiService === undefined || !deepEqual(apiService.spec, checked.spec) || says(apiService, finding)) return true;
    const { conditions = [] } = apiService.status;
    const known = conditions.find(({ type }) => type === 'Available');
    const lastTransitionTime =
      known?.status === finding.status ? known.lastTransitionTime : this.#server.sim.clock.timestamp;
    const status = {
      conditions: [
        { type: 'Available', lastTransitionTime, ...finding },
        ...conditions.filter((each) => each !== known),
      ],
    };
    const path = pathOf(apiServices, undefined, this.#name, 'status');
    return (
      (yield* this.#server.ask(
        { method: 'PUT', path, headers: ownHeaders(this.#server.release), body: { ...apiService, status } },
        ctx,
      )).code < 300
    );
  }

  #current(): APIService | undefined {
    return this.#server.cache.get(apiServices, registryKey(apiServices, undefined, this.#name));
  }
}

function says({ status }: APIService, finding: Finding): boolean {
  const known = status.conditions?.find(({ type }) => type === 'Available');
  return known?.status === finding.status && known.reason === finding.reason && known.message === finding.message;
}
