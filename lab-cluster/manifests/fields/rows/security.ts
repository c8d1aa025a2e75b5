// The rows of the security contexts of a pod and of its containers.
import { listed, upperFirst } from '../../../base/text/phrases.ts';
import type { Sentences } from '../field-types.ts';
import { type Field, textsOf } from '../field.ts';
import { KUBELET } from './containers.ts';
import { below, byValue, type PartialRow, row } from './define.ts';

/** `predicate` continues `Container nginx …`. A container's own setting wins over that of its pod. */
function about(f: Field, note: string, predicate: string): Sentences {
  const isOwn = f.isIn('containers') || f.isIn('initContainers');
  const isRestriction = f.path.includes('drop') || (f.isIn('seccompProfile') && f.text === 'RuntimeDefault');
  if (isOwn && isRestriction && f.inContainer('securityContext', 'privileged') === true)
    return [
      'This has no effect, because the container is privileged.',
      `${upperFirst(f.container)} is privileged, so this restriction doesn’t apply to it.`,
    ];
  return [
    note,
    isOwn
      ? `${upperFirst(f.container)} ${predicate}.`
      : `In ${f.pod}, a container ${predicate}, unless it has its own setting.`,
  ];
}

const sharedRows = [
  row('runAsUser', KUBELET, 'card', (f) => {
    const user = f.number === 0 ? 'root (user 0)' : `user ${f.text}`;
    return about(f, `Run the program as ${user}.`, `runs as ${user}, whatever its image says`);
  }),
  row('runAsGroup', KUBELET, 'card', (f) =>
    about(f, `Run the program with group ${f.text}.`, `runs with ${f.text} as its primary group`),
  ),
  row(
    'runAsNonRoot',
    KUBELET,
    'card',
    byValue((f) => ({
      true: about(
        f,
        'Refuse to start as root. This doesn’t choose another user.',
        'doesn’t start if it would run as root',
      ),
      false: about(f, 'Don’t check whether the program runs as root.', 'may run as root'),
    })),
  ),
  row(
    'seccompProfile.type',
    KUBELET,
    'card',
    byValue((f) => ({
      RuntimeDefault: about(
        f,
        'Block risky system calls with the runtime’s default filter.',
        'asks for the runtime’s default filter for system calls',
      ),
      Unconfined: about(f, 'Don’t filter system calls.', 'runs without a filter for system calls'),
      Localhost: about(
        f,
        'Filter system calls with a profile from the node.',
        'asks for a filter for system calls from a file on the node',
      ),
    })),
  ),
];

function capabilities(f: Field, names: readonly string[]): Sentences | undefined {
  if (names.length === 0) return undefined;
  const noun = names.length === 1 ? 'capability' : 'capabilities';
  const which = names.includes('ALL') ? 'all Linux capabilities' : `the Linux ${noun} ${listed(names)}`;
  const idea = 'Each capability is one of the special powers of root';
  const hasAdded = textsOf(f.inContainer('securityContext', 'capabilities', 'add')).length > 0;
  const dropped = names.includes('ALL') && hasAdded ? `${which}, except those under add` : which;
  const caveat = 'A program that isn’t root usually can’t use an added one';
  return f.path.includes('drop')
    ? about(f, `Take away ${dropped}.`, `gives up ${dropped}. ${idea}`)
    : about(f, `Grant ${which}.`, `gets ${which}. ${idea}. ${caveat}`);
}

export const containerSecurityRows: readonly PartialRow[] = below('securityContext', [
  ...sharedRows,
  row(
    'readOnlyRootFilesystem',
    KUBELET,
    'card',
    byValue((f) => ({
      true: about(
        f,
        'Make the image’s files read-only. To write, mount a volume.',
        'can’t change the files of its image, so it needs a volume to write to',
      ),
      false: about(
        f,
        'The program may change the container’s own files.',
        'may change its own files, but loses the changes when it restarts',
      ),
    })),
  ),
  row(
    'allowPrivilegeEscalation',
    KUBELET,
    'card',
    byValue((f) => ({
      false: about(
        f,
        'Stop programs such as sudo from gaining more privileges.',
        'can’t gain more privileges than it started with',
      ),
      true: about(f, 'Let programs such as sudo gain privileges.', 'may gain more privileges than it started with'),
    })),
  ),
  row(
    'privileged',
    KUBELET,
    'card',
    byValue((f) => ({
      true: about(
        f,
        'Give the container almost full control of its node.',
        'gets all capabilities and the node’s devices, so it’s hardly isolated',
      ),
      false: about(f, 'Keep the usual isolation from the node.', 'isn’t privileged, which is also the default'),
    })),
  ),
  row('capabilities.{add,drop}', ['containerd'], 'card', (f) => capabilities(f, textsOf(f.value))),
  row('capabilities.{add,drop}[]', ['containerd'], 'card', (f) => capabilities(f, [f.text])),
]);

export const podSecurityRows: readonly PartialRow[] = below('securityContext', [
  ...sharedRows,
  row('supplementalGroups[]', KUBELET, 'card', (f) => [
    `The programs also belong to group ${f.text}.`,
    `The programs in ${f.pod} also belong to group ${f.text}, so they can use its files.`,
  ]),
  row('fsGroup', KUBELET, 'card', (f) => [
    `Run with the extra group ${f.text}, which also owns the volumes that support this.`,
    `The programs in ${f.pod} also belong to group ${f.text}. Volumes that support it are handed to that group.`,
  ]),
]);
