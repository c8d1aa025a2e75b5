// Reads the fields of a volume source by name, with Go's zero value for absent ones. The types were checked before.
import { invalid, required } from '../../../shared/errors/field-errors.ts';
import { isPlainObject } from '../../../shared/object/plain-object.ts';
import type { Errors } from '../../../shared/validation/common-rules.ts';

export type Source = Readonly<Record<string, unknown>>;

/** One type of volume source, and its validation. */
export interface SourceRule {
  /** The field in a manifest. */
  readonly field: string;
  /**
   * Upstream's spelling in error paths, if different: `at` for this source's errors, `forbiddenAt` for the error about
   * a second source.
   */
  readonly at?: string;
  readonly forbiddenAt?: string;
  check(errors: Errors, at: string, source: Source, volumeName: string): void;
}

export function textOf(source: Source, field: string): string {
  const value = source[field];
  return typeof value === 'string' ? value : '';
}

export function numberOf(source: Source, field: string): number {
  const value = source[field];
  return typeof value === 'number' ? value : 0;
}

export function listOf<T = unknown>(source: Source, field: string): readonly T[] {
  const value = source[field];
  return Array.isArray(value) ? (value as T[]) : [];
}

export function sourceOf(source: Source, field: string): Source | undefined {
  const value = source[field];
  return isPlainObject(value) ? value : undefined;
}

/** Each of these fields needs a non-empty text. */
export function needTexts(errors: Errors, at: string, source: Source, ...fields: readonly string[]): void {
  for (const field of fields) if (textOf(source, field) === '') errors.push(required(`${at}.${field}`));
}

/** The path must be relative and must not contain `..`. */
export function validateDescendingPath(errors: Errors, at: string, path: string): void {
  if (path.startsWith('/')) errors.push(invalid(at, path, 'must be a relative path'));
  validateNoBacksteps(errors, at, path);
}

export function validateNoBacksteps(errors: Errors, at: string, path: string): void {
  if (hasBackstep(path)) errors.push(invalid(at, path, "must not contain '..'"));
}

export function hasBackstep(path: string): boolean {
  return path.split('/').includes('..');
}

/** The first name must not start with two dots, because the kubelet uses such names itself. */
export function validateLocalPath(errors: Errors, at: string, path: string): void {
  validateDescendingPath(errors, at, path);
  if (path.startsWith('..') && !path.startsWith('../')) errors.push(invalid(at, path, "must not start with '..'"));
}
