// CertificateApproval: users may approve or deny a certificate request only if they may approve for its signer.
// Models plugin/pkg/admission/certificates/approval.
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { mayDoForSigner } from './signer-access.ts';

export const certificateApproval: AdmissionPlugin<CertificateSigningRequest> = {
  name: 'CertificateApproval',
  plurals: ['certificatesigningrequests'],
  handles: ({ operation, subresource }) => operation === 'UPDATE' && subresource === 'approval',
  validate: ({ kind, name, user, oldObject }, { authorizers }) => {
    const signerName = oldObject?.spec.signerName ?? '';
    if (mayDoForSigner(authorizers, user, 'approve', signerName)) return undefined;
    return forbiddenStatus(kind, name, `user not permitted to approve requests with signerName ${goQuote(signerName)}`);
  },
};
