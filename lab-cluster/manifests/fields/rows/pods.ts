// The rows of a pod, which also serve the pod template of every workload.
import { listed, upperFirst } from '../../../base/text/phrases.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, sizeOf } from '../field.ts';
import { bytes, duration, isZero } from '../words/amounts.ts';
import { label } from '../words/selectors.ts';
import { annotationSentences } from './any-object.ts';
import { containerRows, KUBELET, optionalSource } from './containers.ts';
import { below, byValue, evenIfEmpty, type PartialRow, row, rowsOf } from './define.ts';
import { placementRows } from './placement.ts';
import { probeRows } from './probes.ts';
import { containerSecurityRows, podSecurityRows } from './security.ts';

function podLabel(f: Field): Sentences {
  const others = f.others('selector');
  const seen = others.length === 0 ? '' : ` ${listed(others, 3)} ${others.length === 1 ? 'looks' : 'look'} for it.`;
  return [
    `Give ${f.kind === 'Pod' ? 'the' : 'each'} pod this label.${seen}`,
    `${upperFirst(f.pod)} has the label ${label(f)}.${seen || ' Selectors find pods by their labels.'}`,
  ];
}

function dataKind(f: Field): string {
  return f.isIn('secret') ? 'Secret' : 'ConfigMap';
}

function dataVolume(f: Field): Sentences {
  const keys = sizeOf(f.at('items')) === 0 ? 'each key' : 'each listed key';
  return [
    `Turn ${keys} of ${dataKind(f)} ${f.text}${f.see('name')} into a file.`,
    `In ${f.pod}, this volume has a read-only file for ${keys} of ${dataKind(f)} ${f.text}.`,
  ];
}

const dataFileRows: readonly PartialRow[] = [
  row('items[].key', KUBELET, 'line', (f) => [
    `Take the key ${f.text}${f.see('key')}.`,
    `The key ${f.text} of the ${dataKind(f)} becomes the file ${f.textAt('path')}. Keys that aren’t listed get no file.`,
  ]),
  row('items[].path', KUBELET, 'line', (f) => [
    `Call its file ${f.text}.`,
    `In this volume, the file ${f.text} has the value of the key ${f.textAt('key')}.`,
  ]),
  row('optional', KUBELET, 'line', optionalSource),
];

const volumeRows = below('volumes[]', [
  row('name', KUBELET, 'line', (f) => [
    `Containers can mount this volume as ${f.text}${f.see('mount')}.`,
    `${upperFirst(f.pod)} has a volume called ${f.text}. A container sees it only if it mounts it.`,
  ]),
  row('emptyDir', KUBELET, 'card', (f) => [
    'It starts empty, and lasts only as long as the pod.',
    `${upperFirst(f.pod)} gets its own empty folder ${f.textAt('name')}. It survives a container’s restart, but goes with the pod.`,
  ]),
  row('emptyDir.medium', KUBELET, 'card', (f) =>
    f.text === 'Memory'
      ? [
          'Keep its files in memory, not on disk.',
          `The volume ${f.textAt('../name')} is in memory, so its files count as memory that the pod uses.`,
        ]
      : undefined,
  ),
  row('emptyDir.sizeLimit', KUBELET, 'card', (f) =>
    isZero(f.text)
      ? undefined
      : [
          `It may hold at most ${bytes(f.text)}.`,
          `The volume ${f.textAt('../name')} may hold at most ${bytes(f.text)}.`,
        ],
  ),
  row('configMap.name', KUBELET, 'line', dataVolume),
  row('secret.secretName', KUBELET, 'line', dataVolume),
  row('projected.sources[].{configMap,secret}.name', KUBELET, 'line', dataVolume),
  ...below('{configMap,secret,projected.sources[].configMap,projected.sources[].secret}', dataFileRows),
  row('{configMap,secret,projected}.defaultMode', KUBELET, 'card', (f) => {
    const mode = f.number.toString(8).padStart(3, '0');
    return [
      `Give the files the permissions ${mode} (octal, as in chmod).`,
      `The files in the volume ${f.textAt('../name')} get the permissions ${mode} (octal) by default.`,
    ];
  }),
  row('persistentVolumeClaim.claimName', ['kube-scheduler', 'kubelet'], 'line', (f) => [
    `Use the storage of PersistentVolumeClaim ${f.text}${f.see('name')}.`,
    `${upperFirst(f.pod)} uses the storage of PersistentVolumeClaim ${f.text}, so the files there outlive the pod.`,
  ]),
  row(
    'persistentVolumeClaim.readOnly',
    KUBELET,
    'line',
    byValue((f) => ({
      true: [
        'Containers can read this storage, but not change it.',
        `In ${f.pod}, the storage of the claim ${f.textAt('claimName')} is read-only.`,
      ],
      false: [
        'Leave it to each mount whether it’s read-only.',
        `In ${f.pod}, each mount of ${f.textAt('claimName')} decides whether it’s read-only.`,
      ],
    })),
  ),
  row('hostPath.path', KUBELET, 'card', (f) => [
    `Use ${f.text} on the node itself. Each node has its own.`,
    `${upperFirst(f.pod)} uses ${f.text} of its node. On another node, it won’t find the same files.`,
  ]),
  row('hostPath.type', KUBELET, 'card', (f) => {
    const thing = f.text
      .replace('OrCreate', '')
      .replace('Device', ' device')
      .replace('Char', 'character')
      .toLowerCase();
    const rule = f.text.endsWith('OrCreate')
      ? `is created as an empty ${thing} if it’s missing`
      : `must already exist as a ${thing}`;
    return [`The path ${rule}.`, `On the node, ${f.textAt('path')} ${rule}.`];
  }),
]);

const restartPolicy = byValue((f) => ({
  Always: [
    'Restart a main container whenever it ends, even after success.',
    `In ${f.pod}, the kubelet restarts a main container whenever it ends.`,
  ],
  OnFailure: [
    'Restart a main container only if it fails.',
    `In ${f.pod}, the kubelet restarts a container that fails, in the same pod.`,
  ],
  Never: f.kind.endsWith('Job')
    ? [
        'Don’t restart a main container. A retry gets a new pod.',
        `A failed pod of ${f.owner} stays failed. If the Job retries, it creates a new pod.`,
      ]
    : ['Don’t restart a main container that ends.', `When a main container of ${f.owner} ends, it stays stopped.`],
}));

function sharedWithNode(what: string): Row['sentences'] {
  return byValue((f) => ({
    true: [
      `Share the node’s ${what}.`,
      `${upperFirst(f.pod)} shares the ${what} of its node, instead of having its own.`,
    ],
    false: [`Don’t share the node’s ${what}.`, `${upperFirst(f.pod)} has its own ${what}, as usual.`],
  }));
}

const specRows = [
  row('restartPolicy', KUBELET, 'pods', restartPolicy),
  row('terminationGracePeriodSeconds', ['kube-apiserver', 'kubelet'], 'pods', (f) =>
    f.number <= 0
      ? [
          'Give the pod no time to shut down cleanly.',
          `${upperFirst(f.pod)} gets no time to finish its work when it’s deleted.`,
        ]
      : [
          `Give the pod up to ${duration(f.number)} to shut down before it’s killed.`,
          `${upperFirst(f.pod)} gets ${duration(f.number)} to finish when it’s deleted. Any program that still runs is then killed.`,
        ],
  ),
  row('activeDeadlineSeconds', KUBELET, 'pods', (f) => [
    `Stop the pod if it runs for more than ${duration(f.number)}.`,
    `${upperFirst(f.pod)} is stopped and marked as failed if it still runs after ${duration(f.number)}.`,
  ]),
  row('serviceAccountName', ['kube-apiserver', 'kubelet'], 'line', (f) => [
    `Use ServiceAccount ${f.text}${f.see('name')} as the pod’s identity.`,
    `${upperFirst(f.pod)} runs as ServiceAccount ${f.text}. That decides what it may do in the Kubernetes API.`,
  ]),
  row(
    'automountServiceAccountToken',
    ['kube-apiserver'],
    'card',
    byValue((f) => ({
      true: [
        'Give the containers a token for the Kubernetes API.',
        `${upperFirst(f.pod)} gets the token of its ServiceAccount as a file.`,
      ],
      false: [
        'Don’t add the usual token for the Kubernetes API.',
        `${upperFirst(f.pod)} starts without its ServiceAccount’s token, unless a volume adds one.`,
      ],
    })),
  ),
  row('imagePullSecrets[].name', KUBELET, 'line', (f) => [
    `Log in to the image registry with Secret ${f.text}${f.see('name')}.`,
    `To pull private images for ${f.pod}, the node uses the login in Secret ${f.text}.`,
  ]),
  row('serviceAccount', [], 'line', (f) => [
    'This is an old name for serviceAccountName.',
    `${upperFirst(f.pod)} runs as ServiceAccount ${f.textAt('serviceAccountName') || f.text}. This field is an old name for serviceAccountName.`,
  ]),
  row(
    'enableServiceLinks',
    KUBELET,
    'card',
    byValue((f) => ({
      true: [
        'Add variables with the addresses of the namespace’s Services.',
        `${upperFirst(f.pod)} gets variables for the Services that exist when it starts.`,
      ],
      false: [
        'Add no variables for the namespace’s Services.',
        `${upperFirst(f.pod)} gets no variables for the Services of its namespace. DNS still finds them.`,
      ],
    })),
  ),
  row('hostname', KUBELET, 'card', (f) =>
    f.kind === 'StatefulSet' || f.at('../../completionMode') === 'Indexed' || f.at('hostNetwork') === true
      ? undefined
      : [`Inside the pod, the host name is ${f.text}.`, `The programs in ${f.pod} see ${f.text} as their host name.`],
  ),
  row('hostNetwork', KUBELET, 'card', sharedWithNode('IP address and ports')),
  row('hostPID', KUBELET, 'card', sharedWithNode('list of processes')),
  row(
    'dnsPolicy',
    KUBELET,
    'card',
    byValue((f) => {
      const cluster: Sentences = [
        'Look up names with the cluster’s DNS.',
        `${upperFirst(f.pod)} asks the cluster’s DNS server, so it can find Services by name.`,
      ];
      const node: Sentences = [
        'Look up names as the node does.',
        `${upperFirst(f.pod)} uses its node’s DNS settings, which usually don’t know Services.`,
      ];
      return {
        ClusterFirst: f.at('hostNetwork') === true ? node : cluster,
        ClusterFirstWithHostNet: cluster,
        Default: node,
        None: [
          'Use only the DNS settings in dnsConfig.',
          `${upperFirst(f.pod)} gets all its DNS settings from dnsConfig.`,
        ],
      };
    }),
  ),
  ...below('{containers,initContainers}[]', [...containerRows, ...probeRows, ...containerSecurityRows]),
  ...podSecurityRows,
  ...placementRows,
  ...volumeRows,
];

export const podRows: readonly Row[] = rowsOf(
  ['Pod'],
  [
    evenIfEmpty(row('metadata.labels.*', ['endpointslice-controller'], 'labels', podLabel)),
    evenIfEmpty(row('metadata.annotations.*', [], 'pods', (f) => annotationSentences(f, f.pod))),
    row('metadata.name', [], 'name', (f) => [
      'This name isn’t used. Each pod gets a name of its own.',
      `${f.owner} names its pods itself, whatever the template says.`,
    ]),
    ...below('spec', specRows),
  ],
);
