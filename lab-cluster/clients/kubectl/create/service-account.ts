// `kubectl create serviceaccount` and `token`.
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { printFlags } from '../print/printer.ts';
import { withPrefix } from '../write/targets.ts';
import { createWriter } from '../write/writer.ts';
import { defineGenerator, onlyName } from './generator.ts';

const BOUND_KINDS = ['Node', 'Pod', 'Secret'];

export const serviceAccount = defineGenerator({
  name: 'serviceaccount',
  aliases: ['sa'],
  plural: 'serviceaccounts',
  summary: 'Create a service account with the specified name',
  build: () => ({}),
});

export const token = defineCommand({
  name: 'token',
  summary: 'Request a service account token',
  usage: 'SERVICE_ACCOUNT_NAME',
  completes: { namesOf: 'serviceaccounts' },
  flags: {
    ...printFlags,
    audience: { type: 'array', help: 'An audience of the token. The default is the API server.' },
    duration: { type: 'duration', help: 'How long the token is valid. With 0 the server decides.' },
    'bound-object-kind': {
      type: 'string',
      values: BOUND_KINDS,
      help: 'The kind of an object with which the token expires.',
    },
    'bound-object-name': { type: 'string', help: 'The name of that object.' },
    'bound-object-uid': { type: 'string', help: 'The UID of that object.' },
  },
  *run(ctx, line) {
    const account = onlyName(ctx, line);
    const writer = yield* createWriter(ctx, line);
    const {
      audience,
      duration,
      output,
      'bound-object-kind': kind,
      'bound-object-name': name,
      'bound-object-uid': uid,
    } = line.flags;
    if (duration < 0) fail('--duration must be greater than or equal to 0');
    if (duration % 1000 !== 0) fail('--duration cannot be expressed in units less than seconds');
    if (audience.includes('')) fail('--audience must not be an empty string');
    if (kind === '' && name + uid !== '')
      fail(`--bound-object-${name === '' ? 'uid' : 'name'} can only be set if --bound-object-kind is provided`);
    if (kind !== '' && !BOUND_KINDS.includes(kind))
      fail(`supported --bound-object-kind values are ${BOUND_KINDS.join(', ')}`);
    if (kind !== '' && name === '') fail('--bound-object-name is required if --bound-object-kind is provided');
    const spec = {
      audiences: audience,
      ...(duration > 0 && { expirationSeconds: duration / 1000 }),
      ...(kind !== '' && { boundObjectRef: { kind, apiVersion: 'v1', name, uid } }),
    };
    const request = ctx.request<{ readonly status: { readonly token: string } }>({
      method: 'POST',
      path: `/api/v1/namespaces/${ctx.namespace}/serviceaccounts/${encodeURIComponent(account)}/token`,
      headers: { 'content-type': 'application/json' },
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
    });
    const answer = yield* withPrefix('failed to create token: ', request);
    if (output !== '') yield* writer.reportTyped(answer, 'created');
    else yield* ctx.print(`${answer.status.token}${ctx.process.descriptors.get(1)?.isTerminal === true ? '\n' : ''}`);
  },
});
