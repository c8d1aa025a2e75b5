// Makes a pod's volumes before its sandbox is created, and updates those whose content comes from the API server.
// Models pkg/kubelet/volumemanager and pkg/volume/{emptydir,hostpath}.
import { type ServiceAccount, serviceAccounts } from '../../../api/core/service-account/kind.ts';
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { usedVolumes } from '../../../api/core/pod/used-volumes.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Volume, VolumeProjection } from '../../../api/core/pod/spec/volume.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Client } from '../../client/client.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { recordFileChange } from '../file-changes.ts';
import { type MountRecord, recordInPod, type SourceRead } from '../pod-records.ts';
import { EmptyDir, FilledVolume, hostFiles, podVolumes } from '../pod-volumes.ts';
import { preparePath } from './host-path.ts';
import { certificateStates } from './volume-certificates.ts';
import { findVolume, mountClaim } from './volume-claims.ts';
import { growFileSystem } from './volume-growth.ts';
import { nestedMountPoints } from './nested-mounts.ts';
import { type PayloadSources, type TokenHolder, volumePayload } from './volume-payload.ts';
import type { MountFailure, VolumeReaders } from './volume-readers.ts';
import { awaitedVolumes } from './volumes-in-use.ts';

type TokenSource = NonNullable<VolumeProjection['serviceAccountToken']>;

/**
 * Tries to make all volumes, and returns those that failed. With `maxAgeUs` it updates them: objects that were read
 * longer ago are read again, and tokens stay. Simplified: no token is renewed.
 */
export function* mountVolumes(
  ctx: Context,
  readers: VolumeReaders,
  pod: Pod,
  maxAgeUs?: number,
  onRead?: (volume: string, reads: readonly SourceRead[]) => void,
): Task<readonly MountFailure[]> {
  const failures: MountFailure[] = [];
  for (const volume of usedVolumes(pod)) {
    if (volume.image !== undefined) {
      // The container runtime mounts it.
      if (!releaseOf(readers.sim).has('ImageVolume')) failures.push(unknownVolume(volume.name));
      continue;
    }
    const claimName = claimNameOf(pod, volume);
    const found: PayloadSources['found'] = { reads: [] };
    const failure =
      claimName === undefined
        ? setUpFailure(volume.name, yield* mountVolume(ctx, readers, pod, volume, { maxAgeUs, found }))
        : yield* claimVolume(ctx, readers, pod, volume, claimName);
    if (failure !== undefined) failures.push({ ...failure, lack: found.lack });
    if (maxAgeUs === undefined)
      recordMount(ctx, readers.sim, pod, volume, { result: failure ? 'failed' : 'mounted', sources: found.reads });
    onRead?.(volume.name, found.reads);
  }
  return failures;
}

/** Leaves out the token volume, which every pod has, unless it fails. */
function recordMount(
  ctx: Context,
  sim: Sim,
  pod: Pod,
  { name }: Volume,
  { result, sources }: Pick<MountRecord, 'result' | 'sources'>,
): void {
  if (result !== 'failed' && name.startsWith('kube-api-access-')) return;
  recordInPod(sim, pod.metadata.uid, {
    kind: 'mount',
    name,
    atUs: sim.clock.nowUs,
    result,
    sources: sources?.slice(),
    cause: ctx.span,
  });
}

function setUpFailure(volume: string, message: string | undefined): MountFailure | undefined {
  if (message === undefined) return undefined;
  return { volume, message, event: `MountVolume.SetUp failed for volume ${JSON.stringify(volume)} : ${message}` };
}

function unknownVolume(volume: string): MountFailure {
  const message = `failed to get Plugin from volumeSpec for volume "${volume}" err=no volume plugin matched`;
  const lists = `unmounted volumes=[${volume}], unattached volumes=[], failed to process volumes=[${volume}]`;
  return { volume, message, event: `Unable to attach or mount volumes: ${lists}: ${message}` };
}

/** Mounts the volume of a claim. If it is mounted already, looks whether it has grown. */
function* claimVolume(
  ctx: Context,
  readers: VolumeReaders,
  pod: Pod,
  volume: Volume,
  claimName: string,
): Task<MountFailure | undefined> {
  const known = podVolumes(readers.sim.machine).get(`${pod.metadata.uid}/${volume.name}`);
  if (known === undefined) return yield* mountClaim(ctx, readers, pod, volume, claimName);
  const found = known.uniqueName === undefined ? '' : yield* findVolume(ctx, readers, pod, claimName);
  if (typeof found !== 'string') yield* growFileSystem(ctx, readers, pod, found.claim, found.persistentVolume);
  return undefined;
}

export function removeVolumes(machine: Machine, podUid: string): void {
  for (const volumes of [podVolumes(machine), awaitedVolumes(machine), certificateStates(machine)])
    for (const key of [...volumes.keys()]) if (key.startsWith(`${podUid}/`)) volumes.delete(key);
}

/** Returns the reason why the volume cannot be mounted, or undefined. */
function* mountVolume(
  ctx: Context,
  readers: VolumeReaders,
  pod: Pod,
  volume: Volume,
  { maxAgeUs, found }: Pick<PayloadSources, 'maxAgeUs' | 'found'>,
): Task<string | undefined> {
  const { sim, client } = readers;
  const { hostPath } = volume;
  const volumes = podVolumes(sim.machine);
  const key = `${pod.metadata.uid}/${volume.name}`;
  if (hostPath !== undefined) {
    // As upstream, the kubelet looks at the path only when it mounts the volume.
    if (maxAgeUs !== undefined && volumes.has(key)) return undefined;
    const files = hostFiles(sim.machine);
    const problem = preparePath(sim.machine, hostPath.path, hostPath.type ?? '', sim.clock, releaseOf(sim));
    if (problem === undefined)
      volumes.set(key, {
        volume: files,
        path: toBytes(hostPath.path),
        isReadOnly: false,
        source: '/dev/vda1',
        type: 'ext4',
      });
    return problem;
  }
  const group = pod.spec.securityContext?.fsGroup;
  const known = volumes.get(key);
  const keptFiles = maxAgeUs !== undefined && known instanceof FilledVolume ? known : undefined;
  const token = (source: TokenSource): ReturnType<typeof requestToken> => requestToken(ctx, client, pod, source);
  const payload = yield* volumePayload(ctx, { readers, pod, maxAgeUs, keptFiles, found, token }, volume);
  if (typeof payload === 'string') return payload;
  if (payload && keptFiles?.holds(payload) === false) {
    recordMount(ctx, sim, pod, volume, { result: 'updated', sources: found.reads });
    const change = { atUs: sim.clock.nowUs, revision: Math.max(0, ...found.reads.map(({ revision }) => revision)) };
    for (const path of keptFiles.pathsChangedBy(payload))
      recordFileChange(sim, { owner: keptFiles, path: `/${path}` }, change);
  }
  if (payload === undefined) {
    if (known === undefined) volumes.set(key, emptyDir(volume, pod));
  } else if (known instanceof FilledVolume) known.fill(payload);
  else {
    const options = {
      isInMemory: volume.configMap === undefined,
      group,
      mountPoints: nestedMountPoints(pod, volume.name).map(toBytes),
    };
    volumes.set(key, new FilledVolume(simOfVolume(sim, key), payload, options));
  }
  return undefined;
}

/** A function of its own, so that the result keeps only these two values in memory. */
function simOfVolume(sim: Sim, key: string): () => Sim {
  return () => sim.onMachine(`volume/${key}`);
}

/** Simplified: volumes of a kind that the lab does not have are empty, too. */
function emptyDir({ emptyDir: { medium, sizeLimit } = {} }: Volume, { spec }: Pod): EmptyDir {
  const isInMemory = medium === 'Memory';
  // On a disk, the kubelet evicts a pod that exceeds the limit.
  const limits = isInMemory
    ? [sizeLimit === undefined ? 0 : milliValue(sizeLimit) / 1000, memoryLimitBytes(spec)].filter((bytes) => bytes > 0)
    : [];
  const maxBytes = limits.length === 0 ? undefined : Math.min(...limits);
  return new EmptyDir({ isInMemory, maxBytes, group: spec.securityContext?.fsGroup });
}

/**
 * What a pod may use. 0 if one of its containers has no limit. Models ResourceConfigForPod of
 * pkg/kubelet/cm/helpers_linux.go.
 */
function memoryLimitBytes({ initContainers = [], containers }: Pod['spec']): number {
  const limitOf = ({ resources }: Container): number => milliValue(resources?.limits?.['memory']) / 1000;
  if ([...initContainers, ...containers].some((container) => limitOf(container) === 0)) return 0;
  let sidecars = 0;
  let most = 0;
  for (const container of initContainers) {
    if (container.restartPolicy === 'Always') sidecars += limitOf(container);
    most = Math.max(most, container.restartPolicy === 'Always' ? sidecars : sidecars + limitOf(container));
  }
  return Math.max(
    most,
    containers.reduce((sum, container) => sum + limitOf(container), sidecars),
  );
}

/** Requests a token that is bound to this pod. The API server signs it when something reads it. */
function* requestToken(
  ctx: Context,
  client: Client,
  pod: Pod,
  { audience, expirationSeconds = 3607 }: TokenSource,
): Task<TokenHolder | string> {
  const account = pod.spec.serviceAccountName ?? 'default';
  const kind: Kind<ServiceAccount> = serviceAccounts;
  const { name, namespace = '', uid } = pod.metadata;
  const result = yield* client.post(ctx, kind, namespace, account, 'token', {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    metadata: {},
    spec: {
      audiences: audience === undefined ? [] : [audience],
      expirationSeconds,
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
    },
  });
  if (!result.ok) return `failed to fetch token: ${result.status.message ?? ''}`;
  return (result.value as { readonly status?: TokenHolder }).status ?? {};
}
