// Validation that StorageClasses and VolumeAttributesClasses share. Models pkg/apis/storage/validation/validation.go.
import { invalid, required, tooLong } from '../shared/errors/field-errors.ts';
import { qualifiedName } from '../shared/names/names.ts';
import { utf8Length } from '../../base/text/utf8.ts';
import { type Errors, follow } from '../shared/validation/common-rules.ts';

type Parameters = Readonly<Record<string, string>>;

const MAX_PARAMETERS_BYTES = 256 * 1024;
const MAX_PARAMETERS = 512;

export function validateProvisioner(errors: Errors, at: string, provisioner = ''): void {
  if (provisioner === '') errors.push(required(at));
  else follow(errors, at, provisioner.toLowerCase(), qualifiedName);
}

export function validateParameters(errors: Errors, parameters: Parameters | undefined, mayBeEmpty: boolean): void {
  const entries = Object.entries(parameters ?? {});
  if (entries.length > MAX_PARAMETERS) {
    errors.push(tooLong('parameters', MAX_PARAMETERS));
    return;
  }
  let size = 0;
  for (const [key, value] of entries) {
    if (key === '') errors.push(invalid('parameters', key, 'field can not be empty.'));
    size += utf8Length(key) + utf8Length(value);
  }
  if (size > MAX_PARAMETERS_BYTES) errors.push(tooLong('parameters', MAX_PARAMETERS_BYTES));
  if (entries.length === 0 && !mayBeEmpty)
    errors.push(required('parameters', 'must contain at least one key/value pair'));
}
