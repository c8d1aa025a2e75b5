// What the functions that mount volumes need of the kubelet, and how they report a failure.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Client } from '../../client/client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import type { ObjectReader } from './object-reader.ts';
import type { KubeletOptions } from './options.ts';
import type { Lack } from './pass-facts.ts';
import type { NodeResources } from './settings.ts';

export interface VolumeReaders {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly reader: ObjectReader;
  readonly options: KubeletOptions;
  readonly allocatable: NodeResources;
  /** The newest version of this node, as the watch shows it. */
  readonly node: KubeNode | undefined;
}

export interface MountFailure {
  readonly volume: string;
  readonly message: string;
  /** The text of the event FailedMount. */
  readonly event: string;
  readonly lack?: Lack | undefined;
}
