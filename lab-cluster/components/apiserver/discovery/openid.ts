// The OpenID documents about the issuer of service account tokens: its metadata and its public keys. Models
// pkg/serviceaccount/openidmetadata.go.
import { TOKEN_ALGORITHM } from '../../../api/core/service-account/token.ts';

interface OpenIdDocument {
  readonly contentType: string;
  readonly body: object;
}

/** The issuer of tokens. Its keys are created when they are first read. */
export interface Issuer {
  readonly issuer: string;
  readonly keySet: object;
}

/** Undefined if there is no document at this path. */
export function openIdDocument(path: string, issuer: Issuer): OpenIdDocument | undefined {
  if (path === 'openid/v1/jwks') return { contentType: 'application/jwk-set+json', body: issuer.keySet };
  if (path !== '.well-known/openid-configuration') return undefined;
  const body = {
    issuer: issuer.issuer,
    // Pods must reach this address. Simplified: by default upstream names the server's own IP address.
    jwks_uri: 'https://kubernetes.default.svc.cluster.local/openid/v1/jwks',
    response_types_supported: ['id_token'],
    subject_types_supported: ['public'],
    id_token_signing_alg_values_supported: [TOKEN_ALGORITHM],
  };
  return { contentType: 'application/json', body };
}
