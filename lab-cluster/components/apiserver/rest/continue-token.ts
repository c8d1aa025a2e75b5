// The continue token of a list: an opaque text that tells where the next page begins. Models
// apiserver/pkg/storage/continue.go.
import { jsonProblem } from '../../../api/shared/go/json-problem.ts';
import { base64Url, bytesFromBase64Url, fromBase64Url } from '../../../base/text/base64url.ts';

export interface PagePlace {
  /** -1 means the newest revision. Such a page need not be consistent with earlier ones. */
  readonly revision: number;
  /** The key at which the page begins, without the collection's prefix. */
  readonly startKey: string;
}

export type ReadToken = ({ readonly ok: true } & PagePlace) | { readonly ok: false; readonly problem: string };

const VERSION = 'meta.k8s.io/v1';
const INVALID = 'continue key is not valid';

/** The token of the page after the object at `lastKey`, which is a key without the collection's prefix. */
export function writeContinueToken(revision: number, lastKey: string): string {
  return tokenOf(revision, `/${lastKey}\u0000`);
}

/** A token for the same place in the newest revision, for pages whose revision was compacted. */
export function restartedToken({ startKey }: PagePlace): string {
  return tokenOf(-1, `/${startKey}`);
}

export function readContinueToken(token: string): ReadToken {
  const undecodable = base64Problem(token);
  if (undecodable !== undefined)
    return { ok: false, problem: `${INVALID}: illegal base64 data at input byte ${undecodable}` };
  const text = fromBase64Url(token) ?? bytesFromBase64Url(token) ?? '';
  const problem = jsonProblem(text);
  if (problem !== undefined) return { ok: false, problem: `${INVALID}: ${problem}` };
  const value: unknown = JSON.parse(text);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return { ok: false, problem: INVALID };
  const { v, rv, start }: { readonly v?: unknown; readonly rv?: unknown; readonly start?: unknown } = value;
  if (v !== VERSION) {
    return {
      ok: false,
      problem: `${INVALID}: server does not recognize this encoded version ${typeof v === 'string' ? v : ''}`,
    };
  }
  if (typeof rv !== 'number' || !Number.isSafeInteger(rv) || rv === 0) {
    return { ok: false, problem: `${INVALID}: incorrect encoded start resourceVersion (version ${VERSION})` };
  }
  if (typeof start !== 'string' || start === '')
    return { ok: false, problem: `${INVALID}: encoded start key empty (version ${VERSION})` };
  const key = start.startsWith('/') ? start : `/${start}`;
  // A key that leaves its collection could reveal objects that the client may not read.
  if (/\/(?:\.{0,2})(?:\/|$)/.test(key)) return { ok: false, problem: `${INVALID}: ${start}` };
  return { ok: true, revision: rv < 0 ? -1 : rv, startKey: key.slice(1) };
}

function tokenOf(rv: number, start: string): string {
  return base64Url(JSON.stringify({ v: VERSION, rv, start }));
}

/** The position at which Go's base64 decoder fails. Undefined if the text is valid. */
function base64Problem(text: string): number | undefined {
  const at = text.search(/[^\w-]/);
  if (at >= 0) return at;
  return text.length % 4 === 1 ? text.length - 1 : undefined;
}
