// The flags that every helm command accepts, and what helm's flags can do beyond those of kubectl.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import type { CommandLine, Flag, FlagValues } from '../../kubectl/cli/flags.ts';

export interface HelmFlag extends Flag {
  /** Why the flag is refused: `kubelab runs no plugins`. */
  readonly notSimulated?: string;
  /** Returns why a value is rejected. */
  readonly problem?: (value: string) => string | undefined;
  /** What helm advises instead of the flag, which still works. */
  readonly deprecated?: string;
}

export type HelmFlags = Readonly<Record<string, HelmFlag>>;

const color = {
  type: 'string',
  default: 'auto',
  values: ['never', 'auto'],
  help: 'This helm prints no colours.',
  problem: (value: string) => (value === 'never' || value === 'auto' ? undefined : 'this helm prints no colours: use never or auto'),
} as const;

export const globalFlags = {
  'burst-limit': { type: 'int', default: 100, help: 'Has no effect: this helm does not limit its requests.' },
  color,
  colour: { ...color, isHidden: true },
  'content-cache': { type: 'string', help: 'The folder for downloaded charts.', notSimulated: 'this helm keeps no cache of charts' },
  debug: {
    type: 'boolean',
    help: 'Also print the values and manifests, and the output of a template that is no valid YAML. It logs no steps.',
  },
  help: { type: 'boolean', short: 'h', help: 'Show help for the command.' },
  'kube-apiserver': { type: 'string', help: 'The address of the API server.' },
  'kube-as-group': { type: 'array', help: 'A group to impersonate. Repeat the flag for several groups.' },
  'kube-as-user': { type: 'string', help: 'The user or service account to impersonate.' },
  'kube-ca-file': { type: 'string', help: 'The file with the authority that signed the certificate of the server.' },
  'kube-context': { type: 'string', help: 'The context of the kubeconfig to use.' },
  'kube-insecure-skip-tls-verify': { type: 'boolean', help: 'Do not verify the certificate of the server.' },
  'kube-tls-server-name': { type: 'string', help: 'The name that the certificate of the server must have.' },
  'kube-token': { type: 'string', help: 'The bearer token for the API server.' },
  kubeconfig: { type: 'string', help: 'The kubeconfig file to use.' },
  namespace: { type: 'string', short: 'n', help: 'The namespace of the release.' },
  qps: {
    type: 'string',
    help: 'Has no effect: this helm does not limit its requests.',
    problem: (value) =>
      Number.isNaN(Number(value || 'none')) ? `strconv.ParseFloat: parsing ${goQuote(value)}: invalid syntax` : undefined,
  },
  'registry-config': { type: 'string', help: 'The file with logins to registries.', notSimulated: 'this helm pulls only public charts' },
  'repository-cache': {
    type: 'string',
    help: 'The folder with the indexes of the repositories.',
  },
  'repository-config': { type: 'string', help: 'The file that lists the repositories.' },
} as const satisfies HelmFlags;

export type GlobalFlags = FlagValues<typeof globalFlags>;

/** Fails for a value that helm rejects, and for a flag that is not simulated. Returns helm's notes about deprecated flags. */
export function checkFlags(known: HelmFlags, { flags, given }: CommandLine): string {
  let notes = '';
  for (const name of given) {
    const { short, notSimulated, problem, deprecated } = known[name] ?? {};
    const value = flags[name];
    for (const text of typeof value === 'object' ? value : [String(value)]) {
      const why = problem?.(text);
      if (why !== undefined)
        fail(`invalid argument ${goQuote(text)} for "${short === undefined ? '' : `-${short}, `}--${name}" flag: ${why}`);
    }
    if (notSimulated !== undefined && value !== false) fail(`--${name} is not simulated: ${notSimulated}`);
    if (deprecated !== undefined) notes += `Flag --${name} has been deprecated, ${deprecated}\n`;
  }
  return notes;
}
