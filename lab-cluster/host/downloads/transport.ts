// What downloads need of a network. Node and browsers each have a form of it, and tests have a fake.

export interface Transport {
  /** All addresses of the URL's host. Empty if only a proxy can know them. A browser has no resolver. */
  readonly resolve?: (url: URL) => Promise<readonly string[]>;
  /** Sends one GET, and follows no redirect. The message of an error continues "…, because". */
  get(request: CheckedRequest): Promise<Reply>;
  /** Another address of the same file, if the transport cannot reach this one. */
  mirrorOf?(url: URL): URL | undefined;
  /** Why a request is sure to fail, so that the user is not asked in vain. It continues "…, because". */
  obstacleTo?(url: URL): string | undefined;
}

/** The download could work if the user named its host. The message continues "…, because". */
export class UncheckedName extends Error {}

export interface CheckedRequest {
  readonly url: URL;
  /** The transport must not resolve the name again, because a second answer could differ. */
  readonly addresses: readonly string[];
  /** The user allows any address for this host, so a proxy may resolve its name. */
  readonly isNamed: boolean;
  readonly headers: Readonly<Record<string, string>>;
  /** Closes the connection. */
  readonly signal: AbortSignal;
}

export interface Reply {
  readonly status: number;
  /** By their names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** It throws if the connection breaks before the end. */
  readonly body: AsyncIterable<Uint8Array>;
}

/** The editor's settings below `http.`. */
export interface NetworkSettings {
  /** As in the variables HTTPS_PROXY and NO_PROXY. */
  readonly proxy?: string | undefined;
  readonly noProxy?: string | undefined;
  /** The value of the header Proxy-Authorization. */
  readonly proxyAuthorization?: string | undefined;
  /** If true, only the variables name a proxy. */
  readonly isProxySupportOff?: boolean;
  readonly usesSystemAuthorities?: boolean;
}
