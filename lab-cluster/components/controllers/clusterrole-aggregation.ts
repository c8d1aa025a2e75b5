// The aggregation controller: writes the rules of all roles that match a ClusterRole's aggregation rule into that
// ClusterRole.
// Models pkg/controller/clusterroleaggregation.
import { type ClusterRole, clusterRoles } from '../../api/rbac/cluster-role/kind.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { PolicyRule } from '../../api/rbac/rules-and-subjects.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { done } from '../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor } from './define-controller.ts';
import { afterWrite } from '../client/after-write.ts';
import { nothingToDo, upToDate } from '../client/routine-decisions.ts';
import { rulesAggregated } from './decisions.ts';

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
    if (role?.aggregationRule === undefined) return done(nothingToDo);
    const rules = combinedRules(tools, role);
    if (deepEqual(rules, role.rules ?? [])) return done(upToDate({ kind: 'ClusterRole', key: name }));
    const body = { apiVersion: role.apiVersion, kind: role.kind, metadata: { name }, rules };
    const written = yield* tools.client.apply(ctx, clusterRoles, body, {
      fieldManager: 'clusterrole-aggregation-controller',
    });
    const report = rulesAggregated({ name, had: role.rules?.length ?? 0, has: rules.length });
    return afterWrite(written, report);
  },
});

/**
 * Every change of a role can concern every aggregated role, because the role may match or have matched. There are few
 * of them.
 */
function aggregatedRoles(tools: Tools): readonly string[] {
  const names: string[] = [];
  for (const { metadata, aggregationRule } of tools.informer(clusterRoles).list())
    if (aggregationRule !== undefined) names.push(metadata.name);
  return names;
}

/** The rules of all matching roles, by selector and then by name, without duplicates. */
function combinedRules(tools: Tools, { metadata, aggregationRule }: ClusterRole): readonly PolicyRule[] {
  const others = [...tools.informer(clusterRoles).list()].filter((role) => role.metadata.name !== metadata.name);
  const rules = (aggregationRule?.clusterRoleSelectors ?? []).flatMap((selector) =>
    others
      .filter((role) => matchesSelector(selector, role.metadata.labels))
      .sort((left, right) => (left.metadata.name < right.metadata.name ? -1 : 1))
      .flatMap((role) => role.rules ?? []),
  );
  const byText = new Map<string, PolicyRule>();
  for (const rule of rules) {
    const text = textOf(rule);
    if (!byText.has(text)) byText.set(text, rule);
  }
  return [...byText.values()];
}

/** Most rules stay the same objects while other roles change. */
const texts = new WeakMap<PolicyRule, string>();

function textOf(rule: PolicyRule): string {
  let text = texts.get(rule);
  if (text === undefined) {
    text = JSON.stringify([rule.verbs, rule.apiGroups, rule.resources, rule.resourceNames, rule.nonResourceURLs]);
    texts.set(rule, text);
  }
  return text;
}
