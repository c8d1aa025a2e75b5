// Decides which names of a CustomResourceDefinition are accepted, and the conditions that follow from them. Pure.
// Models apiextensions-apiserver/pkg/controller: status/naming_controller.go, establish and apiapproval.
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
} from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { bundleProblem } from '../../../api/apiextensions/custom-resource-definition/validate-conversion.ts';
import { type Finding, hasCondition, conditionOf, isReported } from '../../../api/custom/conditions.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';

/** One write of the status. */
export interface StatusChange {
  readonly findings: readonly Finding[];
  readonly acceptedNames?: CustomResourceDefinitionNames;
}

const ACCEPTED = 'the initial names have been accepted';
const APPROVAL = 'api-approved.kubernetes.io';

export function waitsForNames({ spec, status }: CustomResourceDefinition): boolean {
  return !deepEqual(spec.names, status.acceptedNames);
}

/** The next write that the definition needs. `group` returns all definitions of its group. */
export function nextChange(
  definition: CustomResourceDefinition,
  group: () => readonly CustomResourceDefinition[],
): StatusChange | undefined {
  const approval = approvalOf(definition);
  if (approval !== undefined && !isReported(definition, approval)) return { findings: [approval] };
  const named = waitsForNames(definition) ? namesChange(definition, group()) : undefined;
  if (named !== undefined) return named;
  if (!hasCondition(definition, 'NamesAccepted') || hasCondition(definition, 'Established')) return undefined;
  const established: Finding =
    bundleProblem(definition.spec.conversion?.webhook?.clientConfig?.caBundle) === undefined
      ? { type: 'Established', status: 'True', reason: 'InitialNamesAccepted', message: ACCEPTED }
      : {
          type: 'Established',
          status: 'False',
          reason: 'InvalidCABundle',
          message: 'The conversion webhook CABundle is invalid',
        };
  return isReported(definition, established) ? undefined : { findings: [established] };
}

function namesChange(
  definition: CustomResourceDefinition,
  group: readonly CustomResourceDefinition[],
): StatusChange | undefined {
  const taken = group.map(({ status }) => status.acceptedNames);
  const resources = new Set(
    taken.flatMap(({ plural, singular, shortNames = [] }) => [plural, singular, ...shortNames]),
  );
  const kinds = new Set(taken.flatMap(({ kind, listKind }) => [kind, listKind]));
  const wanted = definition.spec.names;
  const held = definition.status.acceptedNames;
  const names: Record<string, unknown> = { ...held, categories: wanted.categories };
  let verdict: Finding = {
    type: 'NamesAccepted',
    status: 'True',
    reason: 'NoConflicts',
    message: 'no conflicts found',
  };
  // The condition names only the last conflict.
  for (const [field, reason, used] of [
    ['plural', 'PluralConflict', resources],
    ['singular', 'SingularConflict', resources],
    ['shortNames', 'ShortNamesConflict', resources],
    ['kind', 'KindConflict', kinds],
    ['listKind', 'ListKindConflict', kinds],
  ] as const) {
    const own = [held[field] ?? []].flat();
    const conflicts = [...new Set([wanted[field] ?? []].flat())].filter(
      (name) => used.has(name) && !own.includes(name),
    );
    const text = conflicts.map((name) => `${goQuote(name)} is already in use`).join(', ');
    if (conflicts.length === 0) names[field] = wanted[field];
    else
      verdict = {
        type: 'NamesAccepted',
        status: 'False',
        reason,
        message: conflicts.length === 1 ? text : `[${text}]`,
      };
  }
  if (deepEqual(names, held) && isReported(definition, verdict)) return undefined;
  return {
    findings: [verdict, ...notYetEstablished(definition, verdict)],
    acceptedNames: names as unknown as CustomResourceDefinitionNames,
  };
}

/** A definition stays established, even if later names conflict. */
function notYetEstablished(definition: CustomResourceDefinition, names: Finding): readonly Finding[] {
  const known = conditionOf(definition, 'Established');
  if (known?.status === 'True') return [];
  if (names.status === 'True')
    return [{ type: 'Established', status: 'False', reason: 'Installing', message: ACCEPTED }];
  return known === undefined
    ? [{ type: 'Established', status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' }]
    : [];
}

/**
 * Groups of the Kubernetes project need an annotation. Validation has made sure that it is a URL or begins with
 * "unapproved".
 */
function approvalOf({ spec, metadata }: CustomResourceDefinition): Finding | undefined {
  const annotation = metadata.annotations?.[APPROVAL];
  if (annotation === undefined || !/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group)) return undefined;
  const type = 'KubernetesAPIApprovalPolicyConformant';
  return annotation.startsWith('unapproved')
    ? { type, status: 'False', reason: 'UnapprovedAnnotation', message: `not approved: ${goQuote(annotation)}` }
    : { type, status: 'True', reason: 'ApprovedAnnotation', message: `approved in ${annotation}` };
}
