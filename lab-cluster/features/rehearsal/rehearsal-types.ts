// What a caller asks of a rehearsal, and the report that it gets. The report is plain data.
import type { MadeUpValue } from '../../manifests/project/values/made-up-uses.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Timing } from '../../base/sim/timing.ts';
import type { FieldEdit, ObjectName } from '../../manifests/application/model-types.ts';
import type { FilePlace, LeftOut, Project, Part } from '../../manifests/project/project-types.ts';
import type { ClusterOptions } from '../../cluster/cluster-types.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import type { ProjectConfig } from '../../manifests/project/config/config-types.ts';
import type { ReleaseChoice } from '../../api/shared/releases/choice.ts';
import type { Outcome, RunResult } from '../runner/result/result.ts';
import type { ChangeEffect, ChangeSide, Side } from '../change/change-types.ts';

export type { FilePlace, Outcome };
export type RehearsalSource = Part;

export interface RehearsalRequest {
  readonly sources: readonly RehearsalSource[];
  /** The previous version, for the scenario `upgrade`. */
  readonly from?: readonly RehearsalSource[] | undefined;
  /** `upgrade` also needs the files of both versions, and the images that neither of them builds. */
  readonly sides?: (Readonly<Record<Side, ChangeSide>> & { readonly images: readonly ImageDefinition[] }) | undefined;
  /** Names of scenarios. Default: all. */
  readonly only?: readonly string[] | undefined;
  /** Causes that the user accepts: `single-replica`, or `single-replica:cache` for one object. */
  readonly ignored?: readonly string[] | undefined;
  /** For objects that name none. Default: `default`. */
  readonly namespace?: string | undefined;
  readonly images?: readonly ImageDefinition[] | undefined;
  /** What the reader of the project could not supply. A missing part is not judged, and a made-up value is assumed. */
  readonly leftOut?: readonly (LeftOut & { readonly place: FilePlace | undefined })[] | undefined;
  /** The config's corrections of what gets a stand-in. */
  readonly needs?: ProjectConfig['needs'];
  readonly composed?: ReturnType<Project['composed']> | undefined;
  /** The top of the repository. */
  readonly root?: string | undefined;
  /** Sentences about the reader's choices, for the assumptions of the report. */
  readonly notes?: readonly string[] | undefined;
  readonly choice?: ReleaseChoice | undefined;
  /** The first seed. Default 1. */
  readonly seed?: number | undefined;
}

export interface Progress {
  /** Finished runs. `total` grows when repairs need their proof. */
  readonly done: number;
  readonly total: number;
  /** The next run: `rollout, seed 2`. */
  readonly text: string;
  /** The scenario of that run, if it has repairs. */
  readonly proving?: string | undefined;
  /** What the runs without repairs have shown so far. */
  readonly scenarios: readonly ScenarioProgress[];
  readonly findings: readonly Pick<Remark, 'what' | 'because' | 'isOfChange'>[];
  /** All findings of the report, with their places. Only the first run with repairs announces them. */
  readonly found?: readonly Remark[] | undefined;
}

interface ScenarioProgress extends Pick<ScenarioResult, 'name' | 'summary'> {
  readonly outcome: ScenarioResult['outcome'] | 'running' | 'waiting';
}

/** Called before each run. A caller in an event loop waits for a turn of that loop here. */
export type BeforeRun = (progress: Progress) => 'continue' | 'cancel' | Promise<'continue' | 'cancel'>;

export type RehearsalResult =
  | { readonly type: 'report'; readonly report: Report }
  /** The request cannot be rehearsed. Each error is a line for the user. */
  | { readonly type: 'refused'; readonly errors: readonly string[] }
  | { readonly type: 'cancelled' };

export interface Report extends RunResult {
  /** Such as `v1.36.3`. */
  readonly kubernetes: string;
  /** The top of the repository, where its config belongs. */
  readonly root?: string | undefined;
  readonly scenarios: readonly ScenarioResult[];
  readonly findings: readonly Finding[];
  /** The findings that the request has accepted. They have no repairs. */
  readonly ignored: readonly Finding[];
  readonly unavoidable: readonly UnavoidableLoss[];
  /** The open questions. */
  readonly notJudged: readonly Remark[];
  /** Sentences. */
  readonly assumptions: readonly string[];
  readonly variations: readonly Variation[];
  /** Only after the scenario `upgrade`. */
  readonly change?: RehearsedChange | undefined;
}

/** What the upgrade does, as `kubelab try --from` reports it. Each effect that fails also has a finding. */
export interface RehearsedChange {
  /** Such as `Helm 4`. */
  readonly tools: readonly string[];
  /** Worst first. Their files are absolute paths. */
  readonly effects: readonly RehearsedEffect[];
  /** How many mistakes both versions have. They do not fail the upgrade. */
  readonly sharedMistakes: number;
  /** A clause for each of them. */
  readonly shared: readonly string[];
  /** The weaknesses of both versions that have lost requests in the upgrade, such as `no-prestop:web`. */
  readonly sharedLosses: readonly string[];
  /** What the scenarios find in both versions. It does not fail either. */
  readonly sharedWeaknesses: readonly Pick<Remark, 'cause' | 'what' | 'because' | 'scenarios'>[];
  /** The workloads that came up in neither version, such as `StatefulSet db`. */
  readonly notRun: readonly string[];
}

export interface RehearsedEffect extends Omit<ChangeEffect, 'moment' | 'advice'> {
  readonly advice: string;
  /** Only if the change touches several. */
  readonly environment: string | undefined;
  /**
   * Undefined if only the files show it. `object` is the key of the object to select. The upgrade and the restarts are
   * over at `endUs`.
   */
  readonly instant: (FailingInstant & { readonly object: string | undefined; readonly endUs: Micros }) | undefined;
}

export interface ScenarioResult {
  readonly name: string;
  /** What it does, as a clause. */
  readonly summary: string;
  /** `skipped`: the application has nothing that the scenario acts on. */
  readonly outcome: Outcome | 'skipped';
  readonly runs: number;
  /** The simulated time of these runs. */
  readonly seconds: number;
}

/** Each scenario runs once with each variation. */
export interface Variation {
  readonly seed: number;
  readonly timing: Timing;
  /** Pods get the worst nodes that their manifests allow. */
  readonly hasWorstPlacement: boolean;
}

export interface Remark {
  /** The name of a cause, such as `no-prestop`. */
  readonly cause: string;
  readonly scenarios: readonly string[];
  /** What can happen, as a clause: `Deployment web can lose requests`. */
  readonly what: string;
  /** A clause that follows "because". */
  readonly because: string;
  /** What the user can try. No run has proven it. */
  readonly advice?: string | undefined;
  /** The field that causes it. The last steps of the path may be missing in the object. */
  readonly object?: ObjectName | undefined;
  readonly field: Path;
  /** Undefined if no file has the object. */
  readonly place?: FilePlace | undefined;
  /** The line that contradicts it. */
  readonly otherPlace?: FilePlace | undefined;
  /** If "My cluster has it" answers it: what `kubelab confirm` takes. */
  readonly need?: string | undefined;
  /** It is not judged, because kubelab has made up this value. */
  readonly madeUp?: MadeUpValue | undefined;
  /** It comes from the report of the change, so `because` has whole sentences. A finding then repeats an effect. */
  readonly isOfChange?: true | undefined;
}

export interface Finding extends Remark {
  /** Present only if a second run has proven it. */
  readonly repair?: ProvenRepair | undefined;
  readonly instant: FailingInstant;
}

export interface UnavoidableLoss extends Remark {
  /** The longest time for which requests failed in one run. */
  readonly seconds: number;
  /** They still failed when the scenario switched the machines on again. */
  readonly isOpenEnded: boolean;
}

export interface ProvenRepair {
  /** A sentence without an end. */
  readonly text: string;
  readonly changes: readonly (ObjectChange & { readonly place: FilePlace | undefined })[];
  /** No run has proven it without the repairs of the other findings. */
  readonly isProvenWithOthers: boolean;
  /** Sentences that say what the runs have shown. */
  readonly proof: string;
}

export interface ObjectChange {
  readonly object: ObjectName;
  readonly edits: readonly FieldEdit[];
  /** A new manifest that belongs beside the object. */
  readonly added?: Readonly<Record<string, unknown>> | undefined;
}

/** A timeline, and the instant in it at which the finding first shows. */
export interface FailingInstant {
  readonly scenario: string;
  readonly options: ClusterOptions;
  /** As in a session file: `inputs.map(inputIn)` gives the log for `replay`. */
  readonly inputs: readonly unknown[];
  readonly timeUs: Micros;
}

export interface ReportLine {
  /** It can contain text of the user's files, so a terminal needs `printable`. */
  readonly text: string;
  readonly tone: 'plain' | 'good' | 'bad' | 'risky' | 'strong' | 'faint';
}
