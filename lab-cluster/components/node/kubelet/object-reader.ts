// Reads the ConfigMaps and Secrets that pods use for volumes and variables. Pods that start at the same time share a
// read.
// Models pkg/kubelet/util/manager/cache_based_manager.go. Simplified: reads them when a pod starts, and does not watch
// them.
import { type ConfigMap, configMaps } from '../../../api/core/config-map/kind.ts';
import { type Secret, secrets } from '../../../api/core/secret/kind.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import type { Client } from '../../client/client.ts';
import type { Context, Micros, Sim, Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import type { SourceRead } from '../pod-records.ts';
import type { Lack } from './pass-facts.ts';

export type ReadKind = 'configmap' | 'secret';

/** The object, or why it could not be read. */
export type ReadResult =
  | { readonly ok: true; readonly object: ConfigMap | Secret }
  | { readonly ok: false; readonly message: string; readonly lack?: Lack };

const CACHE_US = 1_000_000;
/** Every pod has this ConfigMap, which does not change. */
const ROOT_CERTIFICATE = 'kube-root-ca.crt';
const ROOT_CERTIFICATE_US = 60_000_000;

interface CacheEntry {
  readonly result: Promised<ReadResult>;
  /** Undefined while the answer is under way. */
  readAtUs: Micros | undefined;
}

export class ObjectReader {
  readonly #sim: Sim;
  readonly #client: Client;
  readonly #cache = new Map<string, CacheEntry>();

  constructor(sim: Sim, client: Client) {
    this.#sim = sim;
    this.#client = client;
  }

  *read(
    ctx: Context,
    kind: ReadKind,
    namespace: string,
    name: string,
    maxAgeUs = name === ROOT_CERTIFICATE ? ROOT_CERTIFICATE_US : CACHE_US,
  ): Task<ReadResult> {
    const key = `${kind}/${namespace}/${name}`;
    const known = this.#cache.get(key);
    if (known !== undefined && (known.readAtUs === undefined || known.readAtUs + maxAgeUs > this.#sim.clock.nowUs))
      return yield* known.result.wait();
    const entry: CacheEntry = { result: new Promised(), readAtUs: undefined };
    this.#cache.set(key, entry);
    const result = yield* this.#fetch(ctx, kind, namespace, name);
    // Errors are not cached, so the next read asks the API server again.
    if (result.ok) entry.readAtUs = this.#sim.clock.nowUs;
    else this.#cache.delete(key);
    entry.result.settle(result);
    return result;
  }

  *#fetch(ctx: Context, kind: ReadKind, namespace: string, name: string): Task<ReadResult> {
    const got =
      kind === 'configmap'
        ? yield* this.#client.get(ctx, configMaps, namespace, name)
        : yield* this.#client.get(ctx, secrets, namespace, name);
    if (got.ok) return { ok: true, object: got.value };
    if (got.status.reason === 'NotFound')
      return { ok: false, message: `${kind} "${name}" not found`, lack: { kind, name } };
    return { ok: false, message: `failed to sync ${kind} cache: ${got.status.message ?? ''}` };
  }
}

/** Adds the version that a read has found to a list, unless the list has that object. */
export function addSource(sources: SourceRead[], kind: ReadKind, name: string, read: ReadResult): void {
  if (name === ROOT_CERTIFICATE || sources.some((known) => known.kind === kind && known.name === name)) return;
  const metadata = read.ok ? read.object.metadata : undefined;
  const revision = Number(metadata?.resourceVersion ?? 0);
  const isStandIn = read.ok && standInTexts(read.object).length > 0;
  sources.push({ kind, name, uid: metadata?.uid, revision, ...(isStandIn && { isStandIn }) });
}

/** The values as text, for variables. Values that are not text are left out. */
export function textData(object: ConfigMap | Secret): ReadonlyMap<string, string> {
  const { data = {} } = object;
  if (object.kind === 'Secret')
    return new Map(Object.entries(data).map(([key, value]) => [key, toText(latinOfBase64(value))]));
  return new Map(Object.entries(data));
}

const knownFiles = new WeakMap<ConfigMap | Secret, ReadonlyMap<string, Bytes>>();

/** All values, for files. The pods that mount an object share them. */
export function fileData(object: ConfigMap | Secret): ReadonlyMap<string, Bytes> {
  let files = knownFiles.get(object);
  if (files === undefined) knownFiles.set(object, (files = decodeFiles(object)));
  return files;
}

function decodeFiles(object: ConfigMap | Secret): ReadonlyMap<string, Bytes> {
  const decoded = ([key, value]: [string, string]): [string, Bytes] => [key, latinOfBase64(value)];
  if (object.kind === 'Secret') return new Map(Object.entries(object.data ?? {}).map(decoded));
  const texts = Object.entries(object.data ?? {}).map(([key, value]): [string, Bytes] => [key, toBytes(value)]);
  return new Map([...texts, ...Object.entries((object as ConfigMap).binaryData ?? {}).map(decoded)]);
}
