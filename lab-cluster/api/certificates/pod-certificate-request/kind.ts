// PodCertificateRequest: a kubelet asks a signer for a certificate that a pod mounts.
import { defineKind, type Kind } from '../../kind.ts';
import { column, joinLabels, nameColumn, wideColumn } from '../../shared/columns.ts';
import type { FieldError } from '../../shared/errors/field-errors.ts';
import { keepMetadata, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import { immutable } from '../../shared/validation/common-rules.ts';
import type { PodCertificateRequest } from './types.ts';
import { DAY_SECONDS, validateAnswer, validateRequest } from './validate.ts';

export const podCertificateRequests: Kind<PodCertificateRequest> = defineKind<PodCertificateRequest>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'PodCertificateRequest',
  plural: 'podcertificaterequests',
  singular: 'podcertificaterequest',
  shortNames: [],
  categories: [],
  namespaced: true,
  needs: 'PodCertificateRequest',
  simplified: 'Validated and stored; no signer runs here, so it stays Pending until your own signer answers.',
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: (request) => {
    request.spec = { maxExpirationSeconds: DAY_SECONDS, ...request.spec };
    request.status ??= {};
  },
  prepareForCreate: (request) => {
    request.status = {};
  },
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: (next, previous) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
  },
  validate: validateRequest,
  validateUpdate: (next, previous) => {
    const errors: FieldError[] = [];
    immutable(errors, 'spec', next.spec, previous.spec);
    return errors;
  },
  validateStatusUpdate: validateAnswer,
  selectableFields: ({ spec }) => ({
    'spec.signerName': spec.signerName ?? '',
    'spec.podName': spec.podName ?? '',
    'spec.nodeName': spec.nodeName ?? '',
  }),
  columns: [
    nameColumn,
    column('PodName', 'The pod that gets the certificate.', ({ spec }) => spec.podName ?? ''),
    column('ServiceAccountName', 'The service account of the pod.', ({ spec }) => spec.serviceAccountName ?? ''),
    column('NodeName', 'The node of the pod.', ({ spec }) => spec.nodeName ?? ''),
    column('SignerName', 'The signer for the request.', ({ spec }) => spec.signerName ?? ''),
    column('State', 'Pending, Issued, Denied or Failed.', ({ status }) => status.conditions?.[0]?.type ?? 'Pending'),
    wideColumn('UnverifiedUserAnnotations', 'What the pod passes to the signer.', ({ spec }) =>
      joinLabels(spec.unverifiedUserAnnotations),
    ),
  ],
});
