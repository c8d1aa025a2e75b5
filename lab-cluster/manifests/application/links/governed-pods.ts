// Links budgets, network policies, quotas and limit ranges to the workloads that they govern.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { selectorText } from '../../../api/shared/selectors/selector.ts';
import { defineWording } from '../finding.ts';
import type { Finding, Link } from '../model-types.ts';
import { unknownLink, wholeLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { selectionOf } from '../selection.ts';
import { unmatchedLink } from './unmatched-selector.ts';

const causes = defineWording({
  protectsNoPod: () => ({ state: 'protects no pod' }),
  appliesToNoPod: () => ({ state: 'applies to no pod' }),
});

/** The other kinds govern their whole namespace. Simplified: also a quota with scopes does. */
const SELECTORS: Readonly<Record<string, { readonly field: string; readonly state: Finding['state'] }>> = {
  PodDisruptionBudget: { field: 'selector', ...causes.protectsNoPod() },
  NetworkPolicy: { field: 'podSelector', ...causes.appliesToNoPod() },
};

export const governedPods = defineRule<Link>({
  kinds: [...Object.keys(SELECTORS), 'ResourceQuota', 'LimitRange'],
  find(from, around) {
    const { namespace } = from.metadata;
    const { field, state } = SELECTORS[from.kind] ?? {};
    const path = field === undefined ? ['spec'] : ['spec', field];
    const written = field === undefined ? {} : (valueAt(from, path) as LabelSelector | undefined);
    const selector = written ?? {};
    const need = {
      from,
      path,
      role: 'governs',
      wants: { kind: 'Pod', namespace, name: selectorText(selector) },
    } as const;
    if (written === undefined && from.kind === 'PodDisruptionBudget') return [unknownLink(need, 'it has no selector')];
    const { owners } = selectionOf(namespace, selector, around);
    if (owners.length > 0) return [wholeLink(need, owners)];
    const { matchLabels = {}, matchExpressions = [] } = selector;
    if (state === undefined || Object.keys(matchLabels).length === 0 || matchExpressions.length > 0)
      return [unknownLink(need, 'it matches no workload yet')];
    return [
      unmatchedLink({ ...need, path: [...path, 'matchLabels'] }, matchLabels, { state, outcome: 'may-fail' }, around),
    ];
  },
});
