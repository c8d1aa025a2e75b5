// What downloads need of a network. Node and browsers each have a form of it, and tests have a fake.

export interface Transport {
  /** All addresses of the URL's host. Empty if only a proxy or the browser can know them. */
  resolve(url: URL): Promise<readonly string[]>;
  /** Sends one GET, and follows no redirect. The message of an error continues "…, because". */
  get(request: CheckedRequest): Promise<Reply>;
  /** Another address of the same file, if the transport cannot reach this one. */
  mirrorOf?(url: URL): URL | undefined;
}

export interface CheckedRequest {
  readonly url: URL;
  /** The transport must not resolve the name again, because a second answer could differ. */
  readonly addresses: readonly string[];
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

/** As in the variables HTTPS_PROXY and NO_PROXY. */
export interface ProxySettings {
  readonly proxy?: string | undefined;
  readonly noProxy?: string | undefined;
}
