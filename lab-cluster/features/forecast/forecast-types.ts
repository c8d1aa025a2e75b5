// What Apply would do to an object, as plain data.
import type { ManifestNames, ObjectRef } from '../../clients/kubectl/resources.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';
import type { Scaling } from '../../pictures/draft/draft-types.ts';

/** `fields` are those that cause the effect. */
export type Effect =
  | { readonly type: 'creates' | 'deletes'; readonly kind: string; readonly name: string }
  | { readonly type: 'addsPods' | 'removesPods'; readonly count: number }
  /** Without a count, the pods of a DaemonSet may also leave or enter nodes. */
  | {
      readonly type: 'replacesPods';
      readonly count: number | undefined;
      readonly isAtOnce: boolean;
      readonly fields: readonly FieldPath[];
    }
  /** These pods go on with an older template. */
  | {
      readonly type: 'keepsPods';
      readonly count: number;
      readonly reason: KeepReason;
      readonly fields: readonly FieldPath[];
    }
  /** A StatefulSet goes on only when this pod is ready, or deleted. */
  | { readonly type: 'waitsForPod'; readonly pod: string }
  | { readonly type: 'autoscaled'; readonly autoscaler: string }
  | {
      readonly type: 'restartsContainers';
      readonly containers: readonly string[];
      readonly fields: readonly FieldPath[];
    }
  | { readonly type: 'changesNextJobs' | 'changes'; readonly fields: readonly FieldPath[] }
  | { readonly type: 'suspends' | 'resumes' }
  /** Variables and `subPath` mounts keep their value. The kubelet updates other mounted files. */
  | { readonly type: 'keepsOldValue' | 'updatesFiles'; readonly users: readonly ConfigUser[] }
  | { readonly type: 'selectsPods'; readonly count: number }
  | { readonly type: 'changesServiceType' | 'resizesClaim'; readonly to: string };

/** Why the pods that an Apply starts will not run. */
export type Obstacle =
  | { readonly type: 'tag'; readonly image: string }
  /** `most` is what the largest node offers. */
  | { readonly type: 'size'; readonly resource: 'cpu' | 'memory'; readonly wanted: string; readonly most: string }
  | { readonly type: 'mistake'; readonly name: string; readonly because: string };

export type KeepReason = 'paused' | 'onDelete' | 'partition' | 'noRollout';

/** A workload, or a pod without one. */
export type ConfigUser = Pick<ManifestNames, 'kind' | 'namespace' | 'name'>;

export interface Rejection {
  readonly cause: 'immutable' | 'missing' | 'invalid' | 'conflict' | 'namespace' | 'kind' | 'other';
  /** The field, the namespace or the kind. */
  readonly subject: string;
  /** The words of the server or the client. */
  readonly message: string;
}

/**
 * How a manifest relates to the stored object. `drifted`: it was applied, and then the object changed. `differs`: no
 * record says which side has changed. `standIn`: it was applied with stand-ins. `random`: it differs only in values
 * that each rendering makes anew.
 */
export type Relation = 'absent' | 'same' | 'edited' | 'drifted' | 'differs' | 'standIn' | 'random';

/** A value is absent if it's long, isn't a single value, or may be a password. */
export interface ChangedValue {
  readonly from?: string;
  readonly to?: string;
}

export interface Forecast {
  readonly names: ManifestNames;
  readonly ref: ObjectRef | undefined;
  readonly stored: { readonly uid: string; readonly resourceVersion: string } | undefined;
  /** Of the manifest's values, whatever their layout. */
  readonly digest: number;
  readonly relation: Relation;
  /** The stored object was changed to use stand-ins. */
  readonly hasStandIns: boolean;
  /** The fields of the manifest that differ. A removed field counts as its parent. */
  readonly fields: readonly FieldPath[];
  /** One for each of `fields`, if the server would accept a change of a stored object. */
  readonly values?: readonly ChangedValue[];
  readonly scaling?: Scaling;
  /** The most important first. */
  readonly effects: readonly Effect[];
  readonly obstacle?: Obstacle;
  readonly rejection?: Rejection;
  /** The API server is down, or could not answer at once. */
  readonly isUnknown?: true;
  /** A dry run cannot ask these. */
  readonly webhooks: readonly string[];
  /** The pods that still run an older template than that of the stored object. */
  readonly outdatedPods: number;
}

/** For all objects that one Apply sends. */
export interface ApplyForecast {
  readonly objects: readonly Forecast[];
  /** Why the text cannot be read, or why helm stops. */
  readonly failure?: string;
}

export interface TextForecast extends ApplyForecast {
  /** The first and last line of each field that differs. They count from 0. */
  readonly lines: readonly (readonly [first: number, last: number])[];
}
