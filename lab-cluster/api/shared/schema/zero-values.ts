// Replaces absent values in error messages. They are `null` here, but Go prints the zero value of their type.
import type { Kind } from '../../kind.ts';
import type { FieldError } from '../errors/field-errors.ts';
import { parsePath } from './field-path.ts';
import { fieldSchemaAt } from './schema-lookup.ts';
import { emptyOf } from './schema-types.ts';

export function withZeroValues(
  kind: Pick<Kind, 'apiVersion' | 'kind'>,
  errors: readonly FieldError[],
): readonly FieldError[] {
  const isMissing = (error: FieldError): boolean => Object.hasOwn(error, 'value') && error.value === undefined;
  if (!errors.some(isMissing)) return errors;
  return errors.map((error) => (isMissing(error) ? { ...error, value: zeroValueAt(kind, error.field) } : error));
}

function zeroValueAt(kind: Pick<Kind, 'apiVersion' | 'kind'>, path: string): unknown {
  const field = fieldSchemaAt(kind, parsePath(path));
  if (field?.value.form !== 'scalar' || field.go.isPointer) return null;
  return emptyOf(field.value.scalar) ?? (field.value.scalar === 'double' ? 0 : null);
}
