// The rules that select the requests for a webhook or policy. Their kinds share these fields. Models
// admissionregistration/v1.
import type { Editable } from '../shared/object/writable.ts';
import type { LabelSelector } from '../shared/selectors/label-selector.ts';

export interface Rule {
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly operations?: readonly string[];
  readonly resources?: readonly string[];
  readonly scope?: string;
  readonly resourceNames?: readonly string[];
}

export interface MatchResources {
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly resourceRules?: readonly Rule[];
  readonly excludeResourceRules?: readonly Rule[];
  readonly matchPolicy?: string;
}

export interface MatchCondition {
  readonly name: string;
  readonly expression: string;
}

export function completeRules(rules: readonly Editable<Rule>[] | undefined): void {
  for (const rule of rules ?? []) rule.scope ??= '*';
}

/** Sets defaults that match every request the author did not exclude. Models SetDefaults_MatchResources. */
export function completeMatch(match: Editable<MatchResources>): void {
  match.matchPolicy ??= 'Equivalent';
  match.namespaceSelector ??= {};
  match.objectSelector ??= {};
  completeRules(match.resourceRules);
  completeRules(match.excludeResourceRules);
}
