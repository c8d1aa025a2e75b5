// APIService: one version of an API group, and the server that serves it.
// Models kube-aggregator/pkg/apis/apiregistration/validation.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { dns1035Label, dns1123Subdomain, pathSegment } from '../../shared/names/names.ts';
import { keepMetadata, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import { decodedLength } from '../../../base/text/base64.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';

export interface APIServiceSpec {
  /** Absent if this server serves the group itself. */
  readonly service?: { readonly namespace?: string; readonly name?: string; readonly port?: number };
  readonly group?: string;
  readonly version?: string;
  readonly insecureSkipTLSVerify?: boolean;
  readonly caBundle?: string;
  readonly groupPriorityMinimum: number;
  readonly versionPriority: number;
}

export interface APIService extends KubeObject {
  readonly apiVersion: 'apiregistration.k8s.io/v1';
  readonly kind: 'APIService';
  readonly spec: APIServiceSpec;
  readonly status: { readonly conditions?: readonly Condition[] };
}

const HTTPS_PORT = 443;
const STATUSES: readonly string[] = ['True', 'False', 'Unknown'];

/** The label of the APIServices that the API server registers itself. */
export const AUTOMANAGED = 'kube-aggregator.kubernetes.io/automanaged';

/** The condition Available of an APIService without a Service. */
export const LOCALLY_AVAILABLE = {
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
} as const;

export const apiServices: Kind<APIService> = defineKind<APIService>({
  group: 'apiregistration.k8s.io',
  version: 'v1',
  kind: 'APIService',
  plural: 'apiservices',
  singular: 'apiservice',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  simplified:
    'The API server shows its client certificate only to servers on your computer, and passes on no upgrades of the protocol.',
  unconditionalUpdate: false,
  nameRule: 'path-segment',
  subresources: ['status'],
  setDefaults: (service) => {
    const spec = writable((service.spec ??= { groupPriorityMinimum: 0, versionPriority: 0 }));
    service.status ??= {};
    if (spec.service !== undefined) spec.service.port ??= HTTPS_PORT;
  },
  prepareForCreate: (service) => {
    // A group that this server serves itself is available at once.
    const available = {
      type: 'Available',
      lastTransitionTime: service.metadata.creationTimestamp,
      ...LOCALLY_AVAILABLE,
    };
    service.status = service.spec.service === undefined ? { conditions: [available] } : {};
  },
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: (next, previous) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
  },
  validate: validateApiService,
  validateUpdate: validateApiService,
  validateStatusUpdate: ({ status }) =>
    (status.conditions ?? []).flatMap((condition, index) =>
      STATUSES.includes(condition.status)
        ? []
        : notSupported(`status.conditions[${index}].status`, condition.status ?? '', STATUSES),
    ),
  columns: [
    nameColumn,
    column('Service', 'The reference to the service that hosts this API endpoint.', ({ spec: { service } }) =>
      service === undefined ? 'Local' : `${service.namespace ?? ''}/${service.name ?? ''}`,
    ),
    column('Available', 'Whether this service is available.', printedAvailability),
    ageColumn,
  ],
});

function printedAvailability({ status }: APIService): string {
  const condition = status.conditions?.find(({ type }) => type === 'Available');
  if (condition === undefined) return 'Unknown';
  return condition.status === 'True' || !condition.reason
    ? condition.status
    : `${condition.status} (${condition.reason})`;
}

const MAX_GROUP_PRIORITY = 20_000;
const MAX_VERSION_PRIORITY = 1000;

function validateApiService({ metadata, spec }: APIService): readonly FieldError[] {
  const errors: Errors = [];
  const {
    group = '',
    version = '',
    groupPriorityMinimum: ofGroup = 0,
    versionPriority: ofVersion = 0,
    service,
    caBundle,
    insecureSkipTLSVerify,
  } = spec;
  const name = `${version}.${group}`;
  // The core group has an empty name, so the expected object name ends with a dot.
  // If the server generates the name, both `generateName` and `name` are set, and both are checked.
  for (const field of ['generateName', 'name'] as const) {
    const given = metadata[field] ?? '';
    if (given !== '' && given !== name && pathSegment(given).length === 0)
      errors.push(
        invalid(`metadata.${field}`, given, `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(name)}`),
      );
  }
  // The core group is the only one with an empty name.
  if (group === '' && version !== 'v1')
    errors.push(required('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
  if (group !== '') follow(errors, 'spec.group', group, dns1123Subdomain);
  follow(errors, 'spec.version', version, dns1035Label);
  if (ofGroup <= 0 || ofGroup > MAX_GROUP_PRIORITY)
    errors.push(invalid('spec.groupPriorityMinimum', ofGroup, `must be positive and less than ${MAX_GROUP_PRIORITY}`));
  if (ofVersion <= 0 || ofVersion > MAX_VERSION_PRIORITY)
    errors.push(invalid('spec.versionPriority', ofVersion, `must be positive and less than ${MAX_VERSION_PRIORITY}`));
  if (service === undefined) {
    if (caBundle)
      errors.push(
        invalid('spec.caBundle', `${decodedLength(caBundle) ?? 0} bytes`, 'local APIServices may not have a caBundle'),
      );
    if (insecureSkipTLSVerify === true)
      errors.push(invalid('spec.insecureSkipTLSVerify', true, 'local APIServices may not have insecureSkipTLSVerify'));
    return errors;
  }
  if (!service.namespace) errors.push(required('spec.service.namespace'));
  if (!service.name) errors.push(required('spec.service.name'));
  const { port = 0 } = service;
  if (port < 1 || port > 65_535)
    errors.push(invalid('spec.service.port', port, 'port is not valid: must be between 1 and 65535, inclusive'));
  if (insecureSkipTLSVerify === true && caBundle)
    errors.push(invalid('spec.insecureSkipTLSVerify', true, 'may not be true if caBundle is present'));
  return errors;
}
