// The types of requests and responses of an API server. They are plain values, which HTTP servers and simulated clients
// both use.
import type { Status } from '../errors/status.ts';
import type { KubeObject } from '../object/object.ts';

/** Values by name. A name that occurs several times has a list, of which most readers use only the first value. */
export type Parameters = Readonly<Record<string, string | readonly string[]>>;

export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Path without query, for example `/apis/apps/v1/namespaces/default/deployments/web`. */
  readonly path: string;
  readonly query?: Parameters;
  /** Header names are in lower case. `user-agent` names the component, and becomes the field manager. */
  readonly headers?: Parameters;
  /** A parsed value from clients inside the lab, or the raw text from clients outside. */
  readonly body?: unknown;
  /** The identity of an already authenticated client. Outside clients omit it and authenticate with headers. */
  readonly user?: UserInfo;
  /**
   * The client sent a certificate that this cluster did not sign. Without other credentials the request is rejected.
   */
  readonly hasUnknownCertificate?: true;
  /** The body exceeded the server's limit, so `body` is absent. */
  readonly isTooLarge?: true;
  /** The client can use the connection for a session of byte streams. */
  readonly canUpgrade?: true;
  /** The client reads a response while it arrives, so a proxied one need not be complete. */
  readonly canStream?: true;
  /** The client drops warnings, so the server need not look for them. */
  readonly ignoresWarnings?: true;
  /** The watcher uses bookmarks only to resume, so it needs none while the resource does not change. */
  readonly onlyResumes?: true;
}

export interface UserInfo {
  readonly name: string;
  readonly groups: readonly string[];
  readonly uid?: string;
  /** Further facts from the authenticator, like the pod to which a token is bound. */
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/**
 * The code of a response that stands for a failed TLS handshake. Its Status has the client's error. Real clients print
 * the text of a 5xx.
 */
export const TLS_FAILURE = 525;

export interface ApiResponse {
  readonly code: number;
  /** An object, a list, a Table or a Status. For a watch it is undefined, and frames follow. */
  readonly body: KubeObject | ObjectList | Status | undefined;
  /**
   * The response as it is sent, if that is not the JSON of `body`: logs, health, metrics, YAML. `raw` takes precedence
   * over `body`, and `bytes` over `text`.
   */
  readonly raw?: { readonly contentType: string; readonly text: string; readonly bytes?: Uint8Array };
  readonly headers?: Readonly<Record<string, string>>;
  /** The texts of the warnings, for HTTP headers `Warning: 299`. */
  readonly warnings?: readonly string[];
}

export interface ObjectList<T extends KubeObject = KubeObject> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly resourceVersion: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
  readonly items: readonly T[];
}

/** A part of a streamed text, for example of a log. It is sent unchanged. */
export interface TextFrame {
  readonly text: string;
}

/** An encoded event of a watch that is not in JSON. */
export interface BytesFrame {
  readonly bytes: Uint8Array;
}

/** A frame of a streamed response. */
export type StreamFrame = WatchEvent | TextFrame | BytesFrame;

/** One frame of a watch. ERROR carries a Status (410 Gone after compaction). */
export type WatchEvent<T extends KubeObject = KubeObject> =
  | { readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK'; readonly object: T }
  | { readonly type: 'ERROR'; readonly object: Status };
