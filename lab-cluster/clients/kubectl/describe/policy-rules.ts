// Lists RBAC rules with one row for each resource, for `describe role` and `auth can-i --list`.
// Models kubectl/pkg/util/rbac.
import type { Fields } from './fields.ts';

interface Row {
  readonly group: string;
  readonly resource: string;
  readonly name: string;
  readonly url: string;
  readonly verbs: string[];
}

/** The cells are resource, URLs, names and verbs. */
export function ruleRows(rules: readonly Fields[]): readonly string[] {
  const byResource = new Map<string, Row>();
  const urls: Row[] = [];
  for (const rule of rules) {
    const names = rule.texts('resourceNames');
    for (const group of rule.texts('apiGroups'))
      for (const resource of rule.texts('resources'))
        for (const name of names.length === 0 ? [''] : names) {
          const key = JSON.stringify([group, resource, name]);
          const verbs = [...new Set([...(byResource.get(key)?.verbs ?? []), ...rule.texts('verbs')])];
          byResource.set(key, { group, resource, name, url: '', verbs });
        }
    for (const url of rule.texts('nonResourceURLs'))
      urls.push(...rule.texts('verbs').map((verb) => ({ group: '', resource: '', name: '', url, verbs: [verb] })));
  }
  return [...byResource.values(), ...urls]
    .sort((left, right) => Number(sortKey(left) > sortKey(right)) - Number(sortKey(left) < sortKey(right)))
    .map(
      ({ group, resource, name, url, verbs }) =>
        `${group === '' ? resource : resource.replace(/\/|$/, (slash) => `.${group}${slash}`)}\t[${url}]\t[${name}]\t[${verbs.join(' ')}]`,
    );
}

/** kubectl sorts by Go's text of a rule, which begins with the verbs. */
function sortKey({ group, resource, name, url, verbs }: Row): string {
  return `[${verbs.join(' ')}],[${group}],[${resource}],[${name}],[${url}]`;
}
