// What MetalLB's controller and speakers have in common: their client and the format of their logs.
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Client, Transport } from '../../client/client.ts';
import { createEventRecorder, type EventRecorder } from '../../client/event-recorder.ts';
import { createInformerFactory, type InformerFactory } from '../../client/informer-factory.ts';
import { createClient } from '../../client/rest-client.ts';
import type { Sim } from '../../../base/sim/sim.ts';

/** What a program knows of its container. */
export interface MetalLbOptions {
  readonly transport: Transport;
  /** The service account of its pod. */
  readonly user: UserInfo;
  readonly namespace: string;
  /** The value of an environment variable of the container, or an empty text. */
  readonly variable: (name: string) => string;
  /** Writes a line to the container's log. */
  readonly print: (line: string) => void;
}

export interface MetalLbTools {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly informers: InformerFactory;
  /** Writes an entry to the log. */
  readonly log: (level: 'info' | 'error', fields: Readonly<Record<string, unknown>>) => void;
}

export function createTools(sim: Sim, component: string, { transport, user, print }: MetalLbOptions): MetalLbTools {
  const client = createClient(sim, transport, { name: component, user, userAgent: `${component}/v0.12.1` });
  return {
    sim,
    client,
    recorder: createEventRecorder(sim, client, { component }),
    informers: createInformerFactory(sim, client),
    log: (level, fields) => print(JSON.stringify({ ...fields, level, ts: sim.clock.timestamp })),
  };
}
