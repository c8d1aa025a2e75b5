// The aggregation controller: writes the rules of all roles that match a ClusterRole's aggregation rule into that ClusterRole.
// Models pkg/controller/clusterroleaggregation.
import { type ClusterRole, clusterRoles } from '../../api/rbac/cluster-role/kind.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { PolicyRule } from '../../api/rbac/rules-and-subjects.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { done, retry } from '../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor } from './define-controller.ts';

export const clusterRoleAggregationController = defineController({
  name: 'clusterrole-aggregation-controller',
  role: {
    plain: 'It combines the rules of other roles in ClusterRoles such as admin, edit and view.',
    port: 'Copies the duties of several lists into one.',
    office: 'Writes one job description from several others.',
  },
  watches: [watchFor(clusterRoles, (_, tools: Tools) => aggregatedRoles(tools))],
  *reconcile(tools, ctx, name) {
    const role = tools.informer(clusterRoles).get(name);
    if (role?.aggregationRule === undefined) return done({ saw: `${name} has no aggregation rule`, decided: 'nothing to do' });
    const rules = combinedRules(tools, role);
    if (deepEqual(rules, role.rules ?? [])) return done({ saw: `${name} has the rules of all matching roles`, decided: 'nothing to do' });
    const body = { apiVersion: role.apiVersion, kind: role.kind, metadata: { name }, rules };
    const written = yield* tools.client.apply(ctx, clusterRoles, body, { fieldManager: 'clusterrole-aggregation-controller' });
    const report = {
      saw: `the roles for ${name} have ${rules.length} rules, it has ${(role.rules ?? []).length}`,
      decided: 'update its rules',
    };
    return written.ok ? done({ ...report, wrote: `clusterroles/${name}` }) : retry(written.status, report);
  },
});

/** Every change of a role can concern every aggregated role, because the role may match or have matched. There are few of them. */
function aggregatedRoles(tools: Tools): readonly string[] {
  const names: string[] = [];
  for (const { metadata, aggregationRule } of tools.informer(clusterRoles).list())
    if (aggregationRule !== undefined) names.push(metadata.name);
  return names;
}

/** The rules of all matching roles, by selector and then by name, without duplicates. */
function combinedRules(tools: Tools, { metadata, aggregationRule }: ClusterRole): readonly PolicyRule[] {
  const roles = [...tools.informer(clusterRoles).list()].sort((left, right) => (left.metadata.name < right.metadata.name ? -1 : 1));
  const rules: PolicyRule[] = [];
  for (const selector of aggregationRule?.clusterRoleSelectors ?? []) {
    for (const part of roles) {
      if (part.metadata.name === metadata.name || !matchesSelector(selector, part.metadata.labels)) continue;
      for (const rule of part.rules ?? []) if (!rules.some((known) => deepEqual(known, rule))) rules.push(rule);
    }
  }
  return rules;
}
