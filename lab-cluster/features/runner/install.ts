// Installs an application with its own tools, in the form in which every run tries it.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { BlockingApi } from '../../clients/kubectl/kube-api.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { kindsWithPods } from '../../manifests/application/workload.ts';
import { deliveryOf } from '../../manifests/project/delivery/detect.ts';
import type { Clock, DeliverOptions, Step } from '../../manifests/project/delivery/step-types.ts';
import { Installer } from '../../manifests/project/installer.ts';
import type { Release } from '../../manifests/project/release.ts';
import { keepingFailedPods, withOnlyIpv4, withoutWebhookRules } from './substitutes.ts';

export interface InstallOptions extends DeliverOptions {
  /** `go on`: no rejection, hook or wait stops a tool, so that the rest of the application is still tried. */
  readonly onFailure: 'go on' | 'stop';
}

/** Pods need the default account of their namespace, and the status of its quota. */
const PREPARATION_US = 1_000_000;

export class TrialInstaller extends Installer {
  readonly #api: BlockingApi;
  readonly #clock: Clock;
  readonly #ownObjects: ReadonlySet<string>;

  /** Create it when the cluster has started, and before it gets stand-ins. It waits only through `runUntil`. */
  constructor(cluster: Cluster, api: BlockingApi, runUntil: Clock['runUntil']) {
    const clock = {
      get dateMs() {
        return cluster.dateMs;
      },
      get nowUs() {
        return cluster.nowUs;
      },
      runUntil,
    };
    super(api, clock);
    const { objects } = cluster.parts.application.at().around;
    this.#api = api;
    this.#clock = clock;
    this.#ownObjects = new Set(
      objects
        .filter(({ kind, metadata }) => metadata.namespace === 'kube-system' || kind.startsWith('ClusterRole'))
        .map(idOf),
    );
  }

  /**
   * Installs the first version. One `kubectl apply` takes plain files in the order of their names, so that a pod may
   * start before its quota or its settings. Sooner or later it restarts with them, so they are applied first here.
   */
  install(release: Release, { onFailure, ...given }: InstallOptions): readonly Step[] {
    const options = this.#runnable(given);
    const plain = release.parts.filter(({ source }) => deliveryOf(source).tool === 'kubectl');
    const parts = plain.map((part) => ({ ...part, manifests: part.manifests.filter(isPrerequisite) }));
    new Installer(this.#api, this.#clock).establish(
      { parts, namespace: release.namespace, objects: release.objects },
      { adapt: options.adapt },
    );
    this.#clock.runUntil(this.#clock.nowUs + PREPARATION_US);
    return onFailure === 'go on' ? this.establish(release, options) : this.deliver(release, options);
  }

  /** Leads from the installed version to this one. */
  upgrade(release: Release, options: DeliverOptions): readonly Step[] {
    return this.deliver(release, this.#runnable(options));
  }

  /** Such a manifest is left out, because the simulated cluster needs its own object of that name. */
  isTaken(manifest: KubeObject): boolean {
    return this.#ownObjects.has(idOf(manifest));
  }

  #runnable({
    adapt = (manifest) => manifest,
    ...options
  }: DeliverOptions): DeliverOptions & Required<Pick<DeliverOptions, 'adapt'>> {
    return {
      ...options,
      adapt: (manifest) => {
        // The server of an aggregated API is mostly a placeholder, which would block other objects.
        const adapted =
          manifest.kind === 'APIService' || this.isTaken(manifest)
            ? undefined
            : (adapt(manifest) as KubeObject | undefined);
        return adapted && keepingFailedPods(withOnlyIpv4(withoutWebhookRules(adapted)));
      },
    };
  }
}

function isPrerequisite(manifest: unknown): boolean {
  return !kindsWithPods.includes(stringAt(manifest, 'kind') ?? '');
}

function idOf({ kind, metadata: { namespace, name } }: KubeObject): string {
  return kind.startsWith('ClusterRole') ? `${kind}/${name}` : `${kind}/${namespace}/${name}`;
}
