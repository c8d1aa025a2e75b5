// What a caller asks of a try, and the report that it gets. The report is plain data, and `--format json` prints it.
import type { SpanId } from '../../base/sim/sim.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import type { Application } from '../../manifests/application/application.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import type { Release } from '../../manifests/project/release.ts';
import type { Room } from '../../manifests/project/needs/room.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import type { MadeUpValue } from '../../manifests/project/values/made-up-uses.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { Result } from '../../explain/judge/settled/results.ts';
import type { RealCommands } from '../../pictures/real-clusters.ts';
import type { FileLine, Findings, Question } from '../runner/result/ledger.ts';
import type { RunResult } from '../runner/result/result.ts';
import type { RunOptions } from '../runner/trial-run.ts';

export interface TryRequest extends RunOptions {
  readonly project: Project;
  /** Without `workers`, the nodes are as many and as large as the application needs. */
  readonly cluster: ClusterOptions;
  readonly ignored: readonly string[];
  /** The report then has the commands for real clusters. */
  readonly writesCommands?: boolean;
  /** Why dependencies of charts were not downloaded. */
  readonly downloadNotes?: readonly string[];
  /** Turns an absolute path into the one that the user reads. */
  readonly showPath: (path: string) => string;
}

/** The files of a try. */
export interface Written {
  readonly request: TryRequest;
  readonly release: Release;
  /** Of the files, without any stand-in. */
  readonly model: Application;
  readonly needs: readonly Need[];
}

export type TryResult =
  | { readonly type: 'refused'; readonly errors: readonly string[] }
  /** `roots`: the first span of each write of the user's objects. */
  | {
      readonly type: 'report';
      readonly report: TryReport;
      /** Unlike the report, they may quote a Secret's value that a manifest repeats. */
      readonly findings: Findings;
      readonly written: Written;
      readonly cluster: Cluster;
      readonly roots: readonly SpanId[];
    };

export interface TryReport extends RunResult {
  /** The open questions. Those that a run has raised are among the causes too. */
  readonly questions: readonly Question[];
  /** The top of the repository, where its config belongs. */
  readonly root: string;
  /** Such as `v1.36.3`. */
  readonly kubernetes: string;
  readonly applications: readonly string[];
  readonly objects: number;
  readonly workloads: readonly WorkloadResult[];
  /** That to the main address first. */
  readonly requests: readonly RequestResult[];
  readonly causes: readonly TryCause[];
  /** A sentence for each image that a Dockerfile of the project builds. */
  readonly imageMatches: readonly string[];
  /** Their names. A real cluster must get these images from a registry, or have them loaded. */
  readonly builtImages?: readonly string[];
  readonly commands?: RealCommands;
  readonly unknownImages: readonly string[];
  /** The workloads of which no pod has run, such as a CronJob before its hour. */
  readonly notRun: readonly ObjectName[];
  /** The custom kinds on which no simulated operator acts. */
  readonly storedKinds: readonly string[];
  /** Those that the other fields do not have. */
  readonly assumptions: readonly { readonly text: string; readonly objects: readonly ObjectName[] }[];
  /** Sentences about remote parts, alternatives and the files of other tools. */
  readonly leftOut: readonly string[];
  readonly needs: readonly ReportedNeed[];
  /** What all pods request together. */
  readonly room: Room;
  readonly until?: { readonly condition: string; readonly isMet: boolean };
}

export type { FileLine, Result };

export interface WorkloadResult extends ObjectName {
  readonly result: Result;
  /** `2/2 ready`, `completed`, `not run` or `not created`. */
  readonly state: string;
}

export interface RequestResult {
  readonly entry: ObjectName;
  readonly url: string;
  readonly result: Result;
  /** `200 OK` or `refused`. */
  readonly answer: string;
}

export interface TryCause {
  /** `limit`: the simulation cannot tell whether a real cluster has the problem. */
  readonly type: 'mistake' | 'warning' | 'limit';
  /** Set if it is an open question, as every limit is. */
  readonly question?: Question['type'] | undefined;
  readonly name: string;
  readonly text: string;
  readonly advice: string;
  readonly places: readonly FileLine[];
  /** The first is the one that `text` names, except in a cause with the name `invalid`. */
  readonly objects: readonly ObjectName[];
  /** For a limit: the objects fail only through this value, which kubelab has made up. */
  readonly madeUp?: MadeUpValue;
}

export interface ReportedNeed extends ObjectName {
  readonly text: string;
  readonly keys?: readonly string[] | undefined;
  readonly madeFrom?: ObjectName | undefined;
  readonly neededBy: readonly ObjectName[];
  /** A sentence about what kubelab has assumed for it, such as its keys or its ingress controller. */
  readonly caveat?: string | undefined;
}
