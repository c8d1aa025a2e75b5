// Sends the requests of helm, and words their failures.
import { printable } from '../../../../base/text/printable.ts';
import type { Downloaded, Fetching, DownloadRequest, NotDownloaded } from '../../../../unix/download-types.ts';
import { parseUrl } from '../../../../unix/http/url.ts';
import { caught, fail, KubectlError } from '../../../kubectl/cli/errors.ts';
import { LAB_REPOSITORY } from '../lab-repository.ts';

const REASONS: Readonly<Record<number, string>> = {
  401: 'Unauthorized. Logins are not simulated, so download a private chart with a real helm.',
  403: 'Forbidden',
  404: 'Not Found',
  429: 'Too Many Requests',
};

/** No server has answered. */
export class NoResponse extends KubectlError {
  readonly result: NotDownloaded;

  constructor(result: NotDownloaded) {
    super(result.sentence);
    this.result = result;
  }
}

export function* responseTo(request: DownloadRequest): Fetching<Downloaded> {
  const { url } = request;
  if (url.startsWith(`${LAB_REPOSITORY}/`)) return { ok: true, status: 404, headers: {}, body: '', url };
  const host = parseUrl(url)?.host ?? '';
  if (/\.(?:example|svc|cluster\.local)$/.test(host))
    throw new NoResponse({
      ok: false,
      reason: 'off',
      sentence: `helm cannot download from ${printable(host)}, which is not a name of the real internet.`,
    });
  const result = yield request;
  if (!result.ok) throw new NoResponse(result);
  return result;
}

export function* bodyAt(url: string): Fetching<string> {
  const { status, body } = yield* responseTo({ url });
  return status === 200 ? body : failWithStatus(url, status);
}

export function failWithStatus(url: string, status: number): never {
  return fail(`failed to fetch ${printable(url)} : ${status} ${REASONS[status] ?? ''}`.trimEnd());
}

/** Puts `prefix` before the message of a failure. */
export function* explained<T>(prefix: string, work: Fetching<T>): Fetching<T> {
  try {
    return yield* work;
  } catch (thrown) {
    const error = caught(thrown);
    error.message = `${prefix}: ${error.message}`;
    throw error;
  }
}

/** Undefined for a text that is not JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
