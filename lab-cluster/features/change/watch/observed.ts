// What the watcher has seen of a change, and what the rules in `effects/` make of it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Advice } from '../../../base/text/repair-harm.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import type { FilePlace, Project } from '../../../manifests/project/project-types.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import type { FileLine } from '../../runner/result/ledger.ts';
import type { TrialFindings } from '../../try/findings.ts';
import type { EffectKind, Reason, Side } from '../change-types.ts';
import type { ObjectChange } from './object-changes.ts';
import type { Snapshot, Version } from './snapshot.ts';

export interface Observed extends Readonly<Record<Side, Version>> {
  readonly cluster: Cluster;
  readonly projects: Readonly<Record<Side, Project>>;
  readonly steps: readonly Step[];
  readonly before: Snapshot;
  /** The previous version after its requests, which can reveal further causes. */
  readonly asked: Snapshot;
  /** Once the change has settled, and before any pod is restarted. */
  readonly after: Snapshot;
  /** What `kubelab try` finds in the cluster at the instants of `before` and `after`. */
  readonly runs: Readonly<Record<Side, TrialFindings>>;
  /** All objects of both versions, by `nameKey`. */
  readonly changes: ReadonlyMap<string, ObjectChange>;
  /** Also for a workload with a new name, kind or namespace. */
  readonly successors: ReadonlyMap<Workload, Workload>;
  /** The full names of the images whose Dockerfile or code changes, while their tag stays. */
  readonly rebuilt: ReadonlySet<string | undefined>;
  /** Those of both versions, as written and as stored. */
  readonly secrets: readonly KubeObject[];
}

/** An effect before it has its line, and before the user's acceptance counts. */
export interface Finding {
  readonly kind: EffectKind | 'not-judged';
  readonly reason: Reason;
  readonly object: KubeObject | undefined;
  /** Paths in `object`. */
  readonly fields?: readonly Path[];
  readonly others?: readonly ObjectName[];
  /** The objects whose verdict it bears on. Default: `object`. */
  readonly subjects?: readonly ObjectName[];
  /** A database has refused a login. */
  readonly isLogin?: boolean;
  readonly text: string;
  /** It replaces `text` if a request shows that a warning comes true. */
  readonly provenText?: string;
  /** Equal for the requests that fail for the same reason. */
  readonly identity?: string;
  /** A sentence for each request that shows it. */
  readonly answers?: readonly string[];
  readonly advice?: Advice;
  readonly fails?: boolean;
  /** Unless it fails, it leaves a question open. Default: true for the kinds `may-fail` and `rejected`. */
  readonly isQuestion?: boolean;
  /** A run has found it by a request, and knows no more than that the request fails. */
  readonly isOfRequest?: boolean;
  /** Default: the first field of the object. */
  readonly at?: { readonly object: ObjectName; readonly path: Path } | undefined;
  /** A line of the new version, in place of that of `at`. */
  readonly place?: FilePlace | undefined;
  /** It fails only through this value, so it is not judged. */
  readonly madeUp?: MadeUpValue;
  /** The lines that a run has named for it. */
  readonly lines?: readonly FileLine[];
  /** The file, chart or overlay, if no object has a line. */
  readonly part?: string;
  /** Default: that of the object's step. */
  readonly timeUs?: number | undefined;
}
