// CertificateSigning: users may write a certificate or a condition into a request's status only if they may sign for
// its signer.
// Models plugin/pkg/admission/certificates/signing.
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { mayDoForSigner } from './signer-access.ts';

export const certificateSigning: AdmissionPlugin<CertificateSigningRequest> = {
  name: 'CertificateSigning',
  plurals: ['certificatesigningrequests'],
  handles: ({ operation, subresource }) => operation === 'UPDATE' && subresource === 'status',
  validate: ({ kind, name, user, object, oldObject }, { authorizers }) => {
    const { status } = object;
    const { status: before, spec: { signerName } = { signerName: '' } } = oldObject ?? {};
    if (status.certificate === before?.certificate && deepEqual(status.conditions ?? [], before?.conditions ?? []))
      return undefined;
    if (mayDoForSigner(authorizers, user, 'sign', signerName)) return undefined;
    return forbiddenStatus(kind, name, `user not permitted to sign requests with signerName ${goQuote(signerName)}`);
  },
};
