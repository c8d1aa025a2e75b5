// RuntimeClass: the container runtime for a pod, its overhead, and the nodes that have it.
// Models pkg/apis/node/validation.
import { renamedLabelWarning } from '../../core/node/renamed-labels.ts';
import type { Toleration } from '../../core/pod/spec/pod-spec.ts';
import { validateResourceList } from '../../core/pod/validate/container-resources.ts';
import { validateTolerations } from '../../core/pod/validate/scheduling.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { duplicate, type FieldError, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { dns1123Label } from '../../shared/names/names.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import type { Release } from '../../shared/releases/release.ts';
import { follow, immutable, validateLabels } from '../../shared/validation/common-rules.ts';

export interface RuntimeClass extends KubeObject {
  readonly apiVersion: 'node.k8s.io/v1';
  readonly kind: 'RuntimeClass';
  readonly handler?: string;
  readonly overhead?: { readonly podFixed?: ResourceList };
  readonly scheduling?: {
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly tolerations?: readonly Toleration[];
  };
}

export const runtimeClasses: Kind<RuntimeClass> = defineKind<RuntimeClass>({
  group: 'node.k8s.io',
  version: 'v1',
  kind: 'RuntimeClass',
  plural: 'runtimeclasses',
  singular: 'runtimeclass',
  shortNames: [],
  categories: [],
  namespaced: false,
  createOnUpdate: true,
  unconditionalUpdate: false,
  simplified:
    'Overhead and scheduling are merged into pods; handlers such as runsc change only the kernel that containers see.',
  subresources: [],
  validate: validateRuntimeClass,
  warnings: warningsOfRuntimeClass,
  validateUpdate: (next, previous, release) => {
    const errors: FieldError[] = [...validateRuntimeClass(next, release)];
    immutable(errors, 'handler', next.handler ?? '', previous.handler ?? '');
    return errors;
  },
  columns: [
    nameColumn,
    column('Handler', 'The name in the configuration of the node’s container runtime.', ({ handler }) => handler ?? ''),
    ageColumn,
  ],
});

function validateRuntimeClass(
  { handler = '', overhead, scheduling }: RuntimeClass,
  release: Release,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (handler === '' && release.has('DeclarativeWording')) errors.push(required('handler'));
  else follow(errors, 'handler', handler, dns1123Label);
  if (overhead !== undefined) validateResourceList(errors, 'overhead', overhead.podFixed ?? {});
  if (scheduling === undefined) return errors;
  validateLabels(errors, 'scheduling.nodeSelector', scheduling.nodeSelector);
  const { tolerations = [] } = scheduling;
  const at = release.has('RuntimeClassTolerationPath')
    ? 'scheduling.tolerations'
    : 'scheduling.tolerations.tolerations';
  validateTolerations(errors, at, tolerations, release);
  const seen = new Set<string>();
  for (const [index, { key = '', operator = '', value = '', effect = '', ...more }] of tolerations.entries()) {
    const listKey = JSON.stringify([key, operator, value, effect]);
    const whole = { key, operator, value, effect, ...more };
    if (seen.has(listKey))
      errors.push(duplicate(`scheduling.tolerations[${index}]`, internalForm('Toleration', whole)));
    seen.add(listKey);
  }
  return errors;
}

function warningsOfRuntimeClass({ scheduling }: RuntimeClass): readonly string[] {
  // Upstream's path contains the map but not the key.
  return Object.keys(scheduling?.nodeSelector ?? {}).flatMap((key) => {
    const message = renamedLabelWarning(key);
    return message === undefined ? [] : [`scheduling.nodeSelector: ${message}`];
  });
}
