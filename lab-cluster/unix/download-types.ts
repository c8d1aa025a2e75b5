// A download from the real internet, as a program sees it. `host/downloads/` asks the user, and does the work.
import type { Bytes } from './open-file.ts';

/** Always a GET. It has no place for the user's credentials. */
export interface DownloadRequest {
  readonly url: string;
  readonly accept?: string | undefined;
  /** An anonymous token of an OCI registry. It never follows a redirect to another host. */
  readonly token?: string | undefined;
}

/** A whole response with any status, after all redirects. */
export interface Downloaded {
  readonly ok: true;
  readonly status: number;
  /** By their names in lower case. A browser hides most of them. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Bytes;
  /** The address that has answered. */
  readonly url: string;
  /** For example, that this is a copy from the cache. The host shows it, so programs ignore it. */
  readonly note?: string;
}

export interface NotDownloaded {
  readonly ok: false;
  /** `off`: this place cannot download, or the user has not agreed. `refused`: the address breaks a rule. */
  readonly reason: 'off' | 'refused' | 'failed';
  /** For the user, in ASCII, with its full stop. It names what to do. */
  readonly sentence: string;
}

export type DownloadResult = Downloaded | NotDownloaded;

/** For code with promises. It never rejects. */
export type Download = (request: DownloadRequest) => Promise<DownloadResult>;

/** Work that yields its requests, so that both a program and code with promises can run it. */
export type Fetching<T> = Generator<DownloadRequest, T, DownloadResult>;
