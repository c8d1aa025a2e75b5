// The rows of ConfigMaps, Secrets and storage. No sentence repeats a value of a ConfigMap or a Secret.
import { listed } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import type { Field } from '../field.ts';
import { bytes } from '../words/amounts.ts';
import { below, byValue, entryOf, evenIfEmpty, row, rowsOf } from './define.ts';

const BINDER: readonly Actor[] = ['persistent-volume-binder'];

function entry(f: Field, note: string, more: string): Sentences {
  if (f.kind === 'Secret' && f.isIn('data') && f.at(`/stringData/${f.key}`) !== undefined)
    return [
      'This value isn’t used, because stringData has the same key.',
      `${f.owner} takes the key ${f.key} from stringData, which wins over data.`,
    ];
  const users = f.others('key');
  const used = users.length === 0 ? '' : ` ${listed(users, 3)} ${users.length === 1 ? 'uses' : 'use'} it.`;
  return [`${note}${used}`, `${f.owner} stores this value under the key ${f.key}. ${more}${used}`];
}

const immutable = row(
  'immutable',
  ['kube-apiserver'],
  'card',
  byValue((f) => ({
    true: [
      'Nobody can change the data once the object exists.',
      `The API server rejects any change to the data of ${f.owner}.`,
    ],
    false: ['The data can be changed later.', `You can change the data of ${f.owner} later, as usual.`],
  })),
);

const SECRET_TYPES = {
  Opaque: 'can hold any keys that you like',
  'kubernetes.io/tls': 'holds a certificate in tls.crt, and its private key in tls.key',
  'kubernetes.io/dockerconfigjson': 'holds logins for image registries',
  'kubernetes.io/basic-auth': 'holds a user name, a password or both',
  'kubernetes.io/ssh-auth': 'holds a private key for SSH',
  'kubernetes.io/service-account-token': 'gets a long-lived token for a ServiceAccount',
};

const secretRows = [
  row('type', ['kube-apiserver'], 'card', (f) => {
    const purpose = entryOf(SECRET_TYPES, f.text);
    return purpose === undefined ? undefined : [`This Secret ${purpose}.`, `${f.owner} ${purpose}.`];
  }),
  evenIfEmpty(
    row('data.*', ['kubelet'], 'card', (f) =>
      entry(
        f,
        'This value is in base64, which anyone can decode.',
        'Base64 isn’t encryption, so keep this file private.',
      ),
    ),
  ),
  evenIfEmpty(
    row('stringData.*', ['kube-apiserver'], 'card', (f) =>
      entry(f, 'This value is in plain text, so keep the file private.', 'The API server moves it to data, in base64.'),
    ),
  ),
  immutable,
];

const ACCESS_MODES = {
  ReadWriteOnce: 'reading and writing on one node at a time',
  ReadOnlyMany: 'reading on many nodes at once',
  ReadWriteMany: 'reading and writing on many nodes at once',
  ReadWriteOncePod: 'reading and writing by a single pod',
};

function claim(f: Field): string {
  return f.kind === 'StatefulSet' ? `Each claim of ${f.owner}` : f.owner;
}

function accessMode(f: Field): Sentences | undefined {
  const ways = entryOf(ACCESS_MODES, f.text);
  if (ways === undefined) return undefined;
  return f.kind === 'PersistentVolume'
    ? [`It can be mounted for ${ways}.`, `${f.owner} can be mounted for ${ways}.`]
    : [`Ask for a volume for ${ways}.`, `${claim(f)} needs a volume for ${ways}.`];
}

const volumeRows = below('spec', [
  row('accessModes[]', BINDER, 'card', accessMode),
  row(
    'volumeMode',
    BINDER,
    'card',
    byValue((f) => ({
      Filesystem: [
        'Pods see the volume as a folder.',
        `${claim(f)} is for a file system, which a pod mounts as a folder.`,
      ],
      Block: ['Pods see the volume as a raw disk.', `${claim(f)} is for a raw block device, without a file system.`],
    })),
  ),
]);

const claimRows = below('spec', [
  row('resources.requests.storage', BINDER, 'facts', (f) => [
    `Ask for at least ${bytes(f.text)}.`,
    `${claim(f)} asks for a volume of at least ${bytes(f.text)}. It may get a larger one.`,
  ]),
  evenIfEmpty(
    row('storageClassName', ['persistent-volume-binder', 'csi-controller'], 'card', (f) =>
      f.text === ''
        ? [
            'Use an existing volume that has no class. Don’t create one.',
            `${claim(f)} binds only to a PersistentVolume without a class.`,
          ]
        : [
            `Ask for storage of the class ${f.text}${f.see('name')}.`,
            `${claim(f)} gets a volume of the class ${f.text}: an existing one, or a new one if the class can create it.`,
          ],
    ),
  ),
  row('volumeName', BINDER, 'card', (f) => [
    `Ask for exactly the PersistentVolume ${f.text}${f.see('name')}.`,
    `${claim(f)} can bind only to PersistentVolume ${f.text}.`,
  ]),
]);

const reclaimPolicy = byValue((f) => {
  const volume = f.kind === 'StorageClass' ? `a volume that ${f.owner} has created` : f.owner;
  return {
    Retain: [
      'When the claim is deleted, keep the volume and its data.',
      `If you delete the claim of ${volume}, the data stays until you remove it.`,
    ],
    Delete: [
      'When the claim is deleted, delete the volume and its data too.',
      `If you delete the claim of ${volume}, the volume and its data go too, if its driver can delete them.`,
    ],
  };
});

const persistentVolumeRows = below('spec', [
  row('capacity.storage', BINDER, 'card', (f) => [
    `Offer ${bytes(f.text)} to a claim.`,
    `${f.owner} says that it has ${bytes(f.text)}. Kubernetes uses that to match it with a claim.`,
  ]),
  row('storageClassName', BINDER, 'card', (f) => [
    `Offer it to claims that ask for the class ${f.text}.`,
    `${f.owner} binds only to a claim that asks for the class ${f.text}.`,
  ]),
  row('persistentVolumeReclaimPolicy', ['csi-controller'], 'card', reclaimPolicy),
  row('{hostPath,local}.path', ['kubelet'], 'card', (f) => [
    `The data is at ${f.text} on a node.`,
    `${f.owner} keeps its data at ${f.text} on a node, so the data doesn’t follow a pod to another one.`,
  ]),
]);

const storageClassRows = [
  row('provisioner', ['persistent-volume-binder', 'csi-controller'], 'none', (f) =>
    f.text === 'kubernetes.io/no-provisioner'
      ? [
          'Nothing creates these volumes. You must add them yourself.',
          `${f.owner} creates no volumes, so its claims wait for ones that you add.`,
        ]
      : [
          `The driver ${f.text} creates the volumes.`,
          `${f.owner} leaves new volumes to the driver ${f.text}, which must be installed.`,
        ],
  ),
  row('parameters.*', [], 'none', (f) => [
    'This setting is for the driver, which decides what it means.',
    `${f.owner} passes the setting ${f.key} to its driver, for each new volume.`,
  ]),
  row('reclaimPolicy', ['csi-controller'], 'none', reclaimPolicy),
  row(
    'volumeBindingMode',
    ['persistent-volume-binder', 'kube-scheduler'],
    'none',
    byValue((f) => ({
      Immediate: [
        'Find or create a volume as soon as a claim exists.',
        `A claim of ${f.owner} gets its volume without waiting for a pod.`,
      ],
      WaitForFirstConsumer: [
        'Wait until a pod needs the claim, so that the volume suits its node.',
        `A claim of ${f.owner} stays Pending until a pod uses it.`,
      ],
    })),
  ),
  row(
    'allowVolumeExpansion',
    ['kube-apiserver'],
    'none',
    byValue((f) => ({
      true: ['A claim may ask for more space later.', `You may enlarge a claim of ${f.owner} later.`],
      false: ['A claim can’t grow later.', `The API server rejects attempts to enlarge a claim of ${f.owner}.`],
    })),
  ),
];

export const dataRows: readonly Row[] = [
  ...rowsOf(
    ['ConfigMap'],
    [
      evenIfEmpty(
        row('data.*', ['kubelet'], 'card', (f) =>
          entry(f, `Store this text under the key ${f.key}.`, 'A pod can read it as a variable or as a file.'),
        ),
      ),
      immutable,
    ],
  ),
  ...rowsOf(['Secret'], secretRows),
  ...rowsOf(['PersistentVolumeClaim', 'PersistentVolume'], volumeRows),
  ...rowsOf(['PersistentVolumeClaim'], claimRows),
  ...rowsOf(['PersistentVolume'], persistentVolumeRows),
  ...rowsOf(['StorageClass'], storageClassRows),
  ...rowsOf(
    ['StatefulSet'],
    [
      row('spec.volumeClaimTemplates[].metadata.name', ['statefulset-controller'], 'line', (f) => {
        const first = `${f.text}-${f.name}-${Number(f.at('/spec/ordinals/start') ?? 0)}`;
        return [
          `Containers can mount it as ${f.text}${f.see('mount')}. The first claim is ${first}.`,
          `${f.owner} creates one claim for each pod, starting with ${first}. Its containers can mount it as ${f.text}.`,
        ];
      }),
    ],
  ),
];
