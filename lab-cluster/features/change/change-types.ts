// What a caller asks about a change, and the report that it gets. The report is plain data, and `--format json` prints
// it.
import type { NameIn } from '../../base/causes/catalogue.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Advice } from '../../base/text/repair-harm.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import type { ProjectRequest } from '../../manifests/project/project-types.ts';
import type { MadeUpValue } from '../../manifests/project/values/made-up-uses.ts';
import type { Download } from '../../unix/download-types.ts';
import type { FileLine } from '../runner/result/ledger.ts';
import type { Outcome } from '../runner/result/result.ts';
import type { TryRequest } from '../try/try-types.ts';

export type Side = 'previous' | 'next';

export interface ChangeSide {
  readonly request: ProjectRequest;
  readonly files: SourceFiles;
}

export interface ChangeRequest extends Pick<TryRequest, 'cluster' | 'progress'>, Readonly<Record<Side, ChangeSide>> {
  /**
   * As for `--ignore`: the kind of an effect or the name of a mistake, alone or with an object's name, as in
   * `data-deleted:archive`.
   */
  readonly accepted: readonly string[];
  /** Turns an absolute path into the one that the user reads. */
  readonly showPath: (path: string, side: Side) => string;
  /** For remote charts. With `not allowed`, the report names the flag that allows it. */
  readonly download?: Download | 'not allowed';
  /** For replays: gets the cluster of each environment that has run, and then the report of each environment. */
  readonly onRun?: (cluster: Cluster, options: ClusterOptions) => void;
  readonly onReport?: (report: EnvironmentReport) => void;
}

export type ChangeResult =
  | { readonly type: 'refused'; readonly errors: readonly string[] }
  | { readonly type: 'report'; readonly report: ChangeReport };

/** It has no value of a Secret. Its texts are plain, and may quote the user's names. */
export interface ChangeReport {
  /**
   * `failed`: an effect fails. `not-judged`: none does, but one is an open question, or a changed part could not be
   * tried.
   */
  readonly outcome: Outcome;
  /** Empty if the change touches no object. */
  readonly environments: readonly EnvironmentReport[];
  /** Sentences about the files of both versions. */
  readonly notes: readonly string[];
  /** The changed parts that belong to no environment above. */
  readonly notJudged: readonly NotJudged[];
}

export interface EnvironmentReport {
  readonly name: string;
  readonly outcome: Outcome;
  /** Such as `v1.36.3`. */
  readonly kubernetes: string;
  /** Those that the change touches. `tool` is as the user reads it, such as `Helm 4`. */
  readonly applications: readonly { readonly name: string; readonly tool: string }[];
  /** Worst first. Each object that is created, changed or deleted has at least one. */
  readonly effects: readonly ChangeEffect[];
  readonly notJudged: readonly NotJudged[];
  /** A clause for each mistake that both versions have: `kubelab try` fails for it, and the change does not. */
  readonly shared: readonly string[];
  /** How many open questions both versions have. They don't stop the change either. */
  readonly sharedQuestions: number;
  /** The workloads of the new version whose own code didn't run, mostly because a placeholder ran instead. */
  readonly codeNotRun: readonly ObjectName[];
  /** The workloads that came up in neither version, so that no harm could show there. */
  readonly notRun: readonly ObjectName[];
  /**
   * The Ingresses and routes of the new version with a rule that no request got through, and the entrances with a
   * workload that got none.
   */
  readonly untriedRoutes: readonly ObjectName[];
  /** Those of the new version, each with its one verdict. */
  readonly workloads: readonly { readonly object: ObjectName; readonly verdict: Verdict }[];
  /** Whole sentences. */
  readonly assumptions: readonly string[];
}

/** What the change means for an object, worst first. `assumed`: it works if the assumptions hold. */
export const verdicts = [
  'rejected',
  'fails-now',
  'data-deleted',
  'fails-at-restart',
  'not-judged',
  'unavailable',
  'may-fail',
  'not-run',
  'repaired',
  'assumed',
  'works',
] as const;

export type Verdict = (typeof verdicts)[number];

/** Worst first, each with its heading. */
export const effectTitles = {
  'data-deleted': 'Data deleted',
  rejected: 'Rejected',
  'fails-now': 'Fails now',
  'fails-at-restart': 'Will fail at the next restart',
  unavailable: 'Unavailable meanwhile',
  'old-configuration': 'Keeps old configuration',
  'may-fail': 'May fail',
  'new-need': 'The cluster must now have',
  'random-value': 'Changes with every rendering',
  'left-behind': 'Left behind',
  deleted: 'Deleted',
  'pods-replaced': 'Pods replaced',
  changed: 'Changed',
  created: 'Created',
  repaired: 'Repaired',
} as const;

export type EffectKind = keyof typeof effectTitles;

export type Reason = NameIn<'change' | 'effect' | 'check' | 'test' | 'remark'>;

/** These fail a change, but users often mean them. So the report prints the flag that accepts one. */
export const OFTEN_INTENDED: readonly Reason[] = ['route-removed', 'page-changed'];

export interface ChangeEffect {
  readonly kind: EffectKind;
  /** The case within the kind, such as `immutable-field`, or the name of a mistake. */
  readonly reason: Reason;
  /** Absent for a file or a chart that gives no objects. */
  readonly object?: ObjectName | undefined;
  /** The fields that cause it, such as `spec.template.spec.containers[web].image`. */
  readonly fields: readonly string[];
  /** The other objects that it concerns, such as those that were not applied after a rejection. */
  readonly others: readonly ObjectName[];
  /** The objects whose verdict it bears on, if that is not just `object`. The finished report omits this. */
  readonly subjects?: readonly ObjectName[] | undefined;
  /** A database has refused a login. The final report lacks this field too. */
  readonly isLogin?: boolean | undefined;
  /** One or two short sentences that name the object. They need no heading. */
  readonly text: string;
  /** A sentence for each request that gets a worse answer. `text` ends with the first two. */
  readonly answers?: readonly string[];
  readonly advice: Advice;
  readonly place?: SideLine | undefined;
  /** If two lines of the new version disagree, this is the one that `place` doesn't name. */
  readonly otherPlace?: SideLine | undefined;
  /** False once it is accepted. */
  readonly fails: boolean;
  /** The change doesn't pass until the user has answered or accepted this. */
  readonly isQuestion: boolean;
  /** It would stop the change, but the user has accepted it. */
  readonly isAccepted: boolean;
  /** If it stops the change: the entry of `accepted` for exactly this effect. */
  readonly acceptWith?: string | undefined;
  readonly moment?: Moment | undefined;
}

/** What the change removes has its line in the previous version. */
export interface SideLine extends FileLine {
  readonly side: Side;
}

/** Where a replay shows an effect. */
export interface Moment {
  readonly timeUs: Micros;
  /** `plural/namespace/name` or `plural/name`. */
  readonly object?: string | undefined;
}

export interface NotJudged {
  /** Whole sentences. */
  readonly text: string;
  readonly objects: readonly ObjectName[];
  readonly place?: SideLine | undefined;
  /** The objects fail only through this value, which kubelab has made up. */
  readonly madeUp?: MadeUpValue;
}
