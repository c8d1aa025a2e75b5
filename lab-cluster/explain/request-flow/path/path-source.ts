// What the path of a request is derived from, besides its record.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { PathPod } from '../../../pictures/request/request-types.ts';
import type { FlowSource } from '../flow-source.ts';

export interface PathSource extends FlowSource {
  /** In the order of the map. */
  readonly nodes: readonly { readonly name: string; readonly address: string; readonly isWorker: boolean }[];
  lookOf(pod: Pod): Pick<PathPod, 'workload' | 'colour' | 'symbol'>;
  /** `namespace/name` of the Service that was called, and of the one that a proxy chose. */
  serviceOf(request: LoggedRequest): string | undefined;
  backendOf(request: LoggedRequest): string | undefined;
  /** The port of the user's computer that leads to this port of a node. */
  mappedPort(node: string, port: number): number | undefined;
  /** The text without the values of the Secrets around a pod, which is `namespace/name`. */
  masked(pod: string, text: string): string;
}
