// Validates references from Ingresses and IngressClasses to other objects. Models
// pkg/apis/networking/validation/validation.go.
import { required } from '../shared/errors/field-errors.ts';
import { dns1123Subdomain, pathSegment } from '../shared/names/names.ts';
import type { TypedObjectReference } from '../shared/object/object-reference.ts';
import { type Errors, follow } from '../shared/validation/common-rules.ts';

export function validateReference(
  errors: Errors,
  at: string,
  { apiGroup, kind = '', name = '' }: Pick<TypedObjectReference, 'apiGroup' | 'kind' | 'name'>,
): void {
  if (apiGroup !== undefined) follow(errors, `${at}.apiGroup`, apiGroup, dns1123Subdomain);
  if (kind === '') errors.push(required(`${at}.kind`));
  else follow(errors, `${at}.kind`, kind, pathSegment);
  if (name === '') errors.push(required(`${at}.name`));
  else follow(errors, `${at}.name`, name, pathSegment);
}
