// The inside of a workload at one moment. Plain data.
import type { Look, PodState } from '../../diagram-types.ts';
import type { AssumedObjects } from '../../legend/assumed-foot.ts';
import type { Icon } from '../../paint/icons.ts';
import type { BoxAddress, BoxBase, ManifestPlace } from '../box-types.ts';
import type { Lanes, Said, Words } from '../lane-types.ts';

export interface WorkloadBox extends BoxBase {
  readonly kind: 'workload';
  /** `plural/namespace/name` of the workload, and of its autoscaler. */
  readonly object: string;
  readonly autoscaler?: string | undefined;
  readonly look: Look | undefined;
  readonly icon: Icon;
  /** Its counts, as `kubectl get` has them. */
  readonly status: Said;
  /** What the judge has found, so that the picture explains it without the card. */
  readonly notice: Notice | undefined;
  /** For the foot of the picture. */
  readonly assumed?: AssumedObjects | undefined;
  readonly body: SetsBody | ColumnsBody | JobBody | AutoscalerBody;
  readonly lanes: Lanes;
}

export interface Notice extends Said {
  readonly place?: ManifestPlace | undefined;
}

/** A pod, or a run of a CronJob. */
export interface Member {
  /** `Pod web-66d47686b4-5g6g7`. */
  readonly title: string;
  readonly name: string;
  readonly state: PodState | 'none';
  readonly status: Said;
  /** Why it is failing or waiting. The longest wording of its status has it too. */
  readonly reason?: string;
  readonly isOld?: boolean;
  /** A ready endpoint of the Service in the picture. */
  readonly isServed?: boolean;
  readonly opens?: BoxAddress | undefined;
}

/** One field in which two templates differ. */
export interface FieldChange {
  readonly name: Words;
  /** The beginning that both values share. */
  readonly shared: string;
  readonly own: string;
  readonly other: string;
  readonly isBlamed: boolean;
}

export interface SetsBody {
  readonly form: 'sets';
  /** Oldest first. */
  readonly sets: readonly SetCard[];
  readonly service: { readonly name: string; readonly sends: Said } | undefined;
}

export interface SetCard {
  /** Empty for a template that has no ReplicaSet yet. */
  readonly name: string;
  readonly revision: number;
  readonly isOld: boolean;
  readonly wanted: number;
  /** If the Deployment has just changed it. */
  readonly wantedBefore: number | undefined;
  /** The most telling first. */
  readonly fields: readonly FieldChange[];
  readonly pods: readonly Member[];
  /** Wanted pods that do not exist. */
  readonly missing: number;
  /** Stands in the place of its pods if it has none. */
  readonly remark: Words;
}

/** One column for each ordinal, node or run. */
export interface ColumnsBody {
  readonly form: 'columns';
  readonly columns: readonly Column[];
  /** Of the newest template, while a pod has another. */
  readonly fields: readonly FieldChange[];
  /** A line before the column with this index. */
  readonly divider?: { readonly index: number; readonly words: Words } | undefined;
  readonly caption: Words;
}

export interface Column {
  readonly name: string;
  /** Without one, the column is dashed. */
  readonly members: readonly Member[];
  /** Its state, or why it is empty. */
  readonly status: Said;
  readonly details: readonly Words[];
  readonly badge?: string | undefined;
  /** The card speaks of it. */
  readonly isMarked?: boolean;
  /** Without room, the columns with the highest number stay. */
  readonly urgency: number;
  readonly base?: ColumnBase | undefined;
}

export interface ColumnBase {
  readonly icon: 'claim' | 'node' | 'cronJob';
  readonly name: Words;
  readonly detail: Said;
  readonly link?: string | undefined;
  /** It is drawn as an empty place. */
  readonly isAbsent?: true;
  readonly opens?: BoxAddress;
}

export interface JobBody {
  readonly form: 'job';
  readonly successes: Counter;
  readonly failures: Counter;
  /** What lies beyond the last slot of the failures. */
  readonly end: Words;
}

export interface Counter {
  readonly name: Words;
  readonly place: ManifestPlace;
  readonly count: number;
  readonly slots: number;
  /** Those that have ended, and then those that run or are due. */
  readonly tries: readonly JobTry[];
}

export interface JobTry extends Member {
  readonly hasEnded: boolean;
  /** The back-off before it. */
  readonly wait?: string | undefined;
}

export interface AutoscalerBody {
  readonly form: 'autoscaler';
  readonly name: string;
  readonly range: string;
  readonly place: ManifestPlace;
  /** Pods, use, target and result, and then the limit that has overruled the result. */
  readonly terms: readonly Term[];
  readonly order: Words;
  /** The title of what it scales. */
  readonly target: string;
  /** Levels are multiples of the target. */
  readonly targetWords: Words;
  readonly request: { readonly level: number; readonly words: Words } | undefined;
  readonly pods: readonly MeasuredPod[];
}

export interface Term {
  readonly sign: '' | '×' | '÷' | '→';
  readonly value: string;
  readonly caption: Words;
  readonly tone?: Said['tone'];
}

export interface MeasuredPod extends Member {
  readonly use?: { readonly level: number; readonly share: string; readonly amount: string } | undefined;
}
