// Names the problems that are not warnings about an application, for the output of `kubelab check`. The names never
// change.
import type { ManifestProblem } from '../../api/manifest-problem.ts';

export const ERROR_RULES = {
  'yaml-syntax': 'The YAML cannot be read as it was meant.',
  'unknown-kind': 'The apiVersion has no such kind.',
  'unknown-field': 'The kind has no such field.',
  'missing-field': 'A required field is missing.',
  'wrong-type': 'A value has the wrong type.',
  'invalid-value': 'The API server rejects a value.',
  'api-warning': 'The API server accepts the object with a warning.',
  'dropped-field': 'The API server accepts the object, but silently drops a field.',
  'other-version': 'Another version of Kubernetes rejects or drops this, or warns about it.',
  'other-release': 'The bundled schema lacks a field or a value that another release of its project may have.',
  'invalid-file': 'A file or a document cannot be used.',
  'render-error': 'A chart or an overlay cannot be rendered.',
  'no-schema': 'An object is not checked, because its kind has no schema.',
  'not-rendered': 'A template is not checked, because it is not rendered.',
  encrypted: 'Encrypted values are not checked.',
  'not-checked': 'A file or a part of the project is not checked.',
} as const;

export type ErrorRule = keyof typeof ERROR_RULES;

const BY_REASON: Readonly<Record<string, ErrorRule>> = {
  NoMatch: 'unknown-kind',
  UnknownField: 'unknown-field',
  FieldValueRequired: 'missing-field',
  TypeMismatch: 'wrong-type',
  FieldValueTypeInvalid: 'wrong-type',
  Warning: 'api-warning',
  Dropped: 'dropped-field',
  OtherVersion: 'other-version',
};

export function ruleOfFinding({ reason, severity, suggestion, otherReleaseOf }: ManifestProblem): ErrorRule {
  // A near miss of one of the user's own definitions is probably a mistake.
  if (reason === 'NoMatch' && severity === 'warning' && (suggestion === undefined || otherReleaseOf !== undefined))
    return 'no-schema';
  return otherReleaseOf === undefined ? (BY_REASON[reason] ?? 'invalid-value') : 'other-release';
}
