// Tells controllers which custom kinds the cluster has, and keeps one informer for the objects of each definition.
// Simplified: it watches the definitions. Upstream's controllers ask discovery every 30 seconds, and watch only
// metadata.
import { customResourceDefinitions } from '../../api/apiextensions/custom-resource-definition/kind.ts';
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import { type Catalog, catalogOf } from '../../api/catalog.ts';
import type { Kind } from '../../api/kind.ts';
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import type { Client } from '../client/client.ts';
import type { InformerFactory } from '../client/informer-factory.ts';
import type { Informer } from '../client/informer-types.ts';
import { createInformer, type StartableInformer } from '../client/informer.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';

/** `ctx` is the change of the definition. */
type Follower = (informer: Informer, ctx: Context) => void;

export class CustomResources {
  readonly #sim: Sim;
  readonly #client: Client;
  readonly #definitions: Informer<CustomResourceDefinition>;
  readonly #informers = new Map<string, StartableInformer>();
  readonly #followers: Follower[] = [];
  #catalog: Catalog | undefined;

  constructor(sim: Sim, client: Client, informers: InformerFactory) {
    this.#sim = sim;
    this.#client = client;
    this.#definitions = informers.informer(customResourceDefinitions);
    this.#definitions.handle({
      add: (definition, ctx) => this.#see(definition, ctx),
      update: (definition, _, ctx) => this.#see(definition, ctx),
      delete: ({ metadata }, ctx) => {
        this.#catalog = undefined;
        this.#informers.get(metadata.name)?.clear(ctx);
        this.#stop(metadata.name);
      },
    });
  }

  get catalog(): Catalog {
    return (this.#catalog ??= catalogOf([...this.#definitions.list()], [], releaseOf(this.#sim)));
  }

  /** One kind for each definition that serves a version. */
  get kinds(): readonly Kind[] {
    return [...this.#informers.values()].map(({ kind }) => kind);
  }

  /** Undefined until the informer has listed the objects. */
  informerOf(resource: string): Informer | undefined {
    const informer = this.#informers.get(resource);
    return informer?.synced === true ? informer : undefined;
  }

  /** Calls `follower` with each informer that has listed its objects. It must be added before the informers start. */
  follow(follower: Follower): void {
    this.#followers.push(follower);
  }

  #see(definition: CustomResourceDefinition, ctx: Context): void {
    this.#catalog = undefined;
    const { name } = definition.metadata;
    const served = catalogOf([definition], [], releaseOf(this.#sim)).customKinds;
    // Most objects are in the storage version, so reading that one needs no conversion webhook.
    const kind = served.find(({ custom }) => custom?.version.storage) ?? served[0];
    if (kind === undefined) return this.#stop(name);
    const known = this.#informers.get(name);
    if (known !== undefined) return known.moveTo(kind);
    const informer = createInformer(this.#sim, this.#client, kind);
    this.#informers.set(name, informer);
    informer.start(ctx);
    this.#sim.spawn(this.#announce(informer, ctx));
  }

  *#announce(informer: StartableInformer, ctx: Context): Task<void> {
    yield* informer.waitForSync();
    for (const follower of this.#followers) follower(informer, ctx);
  }

  #stop(resource: string): void {
    this.#informers.get(resource)?.stop();
    this.#informers.delete(resource);
  }
}
