// The fields of a PodCertificateRequest.
import type { Condition, KubeObject } from '../../shared/object/object.ts';

export interface PodCertificateRequest extends KubeObject {
  readonly spec: {
    readonly signerName?: string;
    readonly podName?: string;
    readonly podUID?: string;
    readonly serviceAccountName?: string;
    readonly serviceAccountUID?: string;
    readonly nodeName?: string;
    readonly nodeUID?: string;
    readonly maxExpirationSeconds?: number;
    /** DER in base64. Only its public key counts. */
    readonly stubPKCS10Request?: string;
    readonly unverifiedUserAnnotations?: Readonly<Record<string, string>>;
  };
  readonly status: {
    readonly conditions?: readonly Condition[];
    readonly certificateChain?: string;
    readonly notBefore?: string;
    readonly beginRefreshAt?: string;
    readonly notAfter?: string;
  };
}
