// The versions of API groups that users have registered with an APIService, and what the API server has learned about
// their servers.
import { type APIService, AUTOMANAGED } from '../../../api/apiregistration/api-service/kind.ts';
import { METRICS_SERVICE } from '../../../api/metrics/api-service-name.ts';
import type { Route } from '../request/route.ts';

/** An entry of aggregated discovery. */
export type DiscoveredResource = Readonly<Record<string, unknown>>;

export interface Remote {
  apiService: APIService;
  /** The simulated metrics server is behind it. It only collects figures, and the API server makes the responses. */
  isMetricsServer: boolean;
  /** A pod whose program is not simulated is behind it. That pod answers every path with a page. */
  isNotSimulated?: boolean;
  /** Undefined if the last request for them failed. */
  resources: readonly DiscoveredResource[] | undefined;
  /** The address of its OpenAPI document. */
  openApi: string | undefined;
  /** Called when a request did not reach the server. */
  suspect: () => void;
}

const DOCUMENTS = 'openapi/v3/apis/';

export class Remotes {
  readonly #byVersion = new Map<string, Remote>();

  get all(): readonly Remote[] {
    return [...this.#byVersion.values()];
  }

  get(apiVersion: string): Remote | undefined {
    return this.#byVersion.get(apiVersion);
  }

  /** The server that answers a request instead of this one. */
  serverOf(target: Route): Remote | undefined {
    if (target.type === 'nonResource' && target.path.startsWith(DOCUMENTS)) {
      const described = this.#byVersion.get(target.path.slice(DOCUMENTS.length));
      return described?.openApi === undefined ? undefined : described;
    }
    const remote = this.#byVersion.get(
      target.type === 'resource' ? target.kind.apiVersion : (apiVersionOfPath(target) ?? ''),
    );
    return remote?.apiService.spec.service === undefined ? undefined : remote;
  }

  observe(apiService: APIService | undefined, previous: APIService | undefined): void {
    if (apiService === undefined || !isRemote(apiService)) {
      if (previous !== undefined) this.#byVersion.delete(apiVersionOf(previous));
      return;
    }
    const known = this.#byVersion.get(apiVersionOf(apiService));
    if (known !== undefined) known.apiService = apiService;
    else {
      const isMetricsServer = apiService.metadata.name === METRICS_SERVICE;
      const remote = { apiService, isMetricsServer, resources: undefined, openApi: undefined, suspect: () => {} };
      this.#byVersion.set(apiVersionOf(apiService), remote);
    }
  }
}

export function apiVersionOf({ spec: { group = '', version = '' } }: APIService): string {
  return `${group}/${version}`;
}

/** What the condition and the clients of an APIService read if its pod runs no simulated API server. */
export function notSimulatedText(apiService: APIService): string {
  const { namespace, name } = apiService.spec.service ?? {};
  return `kubelab does not simulate the API server behind service/${name} in "${namespace}", so ${apiVersionOf(apiService)} has no resources here`;
}

export function isAvailable({ status }: APIService): boolean {
  return status.conditions?.some(({ type, status: is }) => type === 'Available' && is === 'True') === true;
}

/**
 * A user's APIService without a Service counts, too, because discovery lists its group. The aggregator answers for its
 * own group first.
 * Simplified: no other server can take over the core group.
 */
function isRemote({ metadata, spec: { group = '', service } }: APIService): boolean {
  return (
    group !== '' &&
    group !== 'apiregistration.k8s.io' &&
    (service !== undefined || metadata.labels?.[AUTOMANAGED] === undefined)
  );
}

function apiVersionOfPath(target: Exclude<Route, { type: 'resource' }>): string | undefined {
  if (target.type === 'nonResource') return /^apis\/([^/]+\/[^/]+)$/.exec(target.path)?.[1];
  return target.requested && `${target.requested.group}/${target.requested.version}`;
}
