// kube-webhook-certgen: stores a certificate for a webhook in a Secret, and writes its authority into the webhook's
// configuration.
// Simplified: the certificate is that of the cluster's authority, because TLS in the lab shows none.
import type { Task } from '../../../base/sim/sim.ts';
import { base64OfLatin } from '../../../base/text/base64.ts';
import type { Bytes, Process } from '../../program.ts';
import { defineServer } from '../../tool.ts';
import { optionValue } from '../option-values.ts';
import { ApiClient, SERVICE_ACCOUNT } from './api-client.ts';

export const webhookCertgen = defineServer({
  names: ['kube-webhook-certgen'],
  folder: '/usr/bin',
  *run(process) {
    const api = new ApiClient(process, 'kube-webhook-certgen');
    const command = process.argv.slice(1).find((word) => !word.startsWith('-'));
    if (command === 'create') return yield* createSecret(process, api);
    if (command === 'patch') return yield* patchWebhook(process, api);
    yield* process.complain('Use this to create a ca and signed certificates and patch admission webhooks\n');
    return 0;
  },
});

interface SecretObject {
  readonly data?: Readonly<Record<string, string>>;
}

function secretPath({ argv }: Process): string {
  return `/api/v1/namespaces/${optionValue(argv, 'namespace') ?? 'default'}/secrets`;
}

function* createSecret(process: Process, api: ApiClient): Task<number> {
  const { argv, files } = process;
  const name = optionValue(argv, 'secret-name') ?? '';
  const present = yield* api.ask('GET', `${secretPath(process)}/${name}`);
  if (present.status === 200) return yield* say(process, 0, 'info', 'secret already exists');
  const authority = files.readFile(`${SERVICE_ACCOUNT}/ca.crt`);
  const certificate = base64OfLatin(authority.ok ? authority.value : '');
  const names = { cert: optionValue(argv, 'cert-name') ?? 'cert', key: optionValue(argv, 'key-name') ?? 'key' };
  const data = { ca: certificate, [names.cert]: certificate, [names.key]: base64OfLatin('not a real key\n') };
  const created = yield* api.ask('POST', secretPath(process), {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    type: 'Opaque',
    data,
  });
  return created.status === 201
    ? yield* say(process, 0, 'info', 'created secret')
    : yield* say(process, 1, 'fatal', 'error creating secret');
}

interface WebhookConfiguration {
  readonly webhooks?: readonly { readonly clientConfig?: object; readonly failurePolicy?: string }[];
}

function* patchWebhook(process: Process, api: ApiClient): Task<number> {
  const { argv } = process;
  const secret = yield* api.ask('GET', `${secretPath(process)}/${optionValue(argv, 'secret-name') ?? ''}`);
  const caBundle = (secret.body as SecretObject | undefined)?.data?.['ca'];
  if (secret.status !== 200 || caBundle === undefined) return yield* say(process, 1, 'fatal', 'no secret with a ca');
  const failurePolicy = optionValue(argv, 'patch-failure-policy') || undefined;
  for (const kind of ['mutating', 'validating'] as const) {
    if (optionValue(argv, `patch-${kind}`) === 'false' || !optionValue(argv, 'webhook-name')) continue;
    const path = `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations/${optionValue(argv, 'webhook-name') ?? ''}`;
    const { status, body } = yield* api.ask('GET', path);
    if (status !== 200) return yield* say(process, 1, 'fatal', `failed getting ${kind} webhook`);
    const found = body as WebhookConfiguration;
    const webhooks = (found.webhooks ?? []).map((webhook) => ({
      ...webhook,
      ...(failurePolicy === undefined ? {} : { failurePolicy }),
      clientConfig: { ...webhook.clientConfig, caBundle },
    }));
    const updated = yield* api.ask('PUT', path, { ...found, webhooks });
    if (updated.status !== 200) return yield* say(process, 1, 'fatal', `failed patching ${kind} webhook`);
  }
  return yield* say(process, 0, 'info', 'Patched hook(s)');
}

function* say(process: Process, code: number, level: Bytes, message: Bytes): Task<number> {
  yield* process.complain(`{"level":"${level}","msg":"${message}"}\n`);
  return code;
}
