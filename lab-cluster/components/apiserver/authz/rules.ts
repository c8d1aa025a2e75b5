// Whether one RBAC rule applies to a request. Models pkg/apis/rbac/v1/evaluation_helpers.go. Pure.
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { Access } from './access.ts';

/** Whether verb, group and resource match. The caller still has to check the object's name. */
export function matchesExceptName(rule: PolicyRule, access: Access): boolean {
  if (!includesOrAll(rule.verbs, access.verb)) return false;
  if (!access.isResource) return matchesPath(rule.nonResourceURLs, access.path);
  return (
    includesOrAll(rule.apiGroups, access.group) && matchesResource(rule.resources, access.resource, access.subresource)
  );
}

/** A rule without names applies to every object. A rule with names does not apply to collections. */
export function matchesName(rule: PolicyRule, name: string): boolean {
  const { resourceNames } = rule;
  return resourceNames === undefined || resourceNames.length === 0 || resourceNames.includes(name);
}

export function allows(rule: PolicyRule, access: Access): boolean {
  return matchesExceptName(rule, access) && (!access.isResource || matchesName(rule, access.name));
}

function includesOrAll(list: readonly string[] | undefined, wanted: string): boolean {
  return list !== undefined && (list.includes('*') || list.includes(wanted));
}

function matchesResource(list: readonly string[] | undefined, resource: string, subresource: string): boolean {
  if (list === undefined) return false;
  if (list.includes('*')) return true;
  if (subresource === '') return list.includes(resource);
  return list.includes(`${resource}/${subresource}`) || list.includes(`*/${subresource}`);
}

function matchesPath(list: readonly string[] | undefined, path: string): boolean {
  if (list === undefined) return false;
  return list.some(
    (known) => known === '*' || known === path || (known.endsWith('*') && path.startsWith(known.replace(/\*+$/, ''))),
  );
}
