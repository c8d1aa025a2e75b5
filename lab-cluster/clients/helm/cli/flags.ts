// The flags that every helm command accepts.
import type { Flag, Flags, FlagValues } from '../../../base/text/commands/typed-flags.ts';
import { goQuote } from '../../../base/text/go-quote.ts';

export type HelmFlag = Flag;
export type HelmFlags = Flags;

const color = {
  type: 'string',
  default: 'auto',
  values: ['never', 'auto'],
  help: 'This helm prints no colours.',
  problem: (value: string) =>
    value === 'never' || value === 'auto' ? undefined : 'this helm prints no colours: use never or auto',
} as const;

export const globalFlags = {
  'burst-limit': { type: 'int', default: 100, help: 'Has no effect: this helm does not limit its requests.' },
  color,
  colour: { ...color, isHidden: true },
  'content-cache': {
    type: 'string',
    help: 'The folder for downloaded charts.',
    notSimulated: 'this helm keeps no cache of charts',
  },
  debug: {
    type: 'boolean',
    help: 'Also print the values and manifests, and the output of a template that is no valid YAML. It logs no steps.',
  },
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
      Number.isNaN(Number(value || 'none'))
        ? `strconv.ParseFloat: parsing ${goQuote(value)}: invalid syntax`
        : undefined,
  },
  'registry-config': {
    type: 'string',
    help: 'The file with logins to registries.',
    notSimulated: 'this helm pulls only public charts',
  },
  'repository-cache': {
    type: 'string',
    help: 'The folder with the indexes of the repositories.',
  },
  'repository-config': { type: 'string', help: 'The file that lists the repositories.' },
} as const satisfies HelmFlags;

export type GlobalFlags = FlagValues<typeof globalFlags>;
