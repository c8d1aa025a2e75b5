// Node labels that Kubernetes renamed. The server still accepts the old names and warns about them.
// Models pkg/api/node/util.go.
import { goQuote } from '../../shared/errors/field-errors.ts';
import type { LabelSelector, LabelSelectorRequirement } from '../../shared/selectors/label-selector.ts';
import type { NodeSelectorTerm } from '../pod/spec/affinity.ts';

export const RENAMED_NODE_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'kubernetes.io/arch',
  'beta.kubernetes.io/os': 'kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
};

/** These two were deprecated before the others. */
const RENAMED_FIRST: ReadonlySet<string> = new Set(['beta.kubernetes.io/arch', 'beta.kubernetes.io/os']);

/** The warning for a renamed label, with its new name. Undefined for other labels. */
export function renamedLabelWarning(key: string): string | undefined {
  const instead = Object.hasOwn(RENAMED_NODE_LABELS, key) ? RENAMED_NODE_LABELS[key] : undefined;
  if (instead === undefined) return undefined;
  return `deprecated since ${RENAMED_FIRST.has(key) ? 'v1.14' : 'v1.17'}; use ${goQuote(instead)} instead`;
}

export function warningsOfTerm(at: string, { matchExpressions }: NodeSelectorTerm): readonly string[] {
  return warningsOfRequirements(at, matchExpressions);
}

/** For node selectors that have the form of a pod selector. */
export function warningsOfNodeSelector(
  at: string,
  { matchExpressions, matchLabels = {} }: LabelSelector,
): readonly string[] {
  const warnings = [...warningsOfRequirements(at, matchExpressions)];
  for (const key of Object.keys(matchLabels)) {
    const message = renamedLabelWarning(key);
    if (message !== undefined) warnings.push(`${at}.matchLabels.${key}: ${message}`);
  }
  return warnings;
}

function warningsOfRequirements(
  at: string,
  requirements: readonly Pick<LabelSelectorRequirement, 'key'>[] = [],
): readonly string[] {
  return requirements.flatMap(({ key }, index) => {
    const message = renamedLabelWarning(key);
    return message === undefined ? [] : [`${at}.matchExpressions[${index}].key: ${key} is ${message}`];
  });
}
