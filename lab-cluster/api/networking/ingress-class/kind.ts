// IngressClass: names the controller that serves the Ingresses of this class.
// Models pkg/apis/networking/validation/validation.go.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { type FieldError, forbidden, notSupported, required, tooLong } from '../../shared/errors/field-errors.ts';
import { dns1123Label } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, follow, immutable, validateDomainPath } from '../../shared/validation/common-rules.ts';
import { validateReference } from '../validate-object-reference.ts';

export interface IngressClassParameters {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
  readonly scope?: 'Cluster' | 'Namespace';
  readonly namespace?: string;
}

export interface IngressClass extends KubeObject {
  readonly apiVersion: 'networking.k8s.io/v1';
  readonly kind: 'IngressClass';
  readonly spec: { readonly controller: string; readonly parameters?: IngressClassParameters };
}

export const ingressClasses: Kind<IngressClass> = defineKind<IngressClass>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'IngressClass',
  plural: 'ingressclasses',
  singular: 'ingressclass',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  setDefaults: (ingressClass) => {
    const { parameters } = writable((ingressClass.spec ??= { controller: '' }));
    if (parameters !== undefined) parameters.scope ??= 'Cluster';
  },
  prepareForCreate: beginGeneration,
  prepareForUpdate: (next, previous) => countGeneration(next, previous, !deepEqual(next.spec, previous.spec)),
  validate: validateIngressClass,
  validateUpdate: validateIngressClassUpdate,
  columns: [
    { ...nameColumn, cell: (one: IngressClass, _dateUs, release) => printedName(one, release) },
    column('Controller', 'The controller that serves Ingresses of this class.', ({ spec }) => spec.controller),
    column('Parameters', 'An object with more settings.', ({ spec: { parameters } }) =>
      parameters === undefined
        ? NONE
        : `${parameters.kind}${parameters.apiGroup === undefined ? '' : `.${parameters.apiGroup}`}/${parameters.name}`,
    ),
    ageColumn,
  ],
});

function printedName({ metadata }: IngressClass, release: Release): string {
  const isDefault = metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true';
  return isDefault && release.has('DefaultIngressClassInTable') ? `${metadata.name} (default)` : metadata.name;
}

const SCOPES = ['Cluster', 'Namespace'];
const MAX_CONTROLLER = 250;

function validateIngressClass({ spec }: IngressClass): readonly FieldError[] {
  const errors: Errors = [];
  const { controller = '', parameters } = spec;
  if (controller.length > MAX_CONTROLLER) errors.push(tooLong('spec.controller', MAX_CONTROLLER));
  validateDomainPath(errors, 'spec.controller', controller);
  if (parameters !== undefined) validateParameters(errors, 'spec.parameters', parameters);
  return errors;
}

function validateParameters(errors: Errors, at: string, parameters: IngressClassParameters): void {
  validateReference(errors, at, parameters);
  const { scope, namespace } = parameters;
  if (scope === undefined) errors.push(required(`${at}.scope`));
  else if (!SCOPES.includes(scope)) errors.push(notSupported(`${at}.scope`, scope, SCOPES));
  else if (scope === 'Cluster') {
    if (namespace !== undefined) errors.push(forbidden(`${at}.namespace`, "`parameters.scope` is set to 'Cluster'"));
  } else if (namespace === undefined)
    errors.push(required(`${at}.namespace`, "`parameters.scope` is set to 'Namespace'"));
  else follow(errors, `${at}.namespace`, namespace, dns1123Label);
}

function validateIngressClassUpdate(next: IngressClass, previous: IngressClass): readonly FieldError[] {
  const errors: Errors = [];
  immutable(errors, 'spec.controller', next.spec.controller ?? '', previous.spec.controller ?? '');
  return [...errors, ...validateIngressClass(next)];
}
