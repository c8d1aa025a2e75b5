// Installs the user's objects for `run`, `test` and `try`, so all three meet the same refusals. `delivery/` has the
// rules of the tools.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { loadHelm } from '../../clients/helm/load-helm.ts';
import type { BlockingReleaseApi, ChartRequest, ReleaseResult } from '../../clients/helm/release/release-requests.ts';
import { applyManifests, type ApplyOptions, createManifest, type Outcome } from '../../clients/kubectl/apply.ts';
import type { BlockingApi } from '../../clients/kubectl/kube-api.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { Deliverer } from './delivery/deliverer.ts';
import { refusalOf } from './delivery/refusal.ts';
import type { Clock, DeliverOptions, Step } from './delivery/step-types.ts';
import { KUBECTL_RULES } from './delivery/tool-rules.ts';
import { Writer } from './delivery/writer.ts';
import type { Part, RenderedPart } from './project-types.ts';
import type { Release } from './release.ts';

export type ChartPart = RenderedPart & { readonly rendered: { readonly request: ChartRequest } };

export class Installer {
  readonly #api: BlockingApi;
  readonly #mapper: RestMapper;
  readonly #writer: Writer;
  readonly #helmApi: BlockingReleaseApi;
  readonly #deliverer: Deliverer;

  constructor(api: BlockingApi, clock: Clock) {
    this.#api = api;
    this.#mapper = new RestMapper(api);
    this.#writer = new Writer(api, clock);
    this.#deliverer = new Deliverer(this.#writer);
    this.#helmApi = {
      request: (request) => api.requestOrThrow(request),
      dateMs: () => clock.dateMs,
      pause: (ms) => void clock.runUntil(clock.nowUs + ms * 1000),
    };
  }

  /** Installs the old version as its tools have left it. No rejection, hook or wait stops anything. */
  establish(release: Pick<Release, 'parts' | 'namespace' | 'objects'>, options: DeliverOptions = {}): readonly Step[] {
    return this.#deliverer.deliver(release, options, { isLenient: true });
  }

  /**
   * Leads from the version that this installer has installed last, or from none, to `release`, as each part's tool
   * does.
   */
  deliver(release: Release, options: DeliverOptions = {}): readonly Step[] {
    return this.#deliverer.deliver(release, options, { isLenient: false });
  }

  /**
   * Sends the installed version once more, as an upgrade would. `includes` selects the manifests. No failed hook or
   * wait stops it.
   */
  reapply(includes: (manifest: KubeObject) => boolean): readonly Step[] {
    return this.#deliverer.reapply(includes);
  }

  /** `kubectl apply`. */
  apply(manifests: readonly unknown[], options: ApplyOptions): Promise<readonly Outcome[]> {
    return applyManifests(this.#api, this.#mapper, manifests, options);
  }

  /** `kubectl apply` for one object that belongs to no version. Returns the stored object, or why it is rejected. */
  applyOne(manifest: KubeObject, namespace: string): { readonly after: KubeObject } | ReturnType<typeof refusalOf> {
    const target = this.#writer.target({ sent: manifest, object: { namespace } });
    if (typeof target === 'string') return refusalOf({ lines: [target] });
    const written = this.#writer.write(target, this.#writer.read(target), KUBECTL_RULES);
    return 'status' in written ? refusalOf({ ...written, lines: [] }) : written;
  }

  /** `kubectl create`. */
  create(manifest: unknown, options: ApplyOptions): Promise<Outcome> {
    return createManifest(this.#api, this.#mapper, manifest, options);
  }

  /** `helm upgrade --install`. */
  installChart({ files, rendered }: ChartPart): Promise<ReleaseResult> {
    return loadHelm().installOrUpgrade(this.#helmApi, files, rendered.request);
  }

  /**
   * Why helm cannot store the release. This and the next are the checks of `installChart`, for a caller that goes on
   * after them.
   */
  releaseProblem({ rendered: { request, chart } }: ChartPart): string | undefined {
    return chart && loadHelm().checkRelease(this.#helmApi, request, chart.content()).error;
  }

  /** Whether the cluster has the object, and helm would not take it over. */
  isForeign({ rendered: { request } }: ChartPart, manifest: unknown): boolean {
    const target = this.#writer.target({ sent: manifest, object: request });
    return (
      typeof target !== 'string' && target.name !== '' && !loadHelm().checkOwner(this.#helmApi, request, target).ok
    );
  }
}

export function isChart<T extends Part>(part: T): part is T & ChartPart {
  return 'rendered' in part && part.rendered.source.type === 'chart';
}
