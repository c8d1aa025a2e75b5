// The rows of a container: its image, command, ports, variables, resources and mounts. Commands, arguments and
// variables often hold passwords, so no sentence repeats their values.
import { splitRegistry } from '../../../api/core/pod/image-reference.ts';
import { upperFirst } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Sentences } from '../field-types.ts';
import { type Field, itemsOf, textOf } from '../field.ts';
import { amountOf, isZero } from '../words/amounts.ts';
import { below, byValue, entryOf, evenIfEmpty, type PartialRow, row } from './define.ts';

export const KUBELET: readonly Actor[] = ['kubelet'];

function name(f: Field): Sentences {
  if (!f.isIn('initContainers'))
    return [
      `Call this container ${f.text}, as in kubectl logs POD -c ${f.text}.`,
      `${upperFirst(f.pod)} has a container called ${f.text}. The name is yours to choose, and needn’t match the image.`,
    ];
  return f.at('restartPolicy') === 'Always'
    ? [
        `The sidecar ${f.text} starts before the main containers, and keeps running.`,
        `In ${f.pod}, the sidecar ${f.text} starts before the main containers, and then runs beside them.`,
      ]
    : [
        `The init container ${f.text} must succeed before the main containers start.`,
        `In ${f.pod}, the init container ${f.text} must finish successfully before the main containers start.`,
      ];
}

function image(f: Field): Sentences | undefined {
  const [, repository, tag, digest] = /^([\w.:/-]+?)(?::([\w.-]+))?(@\w+:\w+)?$/.exec(String(f.value)) ?? [];
  if (repository === undefined) return undefined;
  const { registry, path } = splitRegistry(repository);
  const what = textOf(registry === 'docker.io' ? path.replace(/^library\//, '') : path);
  const source = registry === 'docker.io' ? 'Docker Hub' : textOf(registry);
  const from = f.at('imagePullPolicy') === 'Never' ? 'the node’s own images' : source;
  const isLatest = tag === undefined || tag === 'latest';
  const named = `${/^v?\d/.test(textOf(tag)) ? 'version' : 'with the tag'} ${textOf(tag)}`;
  const tagged = isLatest ? 'in whichever version has the tag latest' : named;
  const version = digest === undefined ? tagged : 'in exactly the build with this digest';
  // Such a name is often that of an image that the user has built and loaded.
  const mayBeLoaded = registry === 'docker.io' && !what.includes('/') && f.at('imagePullPolicy') === 'IfNotPresent';
  return [
    mayBeLoaded
      ? `Run ${what}, ${version}. A node that lacks it asks ${from}.`
      : `Run ${what}, ${version}, from ${from}.`,
    `${upperFirst(f.container)} runs the image ${what} from ${from}, ${version}.`,
  ];
}

/** The first word of a command, if it is plainly the name of a program. */
export function programOf(command: unknown): string | undefined {
  const first = textOf(itemsOf(command)[0]);
  return /^[\w./-]+$/.test(first) ? first : undefined;
}

/** For one item of a command or of its arguments. `words` is the whole command line, as far as the file has it. */
export function wordNote(words: readonly unknown[], index: number): string {
  const program = programOf(words);
  const isShell = /(?:^|\/)(?:ba|a|da|z)?sh$/.test(program ?? '') && /^-[a-z]*c[a-z]*$/.test(String(words[1]));
  if (index === 0) return 'This is the program to run.';
  if (isShell && index === 1) return 'Tell the shell to run a script that follows.';
  if (isShell && index === 2 && !String(words[2]).startsWith('-')) return 'This is the script that the shell runs.';
  return `Pass this to ${program ?? 'the program'} as one argument.`;
}

function commandWord(f: Field): Sentences {
  const [command, args] = [itemsOf(f.inContainer('command')), itemsOf(f.inContainer('args'))];
  const index = Number(f.key) + (f.isIn('args') ? command.length : 0);
  const note = command.length === 0 ? 'This is one word of the command line.' : wordNote([...command, ...args], index);
  return [note, `${note} It’s part of the command line of ${f.container}, and Kubernetes doesn’t split it at spaces.`];
}

const startRows = [
  row('name', KUBELET, 'card', name),
  row('image', KUBELET, 'images', image),
  row(
    'imagePullPolicy',
    KUBELET,
    'images',
    byValue((f) => ({
      Always: [
        'Ask the registry for the image each time the container starts.',
        `Each time ${f.container} starts, its node checks the image with the registry, and downloads what it lacks.`,
      ],
      IfNotPresent: [
        'Pull the image only if the node doesn’t have it yet.',
        `A node that already has the image of ${f.container} uses its copy, even if the tag has moved since.`,
      ],
      Never: [
        'Never pull the image. It must already be on the node.',
        `${upperFirst(f.container)} can start only on a node that already has its image.`,
      ],
    })),
  ),
  row('command', KUBELET, 'card', (f) => {
    const program = programOf(f.value) ?? 'this command';
    return itemsOf(f.value).length === 0
      ? undefined
      : [
          `Run ${program} instead of the image’s own command.`,
          `${upperFirst(f.container)} runs ${program}. That replaces both ENTRYPOINT and CMD of the image.`,
        ];
  }),
  row('args', KUBELET, 'card', (f) => {
    if (itemsOf(f.value).length === 0) return undefined;
    const program = programOf(f.at('command')) ?? 'the command';
    return itemsOf(f.at('command')).length > 0
      ? [`Pass these arguments to ${program}.`, `${upperFirst(f.container)} adds these arguments to its command.`]
      : [
          'Use these instead of the image’s default arguments.',
          `In ${f.container}, these replace CMD of the image. They follow its ENTRYPOINT, if it has one.`,
        ];
  }),
  row('{command,args}[]', KUBELET, 'card', commandWord),
  row('workingDir', KUBELET, 'card', (f) => [
    `Start the program in the folder ${f.text}.`,
    `The program of ${f.container} starts in the folder ${f.text}.`,
  ]),
  row(
    'stdin',
    KUBELET,
    'card',
    byValue((f) => ({
      true: [
        'Keep standard input open, so that you can attach and type.',
        `${upperFirst(f.container)} keeps its standard input open for kubectl attach.`,
      ],
    })),
  ),
  row(
    'tty',
    KUBELET,
    'card',
    byValue((f) => ({
      true: [
        'Give the program a terminal.',
        `${upperFirst(f.container)} gets a terminal, as an interactive shell needs.`,
      ],
    })),
  ),
  row('terminationMessagePath', KUBELET, 'card', (f) => [
    `The program can leave a final message in ${f.text}.`,
    `When ${f.container} ends, the text in ${f.text} appears in the pod’s status.`,
  ]),
  row(
    'terminationMessagePolicy',
    KUBELET,
    'card',
    byValue((f) => ({
      File: [
        'Read the final message only from the termination message file.',
        `When ${f.container} ends, its status shows only what it wrote to its termination message file.`,
      ],
      FallbackToLogsOnError: [
        'If it fails without a final message, show the end of its log.',
        `If ${f.container} fails and leaves no final message, its status shows the end of its log.`,
      ],
    })),
  ),
  row('restartPolicy', KUBELET, 'card', (f) =>
    f.isIn('initContainers') && f.text === 'Always'
      ? [
          'This makes it a sidecar, which keeps running.',
          `${upperFirst(f.container)} is a sidecar: the others don’t wait for it to end.`,
        ]
      : undefined,
  ),
];

const portRows = below('ports[]', [
  row('containerPort', ['endpointslice-controller'], 'ports', (f) => [
    `Declare the program’s port, ${f.text}. This doesn’t open it.`,
    `This says that ${f.container} listens on port ${f.text}. The program chooses its own port, so make sure that the two match.`,
  ]),
  row('name', ['endpointslice-controller'], 'ports', (f) => {
    const called = `Port ${f.textAt('containerPort')} of ${f.container} is called ${f.text}`;
    if (f.isIn('initContainers') && f.inContainer('restartPolicy') !== 'Always')
      return [`Call this port ${f.text}.`, `${called}. Services ignore the ports of an ordinary init container.`];
    return [
      `Services and probes can say ${f.text} instead of ${f.textAt('containerPort')}.`,
      `${called}, so Services and probes can use that name.`,
    ];
  }),
  row('protocol', ['endpointslice-controller'], 'ports', (f) => [
    `This port is for ${f.text}.`,
    `Port ${f.textAt('containerPort')} of ${f.container} is declared for ${f.text}.`,
  ]),
  row('hostPort', ['kube-scheduler', 'kubelet'], 'ports', (f) =>
    f.number === 0
      ? undefined
      : [
          `Also use port ${f.text} of the node, so only one such pod fits on each node.`,
          `Port ${f.text} of the node leads to port ${f.textAt('containerPort')} of ${f.container}. So two such pods can’t share a node.`,
        ],
  ),
]);

const POD_FACTS = {
  'metadata.name': 'the pod’s name',
  'metadata.namespace': 'the pod’s namespace',
  'metadata.uid': 'the pod’s unique ID',
  'spec.nodeName': 'the name of the pod’s node',
  'spec.serviceAccountName': 'the name of the pod’s ServiceAccount',
  'status.podIP': 'the pod’s IP address',
  'status.hostIP': 'the IP address of the pod’s node',
};

function sourceKind(f: Field): string {
  return f.isIn('secretKeyRef') || f.isIn('secretRef') || f.isIn('secret') ? 'Secret' : 'ConfigMap';
}

export const optionalSource = byValue((f) => {
  const missing = `the ${sourceKind(f)}${f.at('key') === undefined ? '' : ' or its key'} is missing`;
  return {
    true: [`Start even if ${missing}.`, `${upperFirst(f.pod)} starts even if ${missing}.`],
    false: [`Don’t start while ${missing}.`, `${upperFirst(f.pod)} has to wait while ${missing}.`],
  };
});

const variableRows = [
  ...below('env[]', [
    row('name', KUBELET, 'card', (f) => [
      `Give the program the environment variable ${f.text}.`,
      `${upperFirst(f.container)} starts with the environment variable ${f.text}. What it means is up to the program.`,
    ]),
    evenIfEmpty(
      row('value', KUBELET, 'card', (f) => {
        const [service] = f.others('name');
        const names = service === undefined ? '' : ` It points to ${service}${f.see('name')}.`;
        const value = f.text === '' ? 'an empty string' : 'this value';
        const hasReference = /(?<!\$)\$\([\w.-]+\)/.test(String(f.value));
        const filled = hasReference ? ' Kubernetes fills in each $(NAME) that is defined earlier.' : '';
        return [
          `Set ${f.textAt('name')} to ${value}.${filled}${names}`,
          `${upperFirst(f.container)} gets ${value} in its variable ${f.textAt('name')}.${filled}${names}`,
        ];
      }),
    ),
    ...below('valueFrom.{configMapKeyRef,secretKeyRef}', [
      row('name', KUBELET, 'line', (f) => [
        `Take the value from ${sourceKind(f)} ${f.text}${f.see('name')}.`,
        `${upperFirst(f.container)} gets ${f.textAt('../../name')} from ${sourceKind(f)} ${f.text}, which must be in the same namespace.`,
      ]),
      row('key', KUBELET, 'line', (f) => [
        `Use the value of its key ${f.text}${f.see('key')}.`,
        `${f.textAt('../../name')} gets the value of the key ${f.text} in ${sourceKind(f)} ${f.textAt('name')}. It’s read only when ${f.container} starts.`,
      ]),
      row('optional', KUBELET, 'line', optionalSource),
    ]),
    row('valueFrom.fieldRef.fieldPath', KUBELET, 'card', (f) => {
      const fact = entryOf(POD_FACTS, f.text) ?? `the pod’s own ${f.text}`;
      return [
        `Set it to ${fact}.`,
        `${upperFirst(f.container)} gets ${fact} in its variable ${f.textAt('../../name')}.`,
      ];
    }),
    row('valueFrom.fieldRef.apiVersion', [], 'card', (f) => [
      `The fieldPath refers to version ${f.text} of the Pod API.`,
      `The path for ${f.textAt('../../name')} names a field in version ${f.text} of the Pod API, which is the only version.`,
    ]),
    row('valueFrom.resourceFieldRef.resource', KUBELET, 'card', (f) => {
      const fact = `the ${f.text} of container ${f.textAt('containerName') || textOf(f.inContainer('name'))}`;
      return [`Set it to ${fact}.`, `The variable ${f.textAt('../../name')} tells the program ${fact}.`];
    }),
  ]),
  ...below('envFrom[]', [
    row('{configMapRef,secretRef}.name', KUBELET, 'line', (f) => [
      `Turn each key of ${sourceKind(f)} ${f.text}${f.see('name')} into a variable.`,
      `${upperFirst(f.container)} gets a variable for each key of ${sourceKind(f)} ${f.text}. It sees changes only after a restart.`,
    ]),
    row('{configMapRef,secretRef}.optional', KUBELET, 'line', optionalSource),
    row('prefix', KUBELET, 'card', (f) => [
      `Put ${f.text} in front of each variable’s name.`,
      `In ${f.container}, the name of each variable from this source begins with ${f.text}.`,
    ]),
  ]),
];

const BEYOND_LIMIT = {
  cpu: 'Beyond that, it’s slowed down.',
  memory: 'If it needs more, it gets killed.',
  'ephemeral-storage': 'Beyond that, the pod is evicted.',
};

const resourceRows = below('resources', [
  row('requests.*', ['kube-scheduler'], 'card', (f) =>
    isZero(f.text)
      ? [`Reserve no ${f.key} for it.`, `The scheduler sets no ${f.key} aside for ${f.container}.`]
      : [
          `Reserve ${amountOf(f.key, f.text)} for it on the node.`,
          `The scheduler counts ${amountOf(f.key, f.text)} for ${f.container}, whatever it really uses, and picks a node with room for that.`,
        ],
  ),
  row('limits.*', KUBELET, 'card', (f) => {
    if (isZero(f.text)) return undefined;
    const limit = `may use at most ${amountOf(f.key, f.text)}. ${entryOf(BEYOND_LIMIT, f.key) ?? ''}`.trim();
    return [`It ${limit}`, `${upperFirst(f.container)} ${limit}`];
  }),
]);

const mountRows = below('volumeMounts[]', [
  row('name', KUBELET, 'line', (f) => [
    `Mount the volume ${f.text}${f.see('volume')}.`,
    `${upperFirst(f.container)} mounts the volume ${f.text} at ${f.textAt('mountPath')}. The pod must have a volume with that name.`,
  ]),
  row('mountPath', KUBELET, 'line', (f) => [
    `Inside the container, the volume appears at ${f.text}.`,
    `${upperFirst(f.container)} sees the volume ${f.textAt('name')} at ${f.text}. That hides whatever the image has there.`,
  ]),
  row('subPath', KUBELET, 'line', (f) => [
    `Mount only ${f.text} from the volume.`,
    `${upperFirst(f.container)} sees only the file or folder ${f.text} from the volume ${f.textAt('name')}. Changes to a ConfigMap or Secret don’t reach such a mount.`,
  ]),
  row(
    'readOnly',
    KUBELET,
    'line',
    byValue((f) => ({
      true: [
        'The container can read it, but not change it.',
        `${upperFirst(f.container)} can’t write to ${f.textAt('mountPath')}.`,
      ],
      false: [
        'The container may write to it, if the volume allows that.',
        `${upperFirst(f.container)} may write to ${f.textAt('mountPath')}, if the volume allows that.`,
      ],
    })),
  ),
]);

export const containerRows: readonly PartialRow[] = [
  ...startRows,
  ...portRows,
  ...variableRows,
  ...resourceRows,
  ...mountRows,
];
