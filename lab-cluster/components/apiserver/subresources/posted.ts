// Decodes bodies that are posted to subresources. They are checked like objects, although their kinds are never stored.
import { defineKind, type Kind } from '../../../api/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { noteRequestObject } from '../audit/audit.ts';
import { decodeObject } from '../encoding/decode.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import { matchNamespace } from '../rest/match-url.ts';
import type { WriteQuery } from '../rest/options.ts';
import { negotiateWithoutTable } from '../rest/tables.ts';

/** No URL names these kinds, so they are not in the registry. */
export function unlistedKind<T extends KubeObject>(group: string, kind: string): Kind<T> {
  const singular = kind.toLowerCase();
  const names = { group, version: 'v1', kind, plural: `${singular}s`, singular };
  return defineKind<T>({ ...names, shortNames: [], categories: [], namespaced: true, subresources: [], columns: [] });
}

export interface TokenRequest extends KubeObject {
  readonly spec: {
    readonly attestations?: object;
    readonly audiences?: readonly string[];
    readonly expirationSeconds?: number;
    readonly boundObjectRef?: {
      readonly kind?: string;
      readonly apiVersion?: string;
      readonly name?: string;
      readonly uid?: string;
    };
  };
}

export const tokenRequestKind: Kind<TokenRequest> = unlistedKind('authentication.k8s.io', 'TokenRequest');

export interface Eviction extends KubeObject {
  readonly deleteOptions?: Readonly<Record<string, unknown>>;
}

export const evictionKind: Kind<Eviction> = unlistedKind('policy', 'Eviction');

/** Returns a private object of the kind, in the namespace of the URL. */
export function readPosted<T extends KubeObject>(
  call: ResourceCall,
  kind: Kind<T>,
  { fieldValidation }: WriteQuery,
): Result<T> {
  const form = negotiateWithoutTable(call.request);
  if (!form.ok) return form;
  const decoded = decodeObject(kind, call.request, fieldValidation, call.release);
  if (!decoded.ok) return decoded;
  const { object, warnings } = decoded.value;
  for (const text of warnings) warn(call, text);
  noteRequestObject(call, kind, object);
  const elsewhere = matchNamespace(kind, object, call.route.namespace);
  return elsewhere === undefined ? { ok: true, value: object as T } : { ok: false, status: elsewhere };
}
