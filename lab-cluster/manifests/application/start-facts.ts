// Says what the manifests show about a container before its program starts, for the start conditions of its image.
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../api/core/persistent-volume/types.ts';
import type { VolumeMount } from '../../api/core/pod/spec/container.ts';
import type { Volume } from '../../api/core/pod/spec/volume.ts';
import { milliValue } from '../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { StorageClass } from '../../api/storage/storage-class/kind.ts';
import type { MountFacts, StartFacts, Truth } from '../../components/node/images/conditions/condition-types.ts';
import { cleanPath, ownOptions, usesEntrypoint } from '../../components/node/images/conditions/start-paths.ts';
import { isWithin } from '../../components/node/images/configured-by.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { imageVariable } from '../../components/node/images/versions.ts';
import { type ContainerSettings, fileSourcesOf, settingsOf } from './container-settings.ts';
import { volumesFor } from './hazards/storage/claim-facts.ts';
import { isForOpenShift } from './openshift.ts';
import type { Surroundings } from './surroundings.ts';
import type { PlacedContainer, Workload } from './workload.ts';

export interface ManifestFacts extends StartFacts {
  readonly mounts: readonly ManifestMount[];
}

export interface ManifestMount extends MountFacts {
  readonly written: VolumeMount;
  readonly index: number;
  readonly isClaim: boolean;
}

interface Place {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  readonly around: Surroundings;
  readonly settings: ContainerSettings;
  readonly uid: number;
  readonly image: ImageDefinition;
}

/** Names of storage classes and provisioners whose volumes are folders, usually open to all users. */
const FOLDER_STORAGE = /local|host|nfs|manual|efs|file|cephfs|gluster|smb/i;

/** Undefined if the container runs another command than the program of its image. */
export function startFactsOf(
  image: ImageDefinition,
  workload: Workload,
  placed: PlacedContainer,
  around: Surroundings,
): ManifestFacts | undefined {
  const { container } = placed;
  const { command = [], securityContext: own, image: name = '' } = container;
  const settings = settingsOf(workload, placed, around);
  const words = settings.words.map(({ text, isSecret }) =>
    isSecret ? `${/^--?[\w.-]+=/.exec(text)?.[0] ?? ''}$(SECRET)` : text,
  );
  const options = ownOptions(image, words.slice(0, command.length), words.slice(command.length));
  if (options === undefined) return undefined;
  const uid = own?.runAsUser ?? workload.spec.securityContext?.runAsUser ?? image.user?.uid ?? 0;
  const limit = container.resources?.limits?.['memory'];
  const place = { workload, placed, around, settings, uid, image };
  return {
    name,
    options,
    usesEntrypoint: usesEntrypoint(command),
    isAfterScript: false,
    uid,
    hasGroups: workload.spec.securityContext?.fsGroup !== undefined,
    capabilities: own?.privileged === true ? undefined : own?.capabilities,
    isRootReadOnly: own?.readOnlyRootFilesystem === true,
    memoryLimitBytes: limit === undefined ? undefined : milliValue(limit) / 1000 || undefined,
    workingDir: container.workingDir ?? image.workingDir ?? '/',
    mounts: (container.volumeMounts ?? []).map((mount, index) => mountOf(mount, index, place)),
    variable(variable) {
      const setting = settings.variables.get(variable);
      // A path would appear in messages.
      if (setting !== undefined) return setting.isSecret && setting.text.startsWith('/') ? true : setting.text;
      const from = container.env?.findLast((each) => each.name === variable)?.valueFrom;
      if (from !== undefined)
        return (from.secretKeyRef ?? from.configMapKeyRef ?? from.fileKeyRef)?.optional === true ? undefined : true;
      const isComplete = settings.hasAllVariables || (container.envFrom ?? []).length === 0;
      return imageVariable(image, name, variable) ?? (isComplete ? '' : undefined);
    },
  };
}

function mountOf(written: VolumeMount, index: number, place: Place): ManifestMount {
  const { workload, placed, settings, uid } = place;
  const path = cleanPath(written.mountPath);
  const volume = workload.spec.volumes?.find(({ name }) => name === written.name);
  const templates = (valueAt(workload.object, ['spec', 'volumeClaimTemplates']) ??
    []) as readonly PersistentVolumeClaim[];
  const template = templates.find(({ metadata }) => metadata?.name === written.name);
  const isFilled = volume !== undefined && fileSourcesOf(volume).length > 0;
  const isKnown = isFilled && !settings.unknownMounts.includes(written.mountPath);
  const isEmptyDir = template === undefined && volume?.emptyDir !== undefined;
  // Another container may fill the volume, or change its owner.
  const isPrepared = workload.containers.some(
    (other) =>
      other !== placed &&
      other.role === 'init' &&
      other.container.volumeMounts?.some(({ name }) => name === written.name),
  );
  const onDisk = (): Truth =>
    !isPrepared && isNewDisk(template ?? claimOf(volume, place), place.around) ? 'likely' : undefined;
  const onNode = (): Truth =>
    !isPrepared && isNewHostFolder(volume, template ?? claimOf(volume, place), place.around) ? 'likely' : undefined;
  const { fsGroup, fsGroupChangePolicy } = workload.spec.securityContext ?? {};
  // At each mount, the kubelet gives the group rights for all files of a disk.
  const isOpenedToGroup = (file: string): Truth =>
    fsGroup !== undefined && fsGroupChangePolicy !== 'OnRootMismatch' && isPrivateFile(file, place.image) && onDisk();
  const isSplit = Boolean(written.subPath || written.subPathExpr);
  const replicas = Number(valueAt(workload.object, ['spec', 'replicas']) ?? 1);
  return {
    path,
    written,
    index,
    isClaim: template !== undefined || volume?.persistentVolumeClaim !== undefined,
    isReadOnly: () =>
      written.readOnly === true ||
      isFilled ||
      volume?.image !== undefined ||
      volume?.persistentVolumeClaim?.readOnly === true,
    isDenied: () =>
      uid !== 0 && !isEmptyDir && (onNode() ?? (fsGroup === undefined && !isForOpenShift(place.around) && onDisk())),
    isForeign: (file) => uid !== 0 && file === path && (isEmptyDir ? !isPrepared : (onNode() ?? onDisk())),
    isShared: (file) =>
      isKnown ? settings.files.has(file) && (fsGroup !== undefined || hasSharedMode(volume)) : isOpenedToGroup(file),
    exists: (file) => (isKnown ? [path, ...settings.files.keys()].some((each) => isWithin(each, file)) : undefined),
    read: (file) => (isKnown ? (settings.files.get(file)?.text ?? '') : undefined),
    filePaths: () => (isKnown ? [...settings.files.keys()].filter((file) => isWithin(file, path)) : []),
    dataAt: (folder) => ({
      isNew: isPrepared ? undefined : isEmptyDir || 'likely',
      isLocked:
        replicas > 1 && template === undefined && volume?.persistentVolumeClaim !== undefined && !written.subPathExpr,
      names: folder === path && !isSplit ? ['lost+found'] : [],
      hasNames: onDisk(),
    }),
  };
}

function isPrivateFile(file: string, { data }: ImageDefinition): boolean {
  return data?.privateFiles.some((name) => file.endsWith(`/${name}`)) === true;
}

/** Whether the node may create the folder itself. It then belongs to root, whatever `fsGroup` says. */
function isNewHostFolder(
  volume: Volume | undefined,
  claim: PersistentVolumeClaim | undefined,
  around: Surroundings,
): boolean {
  if (around.scope === 'cluster') return false;
  // A claim without a class may get the default one.
  const isStatic = claim?.spec !== undefined && (claim.spec.storageClassName ?? claim.spec.volumeName) !== undefined;
  const sources = isStatic
    ? volumesFor(claim, around)
        .slice(0, 20)
        .map(({ spec }) => spec.hostPath)
    : [volume?.hostPath];
  const isCreated = (source: unknown): boolean =>
    source !== undefined && ['', 'DirectoryOrCreate'].some((type) => type === (valueAt(source, ['type']) ?? ''));
  return sources.length > 0 && sources.every(isCreated);
}

function hasSharedMode(volume: Volume | undefined): boolean {
  const source = volume?.secret ?? volume?.configMap;
  return source !== undefined && source.items === undefined && ((source.defaultMode ?? 0o644) & 0o077) !== 0;
}

function claimOf(volume: Volume | undefined, { workload, around }: Place): PersistentVolumeClaim | undefined {
  const name = volume?.persistentVolumeClaim?.claimName;
  const { namespace } = workload.object.metadata;
  return name === undefined
    ? undefined
    : around.named<PersistentVolumeClaim>({ kind: 'PersistentVolumeClaim', namespace, name })[0];
}

/**
 * Whether a provisioner will probably answer the claim with a block disk. A cluster shows the real result, so it needs
 * no guess.
 */
function isNewDisk(claim: PersistentVolumeClaim | undefined, around: Surroundings): boolean {
  if (claim?.spec === undefined || around.scope === 'cluster') return false;
  const { storageClassName: name, volumeName, selector, dataSource, accessModes = [] } = claim.spec;
  if (name === '' || volumeName || selector || dataSource || accessModes.includes('ReadWriteMany')) return false;
  if (around.index(classesOfVolumes).has(name ?? '')) return false;
  const [storageClass] = around.named<StorageClass>({ kind: 'StorageClass', name: name ?? '' });
  return (
    !FOLDER_STORAGE.test(storageClass?.provisioner ?? name ?? '') &&
    storageClass?.provisioner.endsWith('no-provisioner') !== true
  );
}

function classesOfVolumes(around: Surroundings): ReadonlySet<string> {
  return new Set(around.ofKind<PersistentVolume>('PersistentVolume').map(({ spec }) => spec.storageClassName ?? ''));
}
