// What a describer of a kind is, and how it reads related objects. It yields its requests, so that kubectl and the
// editor can both run it.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { collectionPath, objectPath, resourceByPlural } from '../resources.ts';
import { Fields } from './fields.ts';

export type Reading<T> = Generator<ApiRequest, T, ApiResponse>;

/** Cells end with tabs, and are aligned at the end. */
export type Lines = readonly string[];

export interface Describer {
  readonly kind: string;
  /** kubectl prints no events for this kind. */
  readonly omitsEvents?: true;
  lines(object: Fields, nowMs: number, release: Release): Lines | Reading<Lines>;
}

/** The list is empty if the server refuses. An empty namespace means all. */
export function* readList(
  plural: string,
  namespace: string,
  query: Readonly<Record<string, string>> = {},
): Reading<readonly Fields[]> {
  const resource = resourceByPlural(plural);
  if (resource === undefined) return [];
  const response = yield { method: 'GET', path: collectionPath(resource, namespace || undefined), query };
  return new Fields(response.body).list('items');
}

/** Returns the object, or the message of the server's refusal. */
export function* readObject(plural: string, namespace: string, name: string): Reading<Fields | string> {
  const resource = resourceByPlural(plural);
  const response = resource && (yield { method: 'GET', path: objectPath(resource, namespace, name) });
  const body = new Fields(response?.body);
  return response?.code === 200 ? body : body.text('message');
}
