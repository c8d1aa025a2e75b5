// The flags that every kubectl command accepts.
import type { Flags, FlagValues } from './flags.ts';

export const globalFlags = {
  as: { type: 'string', help: 'The user or service account to impersonate.' },
  'as-group': { type: 'array', help: 'A group to impersonate. Repeat the flag for several groups.' },
  'as-uid': { type: 'string', help: 'The UID to impersonate.' },
  'as-user-extra': {
    type: 'array',
    needs: 'AsUserExtraFlag',
    help: 'An extra field of the impersonated user, as KEY=VALUE.',
  },
  'cache-dir': { type: 'string', help: 'Has no effect: this kubectl keeps its cache in memory.' },
  'certificate-authority': {
    type: 'string',
    help: 'The file with the authority that signed the certificate of the server.',
  },
  'client-certificate': { type: 'string', help: 'The file with the client certificate.' },
  'client-key': { type: 'string', help: 'The file with the key of the client certificate.' },
  cluster: { type: 'string', help: 'The cluster of the kubeconfig to use.' },
  context: { type: 'string', help: 'The context of the kubeconfig to use.' },
  'disable-compression': { type: 'boolean', help: 'Has no effect: responses are not compressed.' },
  help: { type: 'boolean', short: 'h', help: 'Show help for the command.', isHidden: true },
  'insecure-skip-tls-verify': { type: 'boolean', help: 'Do not verify the certificate of the server.' },
  kubeconfig: { type: 'string', help: 'The kubeconfig file to use.' },
  kuberc: {
    type: 'string',
    isHidden: true,
    since: ['KubercCommand', { isHidden: false }],
    help: 'The file with aliases and default flags.',
  },
  'match-server-version': { type: 'boolean', help: 'Has no effect: client and server have the same version.' },
  namespace: { type: 'string', short: 'n', help: 'The namespace of the request.' },
  'proxy-url': { type: 'string', needs: 'ProxyUrlFlag', help: 'Fails: kubelab simulates no proxy for kubectl.' },
  'request-timeout': {
    type: 'string',
    default: '0',
    help: 'How long to wait for one request, such as 5s. 0 means no limit.',
  },
  server: { type: 'string', short: 's', help: 'The address of the API server.' },
  'tls-server-name': { type: 'string', help: 'The name that the certificate of the server must have.' },
  token: { type: 'string', help: 'The bearer token for the API server.' },
  user: { type: 'string', help: 'The user of the kubeconfig to use.' },
  v: { type: 'int', short: 'v', help: 'How much to log. 6 shows each request, 7 its headers, 8 its body.' },
  'warnings-as-errors': { type: 'boolean', help: 'Exit with an error if the server sent a warning.' },
} as const satisfies Flags;

export type GlobalFlags = FlagValues<typeof globalFlags>;
