// CertificateSigningRequest: asks for a certificate. An approver decides, and the signer then issues the certificate.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { humanDuration } from '../../shared/time/age.ts';
import type { CertificateSigningRequest, CertificateSigningRequestStatus } from './types.ts';
import {
  validateApprovalUpdate,
  validateCertificateRequest,
  validateCertificateRequestUpdate,
  validateCertificateStatusUpdate,
} from './validate.ts';

export const certificateSigningRequests: Kind<CertificateSigningRequest> = defineKind<CertificateSigningRequest>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'CertificateSigningRequest',
  plural: 'certificatesigningrequests',
  singular: 'certificatesigningrequest',
  shortNames: ['csr'],
  categories: [],
  namespaced: false,
  subresources: ['approval', 'status'],
  nameRule: 'path-segment',
  setDefaults: (request) => {
    request.spec ??= {};
    request.status ??= {};
  },
  prepareForCreate: (request, _, requester) => {
    const { username: _name, uid: _uid, groups: _groups, extra: _extra, ...asked } = request.spec;
    const { name, uid = '', groups = [], extra = {} } = requester ?? { name: '' };
    request.spec = {
      ...asked,
      username: name,
      ...(uid === '' ? {} : { uid }),
      ...(groups.length === 0 ? {} : { groups }),
      ...(Object.keys(extra).length === 0 ? {} : { extra }),
    };
    // A new request cannot already be approved.
    request.status = {};
  },
  prepareForUpdate: (next, previous) => {
    next.spec = previous.spec;
    next.status = previous.status;
  },
  prepareForStatusUpdate: (next, previous, now) => {
    next.spec = previous.spec;
    next.status = withConditions(next.status, withDecision(next, previous), previous, now);
  },
  subresourceRules: {
    approval: {
      prepare: (next, previous, now) => {
        next.spec = previous.spec;
        next.status = withConditions(previous.status, next.status.conditions, previous, now);
      },
      validate: validateApprovalUpdate,
    },
  },
  validate: validateCertificateRequest,
  validateUpdate: validateCertificateRequestUpdate,
  validateStatusUpdate: validateCertificateStatusUpdate,
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec.signerName ?? '' }),
  columns: [
    nameColumn,
    ageColumn,
    column('SignerName', 'The signer for the request.', ({ spec }) => spec.signerName || NONE),
    column('Requestor', 'The user who created the request.', ({ spec }) => spec.username ?? ''),
    column('RequestedDuration', 'The requested lifetime. The signer can shorten it.', ({ spec }) =>
      spec.expirationSeconds === undefined ? NONE : humanDuration(spec.expirationSeconds * 1_000_000),
    ),
    column('Condition', 'Pending, Approved or Denied, then Issued or Failed.', printedCondition),
  ],
});

export function hasCondition({ status }: CertificateSigningRequest, type: string): boolean {
  return (status.conditions ?? []).some((condition) => condition.type === type);
}

function printedCondition(request: CertificateSigningRequest): string {
  const decision = hasCondition(request, 'Denied')
    ? 'Denied'
    : hasCondition(request, 'Approved')
      ? 'Approved'
      : 'Pending';
  const failed = hasCondition(request, 'Failed') ? ',Failed' : '';
  return `${decision}${failed}${(request.status.certificate ?? '') === '' ? '' : ',Issued'}`;
}

type Conditions = CertificateSigningRequestStatus['conditions'];

/**
 * An update of the status must not change the decision, so stored Approved and Denied conditions are restored. If their
 * number changed, validation rejects the update.
 */
function withDecision(
  { status }: CertificateSigningRequest,
  { status: before }: CertificateSigningRequest,
): Conditions {
  let { conditions } = status;
  for (const type of ['Approved', 'Denied']) {
    const old = (before.conditions ?? []).filter((condition) => condition.type === type);
    if ((conditions ?? []).filter((condition) => condition.type === type).length !== old.length || old.length === 0)
      continue;
    let place = 0;
    conditions = conditions?.map((condition) => (condition.type === type ? (old[place++] ?? condition) : condition));
  }
  return conditions;
}

/** Models populateConditionTimestamps of pkg/registry/certificates/certificates/strategy.go. */
function withConditions(
  status: CertificateSigningRequestStatus,
  conditions: Conditions,
  { status: before }: CertificateSigningRequest,
  now: string,
): CertificateSigningRequestStatus {
  const { conditions: _, ...rest } = status;
  if (conditions === undefined || conditions.length === 0) return rest;
  const dated = conditions.map((condition) => {
    const same = before.conditions?.find(
      ({ type, status: held }) => type === condition.type && held === condition.status,
    );
    return {
      ...condition,
      lastUpdateTime: condition.lastUpdateTime ?? now,
      lastTransitionTime: condition.lastTransitionTime ?? same?.lastTransitionTime ?? now,
    };
  });
  return { ...rest, conditions: dated };
}
