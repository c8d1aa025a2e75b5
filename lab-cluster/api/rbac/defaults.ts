// Default values for roles and bindings. Users, groups and roles belong to the RBAC group by default. Models
// pkg/apis/rbac/v1/defaults.go.
import { writable } from '../shared/object/writable.ts';
import { type BindingParts, type PolicyRule, RBAC_GROUP, type Subject } from './rules-and-subjects.ts';

/** Upstream prints an absent list as null if its field is not marked omitempty. */
export function setRoleDefaults(role: { readonly rules?: readonly PolicyRule[] | null }): void {
  if (role.rules === undefined) writable(role).rules = null;
}

export function setBindingDefaults(binding: Partial<BindingParts>): void {
  const draft = writable(binding);
  for (const subject of draft.subjects ?? []) {
    if (!subject.apiGroup && isNamed(subject)) subject.apiGroup = RBAC_GROUP;
  }
  // If roleRef is absent, validation reports it.
  draft.roleRef ??= { apiGroup: '', kind: '', name: '' };
  if (!draft.roleRef.apiGroup) draft.roleRef.apiGroup = RBAC_GROUP;
}

function isNamed({ kind }: Subject): boolean {
  return kind === 'User' || kind === 'Group';
}
