// Computes the files of ConfigMap, Secret, projected and downwardAPI volumes.
// Models pkg/volume/{configmap,secret,projected,downwardapi}.
import type { Pod } from '../../../api/core/pod/types.ts';
import type {
  DownwardAPIItem,
  KeyToPath,
  Volume,
  VolumeProjection,
  CertificateProjection,
} from '../../../api/core/pod/spec/volume.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { PayloadFile } from '../../../unix/files/atomic-writer.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import type { SourceRead } from '../pod-records.ts';
import { containerNamed, fieldText, resourceText } from './environment.ts';
import { addSource, fileData, type ReadKind } from './object-reader.ts';
import type { Lack } from './pass-facts.ts';
import { podCredential, trustAnchors } from './volume-certificates.ts';
import type { VolumeReaders } from './volume-readers.ts';

export type Files = Map<Bytes, PayloadFile>;

/** What the payload of a volume depends on. */
export interface PayloadSources {
  readonly readers: VolumeReaders;
  readonly pod: Pod;
  /** Objects that were read longer ago are read again. */
  readonly maxAgeUs: number | undefined;
  /** The volume that is updated. Its tokens stay. */
  readonly keptFiles: { fileAt(path: Bytes): PayloadFile | undefined } | undefined;
  /** Gets the ConfigMaps and Secrets that were read, and what a required one lacks. */
  readonly found: { readonly reads: SourceRead[]; lack?: Lack | undefined };
  /** Returns a new token for the pod, or an error. */
  readonly token: (source: NonNullable<VolumeProjection['serviceAccountToken']>) => Task<TokenHolder | string>;
}

/** The status of a TokenRequest. */
export interface TokenHolder {
  readonly token?: string;
}

/** Reads its token only when a container needs it, because signing takes long. */
class TokenFile implements PayloadFile {
  declare readonly uid?: number;
  readonly mode: number;
  readonly #holder: TokenHolder;

  constructor(holder: TokenHolder, pod: Pod, mode: number) {
    const uid = commonUser(pod);
    if (uid !== undefined) this.uid = uid;
    this.mode = uid !== undefined || pod.spec.securityContext?.fsGroup !== undefined ? TOKEN_MODE : mode;
    this.#holder = holder;
  }

  get content(): Bytes {
    return this.#holder.token ?? '';
  }
}

interface ObjectSource {
  readonly kind: ReadKind;
  readonly name: string;
  readonly items?: readonly KeyToPath[];
  readonly isOptional: boolean;
}

const DEFAULT_MODE = 0o644;
const TOKEN_MODE = 0o600;

/** Returns an error text if the volume cannot be mounted, and undefined for volumes of other kinds. */
export function* volumePayload(
  ctx: Context,
  sources: PayloadSources,
  volume: Volume,
): Task<Files | string | undefined> {
  const files: Files = new Map();
  const { configMap, secret, projected, downwardAPI } = volume;
  const mode = (configMap ?? secret ?? projected ?? downwardAPI)?.defaultMode ?? DEFAULT_MODE;
  let error: string | undefined;
  if (configMap !== undefined)
    error = yield* addObject(ctx, sources, files, objectSource('configmap', configMap.name, configMap), mode);
  else if (secret !== undefined)
    error = yield* addObject(ctx, sources, files, objectSource('secret', secret.secretName, secret), mode);
  else if (downwardAPI !== undefined) addFields(sources, files, downwardAPI.items, mode);
  else if (projected === undefined) return undefined;
  for (const source of projected?.sources ?? []) {
    if (source.podCertificate === undefined) error ??= yield* addProjection(ctx, sources, files, source, mode);
    else {
      // A pod asks for all its certificates at once.
      const problem = yield* addCertificate(ctx, sources, files, volume, source.podCertificate);
      error ??= problem;
    }
  }
  if (error !== undefined) return error;
  return files;
}

/**
 * The user to whom tokens belong, if all containers have the same one. Models FsUserFrom of pkg/volume/util/util.go.
 */
function commonUser({ spec: { securityContext, initContainers, containers } }: Pod): number | undefined {
  const users = (initContainers?.concat(containers) ?? containers).map(
    (each) => each.securityContext?.runAsUser ?? securityContext?.runAsUser,
  );
  return users.every((user) => user === users[0]) ? users[0] : undefined;
}

function objectSource(
  kind: ReadKind,
  name = '',
  { items, optional = false }: { readonly items?: readonly KeyToPath[]; readonly optional?: boolean },
): ObjectSource {
  return { kind, name, isOptional: optional, ...(items === undefined ? {} : { items }) };
}

function* addProjection(
  ctx: Context,
  sources: PayloadSources,
  files: Files,
  source: VolumeProjection,
  mode: number,
): Task<string | undefined> {
  const { configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle } = source;
  if (clusterTrustBundle !== undefined) {
    const anchors = yield* trustAnchors(ctx, sources.readers, clusterTrustBundle);
    if (!anchors.ok) return anchors.problem;
    return void files.set(toBytes(clusterTrustBundle.path ?? ''), credentialFile(anchors.value, sources.pod, mode));
  }
  if (configMap !== undefined)
    return yield* addObject(ctx, sources, files, objectSource('configmap', configMap.name, configMap), mode);
  if (secret !== undefined)
    return yield* addObject(ctx, sources, files, objectSource('secret', secret.name, secret), mode);
  addFields(sources, files, downwardAPI?.items, mode);
  if (serviceAccountToken === undefined) return undefined;
  const path = toBytes(serviceAccountToken.path);
  const kept = sources.keptFiles?.fileAt(path);
  if (kept !== undefined) return void files.set(path, kept);
  const answer = yield* sources.token(serviceAccountToken);
  if (typeof answer === 'string') return answer;
  files.set(path, new TokenFile(answer, sources.pod, mode));
  return undefined;
}

function* addCertificate(
  ctx: Context,
  { readers, pod }: PayloadSources,
  files: Files,
  { name, projected }: Volume,
  source: CertificateProjection,
): Task<string | undefined> {
  const { credentialBundlePath, keyPath, certificateChainPath } = source;
  const credential = yield* podCredential(
    ctx,
    readers,
    pod,
    `${name}/${credentialBundlePath || keyPath || certificateChainPath}`,
    source,
  );
  if (typeof credential === 'string') return credential;
  const add = (path: string | undefined, content: string): void => {
    if (path) files.set(toBytes(path), credentialFile(content, pod, projected?.defaultMode ?? DEFAULT_MODE));
  };
  add(credentialBundlePath, credential.key + credential.chain);
  add(keyPath, credential.key);
  add(certificateChainPath, credential.chain);
  return undefined;
}

/** Keys and certificates have the same owner and mode as tokens. */
function credentialFile(content: string, pod: Pod, mode: number): PayloadFile {
  return new TokenFile({ token: toBytes(content) }, pod, mode);
}

function* addObject(
  ctx: Context,
  { readers, pod, maxAgeUs, found }: PayloadSources,
  files: Files,
  { kind, name, items, isOptional }: ObjectSource,
  mode: number,
): Task<string | undefined> {
  const read = yield* readers.reader.read(ctx, kind, pod.metadata.namespace ?? '', name, maxAgeUs);
  addSource(found.reads, kind, name, read);
  if (!read.ok && !isOptional) found.lack = read.lack;
  if (!read.ok) return isOptional ? undefined : read.message;
  const data = fileData(read.object);
  if (items === undefined) for (const [key, content] of data) files.set(toBytes(key), { content, mode: mode });
  for (const item of items ?? []) {
    const content = data.get(item.key);
    if (content !== undefined) files.set(toBytes(item.path), { content, mode: item.mode ?? mode });
    else if (!isOptional) {
      found.lack = { kind, name, key: item.key };
      return `${kind} references non-existent ${kind === 'secret' ? 'secret' : 'config'} key: ${item.key}`;
    }
  }
  return undefined;
}

/** Unlike variables, files ignore pod-level limits, as in ExtractResourceValueByContainerNameAndNodeAllocatable. */
function addFields(
  { pod, readers }: PayloadSources,
  files: Files,
  items: readonly DownwardAPIItem[] = [],
  mode: number,
): void {
  for (const { path, fieldRef, resourceFieldRef, mode: own = mode } of items) {
    const container = containerNamed(pod, resourceFieldRef?.containerName);
    const resource =
      resourceFieldRef === undefined || container === undefined
        ? ''
        : resourceText(container, resourceFieldRef, readers.allocatable);
    const text = fieldRef === undefined ? resource : fieldText(pod, fieldRef.fieldPath);
    files.set(toBytes(path), { content: toBytes(text), mode: own });
  }
}
