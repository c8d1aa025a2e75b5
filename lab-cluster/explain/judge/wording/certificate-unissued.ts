// The sentences and repairs for the causes that certificate-unissued.ts finds.
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCausesOf } from '../diagnosis.ts';
import { quoted } from '../words.ts';

export const certificateCauses = defineCausesOf('gets no certificate', {
  unapproved: ({ name }: { name: string }) => ({
    state: 'is pending',
    because: 'it has not been approved yet',
    next: inCluster('If you trust the request, approve it', `kubectl certificate approve ${name}`),
  }),
  denied: () => ({
    because: 'it was denied, and that is final',
    next: safe('If you need the certificate, create a new request'),
  }),
  failed: ({ message }: { message: string }) => ({
    because: `its signer reports ${quoted(message)}`,
    next: safe('Create a new request that meets the rules of this signer'),
  }),
  unsigned: ({ signer }: { signer: string | undefined }) => ({
    state: 'has no certificate',
    because: 'its signer has not issued one',
    steps:
      signer === undefined || signer.startsWith('kubernetes.io/')
        ? []
        : [`${signer} is not built into Kubernetes, so it needs a controller of its own`],
  }),
});
