// Describes ConfigMaps, Secrets, volumes, claims and their classes.
import { decodedLength, latinOfBase64 } from '../../../base/text/base64.ts';
import { type Describer, type Lines, readList } from './describer.ts';
import type { Fields } from './fields.ts';
import {
  column,
  created,
  head,
  indented,
  labelsAndAnnotations,
  names,
  optional,
  pairs,
  section,
  statusLine,
  timedConditions,
} from './lines.ts';
import { accessModes, sourceLines } from './volumes.ts';

export const storageDescribers: readonly Describer[] = [
  {
    kind: 'ConfigMap',
    lines: (map) => [
      ...head(map),
      '\nData\n====',
      ...map.entries('data').map(([key, value]) => `${key}:\n----\n${value}\n`),
      '\nBinaryData\n====',
      ...map.entries('binaryData').map(([key, value]) => `${key}: ${decodedLength(value)} bytes`),
      '',
    ],
  },
  {
    kind: 'Secret',
    omitsEvents: true,
    lines(secret) {
      const isToken = (key: string): boolean =>
        key === 'token' && secret.text('type') === 'kubernetes.io/service-account-token';
      return [
        ...head(secret),
        `\nType:\t${secret.text('type')}`,
        '\nData\n====',
        ...secret
          .entries('data')
          .map(([key, value]) => `${key}:\t${isToken(key) ? latinOfBase64(value) : `${decodedLength(value)} bytes`}`),
      ];
    },
  },
  {
    kind: 'PersistentVolume',
    lines(volume, nowMs) {
      const spec = volume.at('spec');
      return [
        ...head(volume),
        `Finalizers:\t${volume.text('metadata.finalizers', '[]')}`,
        `StorageClass:\t${spec.text('storageClassName')}`,
        statusLine(volume, nowMs),
        `Claim:\t${spec.has('claimRef') ? `${spec.text('claimRef.namespace')}/${spec.text('claimRef.name')}` : ''}`,
        `Reclaim Policy:\t${spec.text('persistentVolumeReclaimPolicy')}`,
        `Access Modes:\t${accessModes(spec, 'accessModes')}`,
        ...optional('VolumeMode', spec.text('volumeMode')),
        `Capacity:\t${spec.text('capacity.storage')}`,
        ...affinityLines(spec.list('nodeAffinity.required.nodeSelectorTerms')),
        `Message:\t${volume.text('status.message')}`,
        'Source:',
        ...sourceLines(spec),
      ];
    },
  },
  {
    kind: 'PersistentVolumeClaim',
    *lines(claim, nowMs) {
      const isUser = (pod: Fields): boolean =>
        pod
          .list('spec.volumes')
          .some(
            (volume) =>
              (volume.has('ephemeral')
                ? `${pod.name}-${volume.text('name')}`
                : volume.text('persistentVolumeClaim.claimName')) === claim.name,
          );
      const users = (yield* readList('pods', claim.namespace)).filter(isUser);
      const source = claim.at('spec.dataSource');
      return [
        ...names(claim),
        `StorageClass:\t${claim.text('spec.storageClassName')}`,
        statusLine(claim, nowMs),
        `Volume:\t${claim.text('spec.volumeName')}`,
        ...labelsAndAnnotations(claim),
        `Finalizers:\t${claim.text('metadata.finalizers', '[]')}`,
        `Capacity:\t${claim.text('status.capacity.storage', claim.has('spec.volumeName') ? '0' : '')}`,
        `Access Modes:\t${accessModes(claim, 'status.accessModes')}`,
        ...optional('VolumeMode', claim.text('spec.volumeMode')),
        ...section('DataSource', [
          ...optional('APIGroup', source.text('apiGroup')),
          ...optional('Kind', source.text('kind')),
          ...optional('Name', source.text('name')),
        ]),
        ...column(
          'Used By',
          users.map((pod) => pod.name),
        ),
        ...timedConditions(claim, 'lastProbeTime'),
      ];
    },
  },
  {
    kind: 'StorageClass',
    lines(storageClass) {
      const options = storageClass.texts('mountOptions');
      const isDefault =
        storageClass.entry('metadata.annotations', 'storageclass.kubernetes.io/is-default-class') === 'true';
      const expansion = storageClass.flag('allowVolumeExpansion') ? 'True' : 'False';
      const topologies = storageClass.list('allowedTopologies').flatMap((term, at) =>
        column(
          `Term ${at}`,
          term.list('matchLabelExpressions').map((one) => `${one.text('key')} in [${one.texts('values').join(', ')}]`),
        ),
      );
      return [
        `Name:\t${storageClass.name}`,
        `IsDefaultClass:\t${isDefault ? 'Yes' : 'No'}`,
        `Annotations:\t${pairs(storageClass, 'metadata.annotations').join(',') || '<none>'}`,
        `Provisioner:\t${storageClass.text('provisioner')}`,
        `Parameters:\t${pairs(storageClass, 'parameters').join(',') || '<none>'}`,
        `AllowVolumeExpansion:\t${storageClass.has('allowVolumeExpansion') ? expansion : '<unset>'}`,
        ...(options.length === 0 ? ['MountOptions:\t<none>'] : section('MountOptions', options)),
        ...optional('ReclaimPolicy', storageClass.text('reclaimPolicy')),
        ...optional('VolumeBindingMode', storageClass.text('volumeBindingMode')),
        ...(topologies.length === 0 ? [] : ['AllowedTopologies:\t', ...indented(topologies)]),
      ];
    },
  },
  {
    kind: 'CSINode',
    lines(node) {
      const drivers = node
        .list('spec.drivers')
        .flatMap((driver) =>
          section(driver.text('name'), [
            `Node ID:\t${driver.text('nodeID')}`,
            ...section('Allocatables', optional('Count', driver.text('allocatable.count'))),
            ...optional('Topology Keys', driver.text('topologyKeys')),
          ]),
        );
      return [...head(node), created(node), 'Spec:', ...indented(section('Drivers', drivers))];
    },
  },
];

function affinityLines(terms: readonly Fields[]): Lines {
  if (terms.length === 0) return ['Node Affinity:\t<none>'];
  const requirement = (one: Fields): string =>
    `${one.text('key')} ${one.text('operator').toLowerCase()}${one.has('values') ? ` [${one.texts('values').join(', ')}]` : ''}`;
  return [
    'Node Affinity:\t',
    '  Required Terms:\t',
    ...terms.flatMap((term, at) => column(`    Term ${at}`, term.list('matchExpressions').map(requirement))),
  ];
}
