// The fields that a What if offers, and the change of one. Plain data.
import type { BoxAddress, ManifestPlace } from '../box-types.ts';

export interface WhatIfOffer {
  /** What went wrong in the shown time, as a short sentence, or empty. */
  readonly trouble: string;
  /** The blamed field comes first. */
  readonly fields: readonly OfferedField[];
  /** The judge knows a repair that no single one of these fields holds. `name` lists what it changes. */
  readonly repair?: { readonly object: string; readonly name: string };
}

export interface OfferedField {
  /** Unique in its offer: `readinessProbe`, or `limits.memory of logs` for another container than the main one. */
  readonly name: string;
  readonly place: ManifestPlace;
  readonly present: string;
  readonly suggested: string;
  /** What the user can type, as a sentence. */
  readonly hint: string;
}

export type WhatIfQuestion = ReplayQuestion | EditQuestion;

/** An edit of the present cluster: the user's files, or the judge's repair for the object with this key. */
export type EditQuestion =
  { readonly files: readonly EditedFile[]; readonly namespace: string } | { readonly broken: string };

export interface EditedFile {
  readonly name: string;
  readonly text: string;
}

export interface ReplayQuestion {
  readonly address: BoxAddress;
  /** The moment of the box. Default: now. */
  readonly timeUs?: number | undefined;
  readonly field: string;
  readonly value: string;
}

export interface ChangedField extends ManifestPlace {
  /** The container that `path` leads through. It can have another index in a file or in an earlier version. */
  readonly container: string | undefined;
  /** The stored value, with its defaults. All three values are undefined for an absent field. */
  readonly before: unknown;
  readonly after: unknown;
  /** `after` as a user would write it, without defaults. */
  readonly written: unknown;
}
