// One finding of the check of a manifest.
import { type Path, printPath } from './shared/schema/field-path.ts';

export interface ManifestProblem {
  /** The position, as steps into the document. The last steps may be missing in the document. */
  readonly path: (string | number)[];
  /** The same position, as the server prints it. */
  readonly field: string;
  /** The server's message, without the field. */
  readonly message: string;
  readonly severity: 'error' | 'warning' | 'information';
  /** The replacement: a field's name, a kind, an apiVersion or a value, depending on `reason`. */
  readonly suggestion?: string;
  /**
   * NoMatch, NotAnObject, UnknownField, TypeMismatch, Malformed, Warning, Dropped, OtherVersion, or the type of the
   * server's error, like FieldValueRequired.
   */
  readonly reason: string;
  /** How other releases of Kubernetes treat this, in whole sentences. */
  readonly releaseNote?: string;
  /** The note explains it all. So it is no typo, and has no quick fix. */
  readonly isOfOtherVersion?: true;
  /** Another release of this project may accept what our schema lacks. So it is a warning, and has no quick fix. */
  readonly otherReleaseOf?: string;
}

export function problem(path: Path, message: string, reason: string): ManifestProblem {
  return { path: [...path], field: printPath(path), message, severity: 'error', reason };
}

export function ofOtherVersion({ suggestion: _, ...found }: ManifestProblem, releaseNote: string): ManifestProblem {
  return {
    ...found,
    message: found.message === '' ? releaseNote : `${found.message}. ${releaseNote}`,
    releaseNote,
    isOfOtherVersion: true,
  };
}
