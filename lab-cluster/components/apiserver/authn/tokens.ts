// Issues and reads service account tokens. authenticate.ts checks whether the objects that they are bound to still
// exist.
import type { Now, Rng } from '../../../base/sim/sim.ts';
import {
  accountUserName,
  type LegacyClaims,
  publicKeySet,
  readToken,
  secondsSinceEpoch,
  signToken,
  type TokenClaims,
  type TokenSubject,
} from '../../../api/core/service-account/token.ts';

export interface TokenSpec {
  readonly audiences: readonly string[];
  readonly expirationSeconds: number;
}

/**
 * Kubelets request tokens for pods with this duration. Such a token is valid for a year, and its use after the hour is
 * noted.
 */
const EXTENDED_FROM_SECONDS = 3607;
const EXTENDED_TO_SECONDS = 365 * 24 * 60 * 60;

/** Identifies a token where the token itself must not be shown. */
export function credentialIdOf(jti: string): string {
  return `JTI=${jti}`;
}

export interface IssuedToken {
  readonly credentialId: string;
  /** The status of the TokenRequest. */
  readonly status: { readonly token: string; readonly expirationTimestamp: string };
}

export class TokenAuthority {
  readonly issuer: string;
  readonly #key: string;
  readonly #rng: Rng;

  constructor(key: string, rng: Rng, issuer: string) {
    this.issuer = issuer;
    this.#rng = rng;
    this.#key = key;
  }

  issue(subject: TokenSubject, { audiences, expirationSeconds }: TokenSpec, now: Now): IssuedToken {
    const jti = this.#rng.uuid();
    const grant = {
      key: this.#key,
      issuer: this.issuer,
      subject,
      audiences,
      expirationSeconds,
      issued: secondsSinceEpoch(now),
      jti,
    };
    const end = now.calendar.timestamp(now.nowUs + expirationSeconds * 1_000_000);
    return { credentialId: credentialIdOf(jti), status: new TokenStatus(grant, end) };
  }

  /** The public key as a JSON Web Key Set. */
  get keySet(): object {
    return publicKeySet(this.#key);
  }

  /**
   * Returns the claims of a token, even of an expired one. Undefined if this server did not issue the token, or if it
   * was changed.
   */
  read(token: string): TokenClaims | LegacyClaims | undefined {
    return readToken(this.#key, token);
  }
}

/** Everything that a token is made from. `issued` is in seconds since 1970. */
interface Grant extends TokenSpec {
  readonly key: string;
  readonly issuer: string;
  readonly subject: TokenSubject;
  readonly issued: number;
  readonly jti: string;
}

/** Signs the token only when it is read. Kubelets hold thousands of tokens that are never read. */
class TokenStatus {
  /**
   * Copies and JSON texts take only own properties. With one getter for all, the objects still have the same layout.
   */
  static readonly #property: PropertyDescriptor = {
    enumerable: true,
    get(this: TokenStatus) {
      return (this.#token ??= signToken(this.#grant.key, claimsOf(this.#grant)));
    },
  };

  declare readonly token: string;
  declare readonly expirationTimestamp: string;
  readonly #grant: Grant;
  #token: string | undefined;

  constructor(grant: Grant, expirationTimestamp: string) {
    this.#grant = grant;
    Object.defineProperty(this, 'token', TokenStatus.#property);
    this.expirationTimestamp = expirationTimestamp;
  }
}

function claimsOf({ issuer, subject, audiences, expirationSeconds, issued, jti }: Grant): TokenClaims {
  const { namespace, serviceAccount, pod, secret, node } = subject;
  const isExtended = pod !== undefined && expirationSeconds === EXTENDED_FROM_SECONDS && audiences.includes(issuer);
  return {
    aud: audiences,
    exp: issued + (isExtended ? EXTENDED_TO_SECONDS : expirationSeconds),
    iat: issued,
    iss: issuer,
    jti,
    'kubernetes.io': {
      namespace,
      ...(node === undefined ? {} : { node }),
      ...(pod === undefined ? {} : { pod }),
      ...(secret === undefined ? {} : { secret }),
      serviceaccount: serviceAccount,
      ...(isExtended ? { warnafter: issued + expirationSeconds } : {}),
    },
    nbf: issued,
    sub: accountUserName(namespace, serviceAccount.name),
  };
}
