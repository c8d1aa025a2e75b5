// Sends the same random requests to a real cluster and to this API server, and reports where the responses differ.
import type { Release } from '../../api/shared/releases/release.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Kind } from '../../api/kind.ts';
import { pathOf } from '../../api/kind.ts';
import { kinds } from '../../api/registry.ts';
import { comparableBody } from './comparable-body.ts';
import { minimalObject } from '../fixtures/minimal-objects.ts';
import { type LiveRequest, liveRequest } from './live-requests.ts';
import type { Connection } from './oracle-protocol.ts';
import type { ReceivedResponse } from './protocol-compare.ts';

type Json = Readonly<Record<string, unknown>>;

const NAMESPACE = 'live';
/** Controllers of the real cluster get this long to finish with the first objects. */
const SETTLE_MS = 8000;
const LEFT_OUT = new Set([
  // Their objects configure the real server, or belong to it.
  ...[
    'APIService',
    'FlowSchema',
    'PriorityLevelConfiguration',
    'ServiceCIDR',
    'IPAddress',
    'Namespace',
    'Event',
    'Node',
  ],
  // Their objects contain their own uid, a new key, or a status that a controller keeps writing.
  ...['Job', 'CertificateSigningRequest', 'HorizontalPodAutoscaler'],
]);

/** A warning that only this server sends: the request uses something that is not simulated. */
const OWN_WARNING = /(?:, )?299 - "this simulated API server [^"]*"/;

/** Field owners of an object that an error message quotes. In the real cluster, controllers are among them. */
const QUOTED_OWNERS = /,\\+"managedFields\\+":\[.*?\}\]/g;

export interface LiveReport {
  readonly sent: number;
  readonly equal: number;
  readonly sameStatus: number;
  /** One example for each type of difference, the most frequent first. */
  readonly differences: readonly { readonly times: number; readonly text: string }[];
}

interface Target {
  readonly kind: Kind;
  readonly path: string;
  readonly object: Json;
  /** Generation of the object in the real cluster and here, to ignore differences that exist before the request. */
  readonly generations: readonly [number, number];
}

export async function compareLive(
  real: Connection,
  ours: Connection,
  seed: number,
  count: number,
  release: Release,
): Promise<LiveReport> {
  const targets = await prepare(real, ours);
  const rng = createRng(seed, 'live');
  const found = new Map<string, { times: number; text: string }>();
  let equal = 0;
  let sameStatus = 0;
  for (let sent = 0; sent < count; sent++) {
    const target = targets[rng.below(targets.length)] as Target;
    const request = liveRequest(rng, target.kind, target.object, release);
    const [there, here] = await Promise.all([real, ours].map((connection) => send(connection, target, request)));
    if (there === undefined || here === undefined) continue;
    if (there.status === here.status) sameStatus++;
    const difference = differenceOf(there, here, target);
    if (difference === undefined) equal++;
    else addDifference(found, target, request, difference);
  }
  await remove(real, targets);
  const differences = [...found.values()].sort((left, right) => right.times - left.times);
  return { sent: count, equal, sameStatus, differences };
}

/**
 * Creates one object of each kind in both clusters. Our copy has the state that the real cluster's controllers
 * produced.
 */
async function prepare(real: Connection, ours: Connection): Promise<readonly Target[]> {
  const post = async (connection: Connection, path: string, body: object): Promise<ReceivedResponse> =>
    exchange(connection, 'POST', path, 'application/json', body);
  for (const connection of [real, ours]) {
    await post(connection, '/api/v1/namespaces', { metadata: { name: NAMESPACE } });
    await post(connection, `/api/v1/namespaces/${NAMESPACE}/serviceaccounts`, { metadata: { name: 'default' } });
  }
  const chosen = kinds.filter(
    (kind) => kind.computed !== true && kind.storedAs === undefined && !LEFT_OUT.has(kind.kind),
  );
  const pathTo = (kind: Kind): string => pathOf(kind, kind.namespaced ? NAMESPACE : undefined);
  for (const kind of chosen) await post(real, pathTo(kind), minimalObject(kind.group, kind.version, kind.kind));
  await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
  const targets: Target[] = [];
  for (const kind of chosen) {
    const path = `${pathTo(kind)}/${minimalObject(kind.group, kind.version, kind.kind).metadata.name}`;
    const settled = await exchange(real, 'GET', path);
    if (settled.status !== 200) continue;
    const { metadata, ...rest } = JSON.parse(settled.text) as { readonly metadata: Json };
    const {
      uid: _u,
      resourceVersion: _r,
      creationTimestamp: _c,
      managedFields: _m,
      generation = 0,
      ...kept
    } = metadata;
    const object = { ...rest, metadata: kept };
    let here = readGeneration(await post(ours, pathTo(kind), object));
    if (kind.subresources.includes('status')) here = readGeneration(await replace(ours, path, '/status', object));
    targets.push({ kind, path, object, generations: [Number(generation), here] });
  }
  return targets;
}

function readGeneration({ text }: ReceivedResponse): number {
  return (JSON.parse(text) as { readonly metadata?: { readonly generation?: number } }).metadata?.generation ?? 0;
}

/** Deletes everything that `prepare` created in the real cluster. */
async function remove(connection: Connection, targets: readonly Target[]): Promise<void> {
  for (const { path } of targets) await exchange(connection, 'DELETE', path);
  await exchange(connection, 'DELETE', `/api/v1/namespaces/${NAMESPACE}`);
}

async function send(
  connection: Connection,
  { path, kind }: Target,
  { method, suffix, contentType, body, isList }: LiveRequest,
): Promise<ReceivedResponse> {
  const at = isList === true ? path.slice(0, path.lastIndexOf('/')) : path;
  if (method === 'PUT' && kind.unconditionalUpdate === false) return replace(connection, path, suffix, body as Json);
  return exchange(connection, method, at + suffix, contentType, body);
}

/** Sends a PUT with the object's current resourceVersion. */
async function replace(
  connection: Connection,
  path: string,
  suffix: string,
  { metadata, ...rest }: Json,
): Promise<ReceivedResponse> {
  const { metadata: present } = JSON.parse((await exchange(connection, 'GET', path)).text) as {
    readonly metadata: Json;
  };
  const versioned = { resourceVersion: present['resourceVersion'], ...(metadata as Json | undefined) };
  return exchange(connection, 'PUT', path + suffix, 'application/json', { ...rest, metadata: versioned });
}

function exchange(
  connection: Connection,
  method: string,
  path: string,
  contentType = '',
  body?: unknown,
): Promise<ReceivedResponse> {
  const headers = { 'user-agent': 'live', ...(contentType === '' ? {} : { 'content-type': contentType }) };
  return connection.send({
    method,
    path,
    headers,
    caller: 'admin',
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
}

function differenceOf(there: ReceivedResponse, here: ReceivedResponse, { generations }: Target): string | undefined {
  if (there.status !== here.status)
    return `status ${there.status} ≠ ${here.status}: ${messageOf(there)} ≠ ${messageOf(here)}`;
  const [warned, warns] = [there, here].map(({ headers }) => (headers['warning'] ?? '').replace(OWN_WARNING, ''));
  if (warned !== warns) return `warnings: ${warned} ≠ ${warns}`;
  return firstDifference(readBody(there, generations[0]), readBody(here, generations[1]), '');
}

function messageOf({ text }: ReceivedResponse): string {
  try {
    return (JSON.parse(text) as { readonly message?: string }).message ?? 'accepted';
  } catch {
    return text;
  }
}

function readBody({ text }: ReceivedResponse, generation: number): unknown {
  const comparable = text.replace(/record \(\d+\)/g, 'record (<version>)').replace(QUOTED_OWNERS, '');
  const body = comparableBody(JSON.parse(comparable)) as { metadata?: Record<string, unknown> };
  if (typeof body.metadata?.['generation'] === 'number') body.metadata['generation'] -= generation;
  return body;
}

function firstDifference(there: unknown, here: unknown, at: string): string | undefined {
  if (Object.is(there, here)) return undefined;
  const isLeaf =
    [there, here].some((value) => typeof value !== 'object' || value === null) ||
    Array.isArray(there) !== Array.isArray(here);
  if (isLeaf) return `${at}: ${shown(there)} ≠ ${shown(here)}`;
  for (const key of new Set([...Object.keys(there as Json), ...Object.keys(here as Json)])) {
    const difference = firstDifference((there as Json)[key], (here as Json)[key], `${at}.${key}`);
    if (difference !== undefined) return difference;
  }
  return undefined;
}

function shown(value: unknown): string {
  return (JSON.stringify(value) ?? 'absent').slice(0, 400);
}

function addDifference(
  found: Map<string, { times: number; text: string }>,
  { kind }: Target,
  request: LiveRequest,
  difference: string,
): void {
  const { method, suffix, contentType, body } = request;
  const how = `${method} ${contentType.replace('application/', '')}`;
  const group = `${how} ${difference.replace(/"[^"]*"|\d+/g, '…').slice(0, 110)}`;
  const known = found.get(group);
  if (known !== undefined) known.times++;
  else found.set(group, { times: 1, text: `${kind.resource}: ${how} ${suffix} ${shown(body)}\n    ${difference}` });
}
