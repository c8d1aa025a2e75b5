// CertificateSubjectRestriction: rejects requests for client certificates of the group `system:masters`, which may do
// everything.
// Models plugin/pkg/admission/certificates/subjectrestriction.
import { certificateSigningRequests } from '../../../api/certificates/certificate-signing-request/kind.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { parseRequest } from '../../../base/x509/certificate-request.ts';
import { MASTERS } from '../authz/authorize.ts';
import { type AdmissionPlugin, creates } from './plugin.ts';

const SIGNER = 'kubernetes.io/kube-apiserver-client';

export const certificateSubjectRestriction: AdmissionPlugin<CertificateSigningRequest> = {
  name: 'CertificateSubjectRestriction',
  plurals: ['certificatesigningrequests'],
  handles: (request) => creates(request, certificateSigningRequests),
  validate: ({ kind, name, object: { spec } }) => {
    if (spec.signerName !== SIGNER) return undefined;
    const parsed = parseRequest(latinOfBase64(spec.request));
    if (!parsed.ok) return forbiddenStatus(kind, name, `failed to parse CSR: ${parsed.why}`);
    if (!parsed.value.organizations.includes(MASTERS)) return undefined;
    return forbiddenStatus(kind, name, `use of ${SIGNER} signer with ${MASTERS} group is not allowed`);
  },
};
