// Adapts a logged input to a cluster with another history.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { Cluster, Input } from '../cluster-types.ts';

/** An input waits this long for the answer to the one before. */
export const ANSWER_US = 1_000_000;

export function awaitsAnswer({ type }: Input): boolean {
  return ['api', 'connect', 'login', 'visit'].includes(type);
}

/** The objects have other versions and UIDs here. */
export function withOwnVersions(cluster: Cluster, input: Input): Input {
  if (input.type !== 'api') return input;
  const { method, path, body: sent } = input.request;
  const body = typeof sent === 'string' ? jsonIn(sent) : sent;
  if (Array.isArray(body))
    return { ...input, request: { ...input.request, body: body.filter((step) => !isPrecondition(step)) } };
  if (!isPlainObject(body)) return input;
  const changed = (fields: object): Input => ({
    ...input,
    request: { ...input.request, body: { ...body, ...fields } },
  });
  if (method === 'DELETE') return changed({ preconditions: {} });
  const { metadata } = body;
  if (method === 'POST' || !isPlainObject(metadata)) return input;
  const stored = cluster.read({ method: 'GET', path }).body;
  const own = ['resourceVersion', 'uid']
    .filter((name) => name in metadata)
    .map((name) => [name, valueAt(stored, ['metadata', name]) ?? metadata[name]]);
  return own.length === 0 ? input : changed({ metadata: { ...metadata, ...Object.fromEntries(own) } });
}

/** A step of a JSON patch, as kubectl sends one when it moves an object to server-side apply. */
function isPrecondition(step: unknown): boolean {
  const path = valueAt(step, ['path']);
  return path === '/metadata/resourceVersion' || path === '/metadata/uid';
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
