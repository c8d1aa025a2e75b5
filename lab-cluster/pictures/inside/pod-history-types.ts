// The life of a pod as typed facts for its lanes, and the point of its card. All lists are oldest first.
import type { Point } from './box-types.ts';

export type ProbeName = 'startup' | 'readiness' | 'liveness';
export type ProgramFault = 'hang' | 'fail' | 'leak';

/** Without an end, it lasts until `PodHistory.nowUs`. An end after that is due. */
export interface Period {
  readonly fromUs: number;
  readonly untilUs: number | undefined;
}

export interface PodHistory {
  /**
   * The scale, fitted to the incident. Periods can reach beyond it, and so can the box's moment once the pod has ended.
   */
  readonly fromUs: number;
  readonly untilUs: number;
  /** The present. For a moment in the past, the history goes on after it. */
  readonly nowUs: number;
  /** The records before this time are incomplete. */
  readonly forgottenUs: number | undefined;
  readonly createdUs: number;
  readonly scheduledUs: number | undefined;
  /** Within the scale. */
  readonly marks: readonly PodMark[];
  readonly containers: readonly ContainerHistory[];
  /** While the condition Ready was true. */
  readonly ready: readonly Period[];
  /** While the rules of a node sent requests here. */
  readonly routed: readonly Period[];
  /** Those within the scale that Services sent here. One entry can stand for several. Empty means "not tested". */
  readonly requests: readonly {
    readonly atUs: number;
    readonly count: number;
    readonly result: 'answered' | 'refused' | 'failed';
  }[];
  readonly deletion: PodDeletion | undefined;
  readonly edit: ConfigEdit | undefined;
}

export interface PodMark {
  readonly atUs: number;
  readonly label: string;
  readonly tone: 'action' | 'neutral' | 'good' | 'warning' | 'bad';
}

export interface ContainerHistory {
  readonly name: string;
  readonly pulls: readonly (Period & { readonly hasFailed: boolean })[];
  readonly runs: readonly ContainerRun[];
  readonly backOffs: readonly (Period & { readonly untilUs: number; readonly before: 'restart' | 'pull' })[];
  /** Within the scale. */
  readonly probes: readonly ProbeBeat[];
}

export interface ContainerRun extends Period {
  readonly attempt: number;
  /** They fill the run. `starting`: before its startup probe passes. `broken`: it has a fault, or fails a probe. */
  readonly phases: readonly (Period & { readonly phase: RunPhase })[];
  readonly exit: { readonly code: number; readonly reason: string; readonly by: ExitCause } | undefined;
  /** The corners of its curve. Empty if the use is unknown. */
  readonly memory: readonly { readonly atUs: number; readonly bytes: number }[];
}

export type RunPhase = 'postStart' | 'starting' | 'running' | 'broken' | 'preStop' | 'SIGTERM' | 'SIGTERM ignored';
/** `stop`: the kubelet stopped it, but not for a probe. `grace`: that stop needed SIGKILL. */
export type ExitCause = 'itself' | 'memory' | 'liveness' | 'startup' | 'stop' | 'grace' | 'fault';

export interface ProbeBeat {
  readonly probe: ProbeName;
  readonly atUs: number;
  readonly result: 'passed' | 'assumed' | 'failed' | 'errored';
  /** Its place among equal results in a row, from 1. */
  readonly count: number;
  /** It changed the probe's verdict. */
  readonly decides: boolean;
}

export interface PodDeletion {
  readonly atUs: number;
  readonly graceS: number;
  /** When the EndpointSlices stopped listing the pod as ready. */
  readonly endpointUs: number | undefined;
  /** When the last node's rules stopped sending requests here. */
  readonly rulesUs: number | undefined;
  /**
   * When the port behind the Service closed. Before `rulesUs`, the time between the two is the gap in which requests
   * fail.
   */
  readonly closedUs: number | undefined;
  readonly goneUs: number | undefined;
}

/**
 * One edited entry of a ConfigMap or Secret, and what the pod has had of it. A list is empty if the pod does not use it
 * that way.
 */
export interface ConfigEdit {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly source: string;
  readonly key: string;
  readonly atUs: number;
  readonly container: string;
  readonly isSubPath: boolean;
  readonly stored: readonly ValuePeriod[];
  readonly file: readonly ValuePeriod[];
  readonly variable: readonly ValuePeriod[];
}

export interface ValuePeriod extends Period {
  /** Undefined for a Secret, and while the entry does not exist. */
  readonly value: string | undefined;
  readonly isStale: boolean;
}

export interface PodPoint extends Point {
  /** It chooses the lanes. `problem`: any other cause that the judge has found. */
  readonly topic:
    | ('plain' | 'parts' | 'assumed' | 'starting' | 'finished' | 'problem' | 'linux')
    | ('fault' | 'probe' | 'restarted' | 'crash' | 'memory' | 'config')
    | ('race' | 'preStop' | 'sigkill' | 'stopping');
}
