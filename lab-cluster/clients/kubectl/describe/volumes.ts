// Describes the sources of volumes, in pods and in PersistentVolumes.
// Simplified: the volumes of particular storage products, such as iSCSI, are described as `<unknown>`.
import type { Lines } from './describer.ts';
import type { Fields } from './fields.ts';
import { column, indented, labelsAndAnnotations, pairs } from './lines.ts';

const ACCESS_MODES = { ReadWriteOnce: 'RWO', ReadOnlyMany: 'ROX', ReadWriteMany: 'RWX', ReadWriteOncePod: 'RWOP' };

const SOURCES: Readonly<Record<string, (source: Fields) => Lines>> = {
  hostPath: (source) => [
    'Type:\tHostPath (bare host directory volume)',
    `Path:\t${source.text('path')}`,
    `HostPathType:\t${source.has('type') ? source.text('type') : '<none>'}`,
  ],
  emptyDir: (source) => [
    "Type:\tEmptyDir (a temporary directory that shares a pod's lifetime)",
    `Medium:\t${source.text('medium')}`,
    `SizeLimit:\t${source.text('sizeLimit', '<unset>')}`,
  ],
  secret: (source) => [
    'Type:\tSecret (a volume populated by a Secret)',
    `SecretName:\t${source.text('secretName')}`,
    `Optional:\t${source.flag('optional')}`,
  ],
  configMap: (source) => [
    'Type:\tConfigMap (a volume populated by a ConfigMap)',
    `Name:\t${source.text('name')}`,
    `Optional:\t${source.flag('optional')}`,
  ],
  persistentVolumeClaim: (source) => [
    'Type:\tPersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    `ClaimName:\t${source.text('claimName')}`,
    `ReadOnly:\t${source.flag('readOnly')}`,
  ],
  nfs: (source) => [
    'Type:\tNFS (an NFS mount that lasts the lifetime of a pod)',
    `Server:\t${source.text('server')}`,
    `Path:\t${source.text('path')}`,
    `ReadOnly:\t${source.flag('readOnly')}`,
  ],
  local: (source) => [
    'Type:\tLocalVolume (a persistent volume backed by local storage on a node)',
    `Path:\t${source.text('path')}`,
  ],
  downwardAPI: (source) => [
    'Type:\tDownwardAPI (a volume populated by information about the pod)',
    'Items:',
    ...source
      .list('items')
      .map(
        (item) =>
          `  ${item.text('fieldRef.fieldPath') || item.text('resourceFieldRef.resource')} -> ${item.text('path')}`,
      ),
  ],
  projected: (source) => [
    'Type:\tProjected (a volume that contains injected data from multiple sources)',
    ...source.list('sources').flatMap(projectedLines),
  ],
  image: (source) => [
    'Type:\tImage (a container image or OCI artifact)',
    `Reference:\t${source.text('reference')}`,
    `PullPolicy:\t${source.text('pullPolicy')}`,
  ],
  ephemeral: (source) => {
    const claim = source.at('volumeClaimTemplate');
    return [
      'Type:\tEphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
      `StorageClass:\t${claim.text('spec.storageClassName')}`,
      `Volume:\t${claim.text('spec.volumeName')}`,
      ...labelsAndAnnotations(claim).map(shifted),
      'Capacity:\t',
      'Access Modes:\t',
      `VolumeMode:\t${claim.text('spec.volumeMode')}`,
    ];
  },
  csi: (source) => [
    'Type:\tCSI (a Container Storage Interface (CSI) volume source)',
    `Driver:\t${source.text('driver')}`,
    `FSType:\t${source.text('fsType')}`,
    ...(source.has('volumeHandle') ? [`VolumeHandle:\t${source.text('volumeHandle')}`] : []),
    `ReadOnly:\t${source.flag('readOnly')}`,
    ...column('VolumeAttributes', pairs(source, 'volumeAttributes')).map(shifted),
  ],
};

/** `margin` is two spaces in a pod template. */
export function volumeLines(spec: Fields, margin = ''): Lines {
  const volumes = spec.list('volumes');
  if (volumes.length === 0) return [`${margin}Volumes:\t<none>`];
  return [
    `${margin}Volumes:`,
    ...volumes.flatMap((volume) => [`${margin === '' ? '  ' : '   '}${volume.text('name')}:`, ...sourceLines(volume)]),
  ];
}

export function sourceLines(volume: Fields): Lines {
  const [type, describe] = Object.entries(SOURCES).find(([name]) => volume.has(name)) ?? [];
  return type === undefined || describe === undefined ? ['  <unknown>'] : indented(describe(volume.at(type)), '    ');
}

export function accessModes(object: Fields, path: string): string {
  return Object.entries(ACCESS_MODES)
    .flatMap(([mode, short]) => (object.texts(path).includes(mode) ? [short] : []))
    .join(',');
}

/** kubectl indents the values of these lists a second time. */
function shifted(line: string): string {
  return line.replace('\t', '\t    ');
}

function projectedLines(source: Fields): Lines {
  if (source.has('secret'))
    return [`SecretName:\t${source.text('secret.name')}`, `Optional:\t${source.flag('secret.optional')}`];
  if (source.has('configMap'))
    return [`ConfigMapName:\t${source.text('configMap.name')}`, `Optional:\t${source.flag('configMap.optional')}`];
  if (source.has('serviceAccountToken'))
    return [`TokenExpirationSeconds:\t${source.number('serviceAccountToken.expirationSeconds')}`];
  return source.has('downwardAPI') ? ['DownwardAPI:\ttrue'] : [];
}
