// Finds the FlowSchema of a request, which names its priority level. Models apiserver/pkg/util/flowcontrol/rule.go.
import type { FlowRule, FlowSchema, FlowSubject } from '../../api/flowcontrol/flow-schema/types.ts';
import type { UserInfo } from '../../api/shared/requests/request.ts';
import type { Access } from './authz/access.ts';

/** `schemas` are sorted by name, which decides between equal precedences. */
export function classify(schemas: readonly FlowSchema[], access: Access): FlowSchema | undefined {
  return schemas
    .toSorted((a, b) => (a.spec.matchingPrecedence ?? 0) - (b.spec.matchingPrecedence ?? 0))
    .find(({ spec }) => spec.rules?.some((rule) => matches(rule, access)));
}

function matches({ subjects, resourceRules, nonResourceRules }: FlowRule, access: Access): boolean {
  const { user, verb, group, resource, subresource, namespace } = access;
  if (subjects?.some((subject) => isUser(subject, user)) !== true) return false;
  const path = `/${access.path.replace(/^\//, '')}`;
  const covers = (url: string): boolean =>
    url === '*' || url === path || path.startsWith(`${url.replace(/\/?\*?$/, '')}/`);
  if (!access.isResource)
    return nonResourceRules?.some((rule) => has(rule.verbs, verb) && rule.nonResourceURLs?.some(covers)) === true;
  return (resourceRules ?? []).some(
    (rule) =>
      has(rule.verbs, verb) &&
      has(rule.apiGroups, group) &&
      has(rule.resources, subresource === '' ? resource : `${resource}/${subresource}`) &&
      (namespace === '' ? rule.clusterScope === true : has(rule.namespaces, namespace)),
  );
}

function isUser({ user, group, serviceAccount }: FlowSubject, { name, groups }: UserInfo): boolean {
  if (user !== undefined) return user.name === '*' || user.name === name;
  if (group !== undefined) return group.name === '*' || groups.includes(group.name ?? '');
  const prefix = `system:serviceaccount:${serviceAccount?.namespace}:`;
  return serviceAccount?.name === '*' ? name.startsWith(prefix) : name === `${prefix}${serviceAccount?.name}`;
}

function has(list: readonly string[] | null | undefined, value: string): boolean {
  return list?.some((each) => each === '*' || each === value) === true;
}
