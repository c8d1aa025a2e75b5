// Builds the model of the stored objects, now or at an instant. It does so only when asked, so a write costs nothing
// more.
import { type Application, createApplication } from '../../manifests/application/application.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { RequestLog } from '../../components/network/request-log.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { StoreObserver } from './observe-store.ts';
import { withIgnoredPolicies } from '../../manifests/application/hazards/network/ignored-policy.ts';
import { hasNoEnforcingNode, type PolicySources } from '../wiring/policy-enforcement.ts';
import { SeenCalls } from './seen-calls.ts';

/** These change all the time, and no rule of the model reads them. */
const IRRELEVANT: ReadonlySet<string> = new Set(['events', 'leases', 'controllerrevisions', 'ipaddresses']);

interface KeptModel {
  readonly application: Application;
  readonly generation: number;
  /** The newest revision that the model is known to be right for. */
  readonly revision: number;
  readonly callsVersion: number;
}

export class ApplicationObserver {
  readonly #store: StoreObserver;
  readonly #images: ImageCatalogue;
  readonly #calls: SeenCalls;
  readonly #nodes: PolicySources;
  #present: KeptModel | undefined;
  #past: KeptModel | undefined;

  constructor(requests: RequestLog, store: StoreObserver, images: ImageCatalogue, nodes: PolicySources) {
    this.#nodes = nodes;
    this.#calls = new SeenCalls(requests, store);
    this.#store = store;
    this.#images = images;
  }

  /** Grows when a pod calls another Service, or gets another result, and when the registry changes. */
  get callsVersion(): number {
    return this.#calls.version + this.#images.registry.version;
  }

  /** The model at an instant (undefined: now). It stays the same value until a relevant object or a call changes. */
  at(timeUs?: Micros): Application {
    const { generation } = this.#store;
    const revision = this.#store.revisionAt(timeUs);
    const { callsVersion } = this;
    if (timeUs !== undefined) {
      const isKept = this.#past?.generation === generation && this.#past.revision === revision;
      if (this.#past === undefined || !isKept)
        this.#past = { application: this.#build(timeUs), generation, revision, callsVersion };
      return this.#past.application;
    }
    const kept = this.#present;
    const application =
      kept?.callsVersion === callsVersion && this.#isCurrent(kept) ? kept.application : this.#build(undefined);
    this.#present = { application, generation, revision, callsVersion };
    return application;
  }

  #isCurrent({ generation, revision }: KeptModel): boolean {
    const store = this.#store;
    if (generation !== store.generation || revision > store.revision || revision < store.compactRevision) return false;
    return store.changesSince(revision).every(({ plural }) => IRRELEVANT.has(plural));
  }

  #build(timeUs: Micros | undefined): Application {
    const stored = new Set(this.#store.catalogAt(timeUs).kinds.map(({ collection }) => collection));
    const objects = [...stored].flatMap((plural) => (IRRELEVANT.has(plural) ? [] : this.#store.listAt(plural, timeUs)));
    return createApplication({
      // Simplified: an earlier instant also gets the present network plugin.
      objects: hasNoEnforcingNode(this.#nodes) ? withIgnoredPolicies(objects) : objects,
      scope: 'cluster',
      release: this.#store.release,
      images: this.#images,
      calls: this.#calls.at(timeUs),
    });
  }
}
