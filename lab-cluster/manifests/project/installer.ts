// Installs the user's objects for `run`, `test` and `try`, so all three meet the same refusals. `delivery/` has the rules of the tools.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { loadHelm } from '../../clients/helm/load-helm.ts';
import type { ChartRequest, ReleaseApi, ReleaseResult } from '../../clients/helm/release/release-requests.ts';
import { applyManifests, type ApplyOptions, createManifest, type Outcome, resolveTarget } from '../../clients/kubectl/apply.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { Deliverer } from './delivery/deliverer.ts';
import type { Clock, DeliverOptions, Step } from './delivery/step-types.ts';
import { Writer } from './delivery/writer.ts';
import type { Part, RenderedPart } from './project-types.ts';
import type { Release } from './release.ts';

export type ChartPart = RenderedPart & { readonly rendered: { readonly request: ChartRequest } };

export class Installer {
  readonly #api: KubeApi;
  readonly #mapper: RestMapper;
  readonly #helmApi: ReleaseApi;
  readonly #deliverer: Deliverer;

  constructor(api: KubeApi, clock: Clock) {
    this.#api = api;
    this.#mapper = new RestMapper(api);
    this.#deliverer = new Deliverer(new Writer(api, this.#mapper, clock));
    this.#helmApi = {
      request: (request) => api.request(request),
      dateMs: () => clock.dateMs,
      pause: (ms) => Promise.resolve(void clock.runUntil(clock.nowUs + ms * 1000)),
    };
  }

  /** Installs the old version as its tools have left it. No rejection, hook or wait stops anything. */
  establish(release: Pick<Release, 'parts' | 'namespace' | 'objects'>, options: DeliverOptions = {}): Promise<readonly Step[]> {
    return this.#deliverer.deliver(release, options, { isLenient: true });
  }

  /** Leads from the version that this installer has installed last, or from none, to `release`, as each part's tool does. */
  deliver(release: Release, options: DeliverOptions = {}): Promise<readonly Step[]> {
    return this.#deliverer.deliver(release, options, { isLenient: false });
  }

  /** Sends the installed version once more, as an upgrade would. `includes` selects the manifests. No failed hook or wait stops it. */
  reapply(includes: (manifest: KubeObject) => boolean): Promise<readonly Step[]> {
    return this.#deliverer.reapply(includes);
  }

  /** `kubectl apply`. */
  apply(manifests: readonly unknown[], options: ApplyOptions): Promise<readonly Outcome[]> {
    return applyManifests(this.#api, this.#mapper, manifests, options);
  }

  /** `kubectl create`. */
  create(manifest: unknown, options: ApplyOptions): Promise<Outcome> {
    return createManifest(this.#api, this.#mapper, manifest, options);
  }

  /** `helm upgrade --install`. */
  installChart({ files, rendered }: ChartPart): Promise<ReleaseResult> {
    return loadHelm().installOrUpgrade(this.#helmApi, files, rendered.request);
  }

  /** Why helm cannot store the release. This and the next are the checks of `installChart`, for a caller that goes on after them. */
  async releaseProblem({ rendered: { request, chart } }: ChartPart): Promise<string | undefined> {
    return chart && (await loadHelm().checkRelease(this.#helmApi, request, chart.content())).error;
  }

  /** Whether the cluster has the object, and helm would not take it over. */
  async isForeign({ rendered: { request } }: ChartPart, manifest: unknown): Promise<boolean> {
    const target = await resolveTarget(this.#mapper, manifest, { source: '', namespace: request.namespace });
    return typeof target !== 'string' && target.name !== '' && !(await loadHelm().checkOwner(this.#helmApi, request, target)).ok;
  }
}

export function isChart<T extends Part>(part: T): part is T & ChartPart {
  return 'rendered' in part && part.rendered.source.type === 'chart';
}
