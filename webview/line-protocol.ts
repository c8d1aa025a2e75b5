// What the extension tells the cluster view about single lines of manifests.
import type { ExplainedField, PartnerRole, SpanId } from '../lab-cluster/index.ts';

export interface FileLine {
  readonly uri: string;
  /** The name of the file. */
  readonly file: string;
  /** Counted from 1. */
  readonly number: number;
}

/** The line to which the user has moved the cursor. It has a problem, an explanation, or both. */
export interface CursorLine extends FileLine {
  /** `plural/namespace/name`, or empty if the manifest lacks its kind or name. */
  readonly object: string;
  readonly problem?: { readonly message: string; readonly isError: boolean } | undefined;
  readonly field?: LineField | undefined;
}

export interface LineField extends Pick<ExplainedField, 'path' | 'card' | 'actors' | 'part'> {
  readonly name: string;
  readonly kind: string;
  readonly partners: readonly PartnerLine[];
}

export interface PartnerLine extends FileLine {
  readonly role: PartnerRole;
  readonly object: string;
  /** `Service web` */
  readonly title: string;
}

/** The lines that a step of a replay has used, and that are still as they were then. */
export interface StepLines {
  readonly span: SpanId;
  readonly lines: readonly FileLine[];
}
