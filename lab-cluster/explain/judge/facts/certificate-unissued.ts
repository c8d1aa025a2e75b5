// Why has a CertificateSigningRequest no certificate? It waits for an approval or for its signer, or it was denied.
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { defineQuestion } from '../question.ts';
import { certificateCauses } from '../wording/certificate-unissued.ts';

export const certificateUnissued = defineQuestion<CertificateSigningRequest>({
  kinds: ['CertificateSigningRequest'],
  cause: 'certificate-pending',
  answer({ metadata: { name }, spec, status }) {
    if (status?.certificate) return undefined;
    const types = status?.conditions?.map(({ type }) => type) ?? [];
    if (types.includes('Denied')) return { ...certificateCauses.denied(), cause: 'certificate-denied' };
    const failure = status?.conditions?.find(({ type }) => type === 'Failed');
    if (failure !== undefined)
      return {
        ...certificateCauses.failed({ message: failure.message ?? failure.reason ?? '' }),
        cause: 'condition-unmet',
      };
    return types.includes('Approved')
      ? certificateCauses.unsigned({ signer: spec.signerName })
      : certificateCauses.unapproved({ name });
  },
});
