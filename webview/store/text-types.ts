// The parts of the text view that may be left out.
import type { PodRow } from '../../lab-cluster/index.ts';
import type { AnySubject } from '../../lab-cluster/pictures/architecture/subjects/shown-subject.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';

export interface ComponentLine {
  readonly name: string;
  readonly title: string;
  readonly state?: string;
}

export interface TextContent {
  /** How far the cluster has got, and the pods that wait for the scheduler. */
  readonly progress: { readonly summary: string; readonly unscheduled: readonly PodRow[] } | undefined;
  readonly flow: Flow | undefined;
  /** What the architecture diagram makes room for: the subject of the current step, or a cluster under construction. */
  readonly subject: { readonly title: string; readonly shown: AnySubject } | undefined;
  /** The names of the processes that are down. */
  readonly stopped: readonly string[];
  /** The state of etcd as a whole, if it has several members or an alarm. */
  readonly store: string | undefined;
  readonly controlPlane: readonly ComponentLine[];
}
