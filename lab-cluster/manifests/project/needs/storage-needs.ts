// Finds the StorageClasses, claims, volumes, drivers, file servers and folders of nodes that the files use and do not
// create.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { STAND_IN_HOST } from '../../../api/shared/object/stand-in.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { volumesByClass, volumesFor } from '../../application/hazards/storage/claim-facts.ts';
import type { FieldEdit } from '../../application/model-types.ts';
import { itemsAt } from '../release.ts';
import type { Need, StandIn, StandInManifest } from './need-types.ts';
import { replacedField, type Survey, textsAt } from './survey.ts';

/** Two provisioners that the simulated cloud serves. A folder is open to all users, and has no lost+found. */
const DISKS = 'disk.csi.cloud.lab';
const FOLDERS = 'k8s.io/minikube-hostpath';
const NO_PROVISIONER = 'kubernetes.io/no-provisioner';
const SHARED = /nfs|efs|file|cephfs|smb|gluster|rwx|shared|nas\b(?!.*(?:iscsi|nvme))/i;
const LOCAL = /local|host-?path|manual|zfs|^standard$/i;
const SIMULATED =
  /^(?:disk\.csi\.cloud\.lab|ebs\.csi\.aws\.com|pd\.csi\.storage\.gke\.io|disk\.csi\.azure\.com|k8s\.io\/minikube-hostpath)$/;
const OUTSIDE_SOURCES =
  'nfs csi local iscsi cephfs rbd glusterfs azureFile azureDisk awsElasticBlockStore gcePersistentDisk flexVolume hostPath'.split(
    ' ',
  );
const OF_SYSTEM = /^\/(?:$|(?:etc|dev|proc|sys|run|lib|usr|var\/(?:run|log))\b)/;
const EMPTY = { behaviour: 'that is empty', isInvented: true };

export function storageNeeds(survey: Survey): readonly Need[] {
  const { around, workloads } = survey;
  // Another volume would hide that Pod Security rejects the pod.
  const isForbidden = (object: KubeObject): boolean =>
    survey.application.mistakesOf(object).some(({ name }) => name.includes('pod-security'));
  const classes = survey.absent(
    'StorageClass',
    ({ wants: { name } }) => name !== '' && !around.index(volumesByClass).has(name),
  );
  const claims = survey.absent('PersistentVolumeClaim', ({ path }) => path.at(-1) === 'claimName');
  return [
    ...classes.map((absent) => ({ ...absent, standIn: classStandIn(absent.name) })),
    ...around.ofKind('StorageClass').flatMap(driverNeeds),
    ...claims.map((absent) => {
      const { kind, namespace, name } = absent;
      const spec = {
        accessModes: ['ReadWriteMany'],
        storageClassName: '',
        resources: { requests: { storage: '1Gi' } },
      };
      const claim = { apiVersion: 'v1', kind, metadata: { name, namespace }, spec };
      return { ...absent, standIn: { ...EMPTY, manifests: [claim, volumeFor(namespace, name, spec)] } };
    }),
    ...around.ofKind<PersistentVolumeClaim>('PersistentVolumeClaim').flatMap((claim) => claimNeeds(claim, survey)),
    ...around.ofKind('StatefulSet').flatMap((object) => templateNeeds(object, survey)),
    ...around.ofKind('PersistentVolume').flatMap((volume) => sourceNeeds(volume, ['spec'])),
    ...workloads
      .filter(({ object }) => !isForbidden(object))
      .flatMap(({ object, path, spec }) =>
        (spec.volumes ?? []).flatMap((_, index) => sourceNeeds(object, [...path, 'spec', 'volumes', index])),
      ),
  ];
}

/** The name tells what the real class probably gives. */
export function classStandIn(name: string, annotations: Readonly<Record<string, string>> = {}): StandIn {
  const { behaviour, ...fields } = storageLike(name);
  const rest = { allowVolumeExpansion: true, volumeBindingMode: 'WaitForFirstConsumer' };
  return {
    behaviour,
    manifests: [
      { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name, annotations }, ...fields, ...rest },
    ],
  };
}

function storageLike(name: string): {
  readonly behaviour: string;
  readonly provisioner: string;
  readonly parameters: object;
} {
  if (SHARED.test(name)) return { behaviour: 'that gives folders', provisioner: FOLDERS, parameters: {} };
  // Simplified: the pods of a folder stay in its zone, not on its node.
  if (LOCAL.test(name))
    return { behaviour: 'that gives local folders', provisioner: FOLDERS, parameters: { replication: 'zonal' } };
  return { behaviour: 'that gives disks', provisioner: DISKS, parameters: {} };
}

function driverNeeds(object: KubeObject): readonly Need[] {
  const [name = ''] = textsAt(object, 'provisioner');
  if (name === NO_PROVISIONER || SIMULATED.test(name)) return [];
  const { behaviour, ...fields } = storageLike(name);
  // The server stores no empty map, so it would reject a second apply with empty parameters as a change.
  const edits = Object.entries({ ...fields, allowedTopologies: [] }).map(
    ([key, value]): FieldEdit =>
      key === 'parameters' && Object.keys(value).length === 0
        ? { op: 'remove', path: [key] }
        : { op: 'set', path: [key], value },
  );
  return [
    { kind: 'storage driver', name, neededBy: [{ object, path: ['provisioner'], edits }], standIn: { behaviour } },
  ];
}

function claimNeeds(object: PersistentVolumeClaim, survey: Survey): readonly Need[] {
  const { around, application } = survey;
  const { volumeName, storageClassName = '', accessModes = [] } = object.spec;
  const [namespace, { name }] = [survey.namespaceOf(object), object.metadata];
  const links = application.linksOf(object);
  if (survey.isMistaken({ object, path: [] }) || links.some(({ state }) => state === 'broken')) return [];
  const manifests = [volumeFor(namespace, name, object.spec)];
  const need = (kind: string, field: Path, standIn: StandIn): readonly Need[] => [
    { kind, namespace, name, neededBy: [{ object, path: ['spec', ...field] }], standIn: { ...standIn, manifests } },
  ];
  const volumeLink = links.find(({ wants }) => wants.kind === 'PersistentVolume');
  if (volumeLink?.state === 'whole') return [];
  if (volumeLink !== undefined) return need('volume for the claim', volumeName ? ['volumeName'] : [], EMPTY);
  const source = ['dataSource', 'dataSourceRef'].find((field) => valueAt(object, ['spec', field, 'apiGroup']));
  if (source !== undefined) return need('data for the claim', [source], EMPTY);
  const [provisioner = storageClassName] = textsAt(
    around.named({ kind: 'StorageClass', name: storageClassName }),
    '*.provisioner',
  );
  const isReserved = volumesFor(object, around).some(({ spec }) => spec.claimRef?.name === name);
  const isShared = accessModes.some((mode) => mode.endsWith('Many')) || SHARED.test(provisioner);
  const isImpossible = application.mistakesOf(object).some(({ path }) => path.includes('accessModes'));
  return isShared && !isReserved && !isImpossible ? need('shared storage for the claim', ['accessModes'], {}) : [];
}

/** Each pod has a claim of its own, so one that is not shared does the same. */
function templateNeeds(object: KubeObject, survey: Survey): readonly Need[] {
  return itemsAt(object, ['spec', 'volumeClaimTemplates']).flatMap((template, index) => {
    const path = ['spec', 'volumeClaimTemplates', index, 'spec', 'accessModes'];
    const hasVolumes = textsAt(template, 'spec.storageClassName').some((name) =>
      survey.around.index(volumesByClass).has(name),
    );
    const isShared = textsAt(template, 'spec.accessModes.*').some((mode) => mode.endsWith('Many'));
    if (hasVolumes || !isShared || survey.isMistaken({ object, path })) return [];
    const name = `${textsAt(template, 'metadata.name')[0]}-${object.metadata.name}`;
    return [{ ...replacedField('shared storage for the claim', object, path, ['ReadWriteOnce']), name }];
  });
}

function volumeFor(namespace: string | undefined, name: string, claim: object): StandInManifest {
  const { volumeName, accessModes, storageClassName, volumeMode, resources } = claim as PersistentVolumeClaim['spec'];
  const nfs = { server: STAND_IN_HOST, path: `/${namespace}/${name}` };
  const spec = {
    capacity: resources?.requests,
    accessModes,
    storageClassName,
    volumeMode,
    claimRef: { namespace, name },
    nfs,
  };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeName || `stand-in.${namespace}.${name}` },
    spec,
  };
}

/** `at`: a volume of a pod, or the spec of a PersistentVolume. */
function sourceNeeds(object: KubeObject, at: Path): readonly Need[] {
  const volume = valueAt(object, at);
  const type = OUTSIDE_SOURCES.find((each) => valueAt(volume, [each]) !== undefined);
  if (type === undefined) return [];
  const field = (name: string): string => textsAt(volume, `${type}.${name}`)[0] ?? '';
  const isOfPod = object.kind !== 'PersistentVolume';
  const path = [...at, type];
  const need = (kind: string, name: string, edits: readonly FieldEdit[]): readonly Need[] => [
    { kind, name, neededBy: [{ object, path, edits }], standIn: EMPTY },
  ];
  const anyNode: FieldEdit = { op: 'remove', path: [...at, 'nodeAffinity'] };
  const isCreated = field('type').endsWith('OrCreate') || (field('type') === '' && OF_SYSTEM.test(field('path')));
  if (type === 'hostPath' && isCreated) return need('host path', field('path'), [anyNode]);
  if (type === 'hostPath' && !/^(?:Directory)?$/.test(field('type')))
    return need('host path', field('path'), [
      { op: 'set', path, value: { path: `/tmp/${STAND_IN_HOST}`, type: 'FileOrCreate' } },
    ]);
  const nfs = { server: STAND_IN_HOST, path: field('path') || `/${object.metadata.name}` };
  // Pod Security allows a pod's CSI volume, but not NFS.
  const [key, value] = isOfPod && type === 'csi' ? ['emptyDir', {}] : ['nfs', nfs];
  const edits: readonly FieldEdit[] = [{ op: 'remove', path }, anyNode, { op: 'set', path: [...at, key], value }];
  if (type === 'hostPath' || type === 'local') return need('host path', field('path'), edits);
  return type === 'nfs'
    ? need('NFS share', `${field('server')}:${field('path')}`, edits)
    : need('storage driver', field('driver') || type, edits);
}
