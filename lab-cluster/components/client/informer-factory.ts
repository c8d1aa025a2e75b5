// Gives all controllers of a process the same informer for a resource and selector.
// Models staging/src/k8s.io/client-go/informers/factory.go.
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import type { Client } from './client.ts';
import { createInformer, type InformerOptions, type StartableInformer } from './informer.ts';
import type { Informer } from './informer-types.ts';

export interface InformerFactory {
  /** Returns the process's informer for this resource. The first call creates it, and `startAll` starts it. */
  informer<T extends KubeObject>(kind: Kind<T>, options?: InformerOptions): Informer<T>;
  /** Starts all informers created so far. It can be called again after more were created. */
  startAll(): void;
  waitForSync(): Task<void>;
}

const everything: InformerOptions = {};

export function createInformerFactory(sim: Sim, client: Client): InformerFactory {
  const informers = new Map<string, StartableInformer>();
  /** The informers without options, by kind. Handlers look them up for every event, so this must be fast. */
  const plain = new Map<unknown, StartableInformer>();
  return {
    informer<T extends KubeObject>(kind: Kind<T>, options: InformerOptions = everything): Informer<T> {
      const withoutOptions = plain.get(kind);
      if (withoutOptions !== undefined && options === everything) return withoutOptions as unknown as Informer<T>;
      const { namespace = '', labelSelector = '', fieldSelector = '' } = options;
      const key = [kind.resource, namespace, labelSelector, fieldSelector].join('|');
      const existing = informers.get(key);
      if (existing !== undefined) return existing as unknown as Informer<T>;
      const created = createInformer(sim, client, kind, options);
      informers.set(key, created as unknown as StartableInformer);
      if (options === everything) plain.set(kind, created as unknown as StartableInformer);
      return created;
    },
    startAll() {
      for (const informer of informers.values()) informer.start();
    },
    waitForSync: () => waitForAll(informers),
  };
}

function* waitForAll(informers: ReadonlyMap<string, StartableInformer>): Task<void> {
  for (const informer of informers.values()) yield* informer.waitForSync();
  // The API server may have found the first objects of an unused kind in the meantime.
  for (const informer of informers.values()) if (!informer.synced) yield* informer.waitForSync();
}
