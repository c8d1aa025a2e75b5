// The rows of the table of fields, and what they say about a line of a manifest.
import type { PicturePart } from '../../pictures/diagram-types.ts';
import type { Actor } from '../../pictures/field-actors.ts';
import type { ObjectName } from '../application/model-types.ts';
import type { FieldPath, Range } from '../validation/field-ranges.ts';
import type { Field } from './field.ts';
import type { Partner } from './partner-types.ts';

/** The note stands beside its line. The card's sentence is read away from the file, so it names what it is about. */
export type Sentences = readonly [note: string, card: string];

export interface Row {
  /** `Pod` also serves pod templates, `Job` job templates, and `PersistentVolumeClaim` claim templates. `*` is any. */
  readonly kinds: readonly string[];
  /** Such as `spec.ports[].port`. `*` stands for any key of a map, and `{a,b}` for either of two fields. */
  readonly pattern: string;
  /** In the order in which they act. Empty if the field is only for people or for other tools. */
  readonly actors: readonly Actor[];
  /** Whether one of them has nothing to do for this object, as kube-proxy for a headless Service. */
  readonly isIdle?: (actor: Actor, field: Field) => boolean;
  readonly part: PicturePart;
  /** Undefined if there is nothing to say about this value. */
  readonly sentences: (field: Field) => Sentences | undefined;
  /** An empty string usually means the same as no value, so most rows never see one. */
  readonly explainsEmpty?: true;
}

/** Its range reaches from the key to the end of the value, or to the end of the line. */
export interface ExplainedField extends Range {
  /** Counted from 1. */
  readonly line: number;
  readonly object: ObjectName;
  readonly path: FieldPath;
  readonly note: string;
  readonly card: string;
  readonly partners: readonly Partner[];
  readonly actors: readonly Actor[];
  readonly part: PicturePart;
}

/** What a component has looked at for one decision. */
export interface FieldUse {
  readonly actor: Actor;
  /** The object of the manifest, as `plural/namespace/name`. For a pod, that is usually its workload. */
  readonly object: string;
  /** Their paths lead to the same places in that manifest. */
  readonly values: readonly { readonly path: FieldPath; readonly value: unknown }[];
}

export interface LineNote {
  /** Counted from 1. */
  readonly line: number;
  /** One line of plain text. In flow style, it has the notes of all fields on the line. */
  readonly note: string;
}
