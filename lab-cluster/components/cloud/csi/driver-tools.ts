// What the sidecars of the storage driver share: clients for the API server and the cloud provider.
import type { Client } from '../../client/client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { InformerFactory } from '../../client/informer-factory.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { CloudAnswer, DiskRequest } from '../cloud-api.ts';

export interface DriverTools {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly informers: InformerFactory;
  /** Returns the provider's answer, or that it gives none. */
  ask(ctx: Context, request: DiskRequest): Task<CloudAnswer>;
}
