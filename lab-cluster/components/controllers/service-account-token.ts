// The tokens controller: writes a token that never expires into each Secret of type
// kubernetes.io/service-account-token. Deletes the Secrets of deleted service accounts. Models
// pkg/controller/serviceaccount/tokens_controller.go.
import { type Secret, secrets } from '../../api/core/secret/kind.ts';
import { type ServiceAccount, serviceAccounts } from '../../api/core/service-account/kind.ts';
import { legacyClaims, signToken } from '../../api/core/service-account/token.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import { encodeBase64 } from '../../base/text/base64.ts';
import { done, retry } from '../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor } from './define-controller.ts';
import { afterWrite } from '../client/after-write.ts';
import { attempted, namedObject } from '../client/pass-decisions.ts';
import { nothingToDo, upToDate } from '../client/routine-decisions.ts';
import { tokenSecretDeleted, tokenWritten } from './decisions.ts';

const TYPE = 'kubernetes.io/service-account-token';
const NAME_ANNOTATION = 'kubernetes.io/service-account.name';
const UID_ANNOTATION = 'kubernetes.io/service-account.uid';
const BY_ACCOUNT = 'tokens-by-account';

type AnyTools = Tools<unknown>;

export const serviceAccountTokenController = defineController({
  name: 'serviceaccount-token-controller',
  asManager: true,
  role: {
    plain: 'It writes tokens into Secrets that request one for a ServiceAccount.',
    port: 'Issues passes that have no end date.',
    office: 'Makes badges that never expire.',
  },
  watches: [
    watchFor(secrets, (secret) => (secret.type === TYPE ? [keyOf(secret)] : [])),
    watchFor(serviceAccounts, (account, tools: AnyTools) =>
      tools.informer(secrets).byIndex(BY_ACCOUNT, keyOf(account)).map(keyOf),
    ),
  ],
  memory: (tools) => {
    tools.informer(secrets).addIndex(BY_ACCOUNT, (secret) => (secret.type === TYPE ? [accountKey(secret)] : []));
    return undefined;
  },
  *reconcile(tools, ctx, key) {
    const secret = tools.informer(secrets).get(key);
    if (secret?.type !== TYPE || secret.metadata.deletionTimestamp !== undefined) {
      return done(nothingToDo);
    }
    const { name, namespace = '', uid } = secret.metadata;
    // The informer may not show a new account yet. Only the server knows for certain that an account does not exist.
    const live = yield* tools.client.get(
      ctx,
      serviceAccounts,
      namespace,
      secret.metadata.annotations?.[NAME_ANNOTATION] ?? '',
    );
    if (!live.ok && live.status.reason !== 'NotFound') return retry(live.status);
    const account = live.ok ? sameAccount(secret, live.value) : undefined;
    if (account === undefined) {
      const report = tokenSecretDeleted({
        secret: name,
        account: secret.metadata.annotations?.[NAME_ANNOTATION] ?? '',
      });
      const removed = yield* tools.client.delete(ctx, secrets, namespace, name, { preconditions: { uid } });
      return removed.ok || removed.status.reason === 'NotFound'
        ? done(report)
        : retry(removed.status, attempted(report));
    }
    if (isComplete(secret, account, tools)) return done(upToDate({ kind: 'Secret', key }));
    const report = tokenWritten({ secret: name, account: namedObject(account) });
    const written = yield* tools.client.update(ctx, secrets, filled(secret, account, tools));
    return afterWrite(written, report);
  },
});

function accountKey({ metadata }: Secret): string {
  return `${metadata.namespace}/${metadata.annotations?.[NAME_ANNOTATION] ?? ''}`;
}

/** The Secret's account. Undefined if it is a newer account with the same name. */
function sameAccount(secret: Secret, account: ServiceAccount): ServiceAccount | undefined {
  const uid = secret.metadata.annotations?.[UID_ANNOTATION] ?? '';
  return uid === '' || uid === account.metadata.uid ? account : undefined;
}

function isComplete({ data, metadata }: Secret, account: ServiceAccount, { rootCertificate }: AnyTools): boolean {
  return (
    metadata.annotations?.[UID_ANNOTATION] === account.metadata.uid &&
    data?.['ca.crt'] === encodeBase64(rootCertificate()) &&
    data['namespace'] === encodeBase64(metadata.namespace ?? '') &&
    (data['token'] ?? '') !== ''
  );
}

function filled(secret: Secret, account: ServiceAccount, { tokenKey, rootCertificate }: AnyTools): Secret {
  const { namespace = '', name } = secret.metadata;
  const { name: accountName, uid } = account.metadata;
  const token = signToken(tokenKey(), legacyClaims(namespace, name, { name: accountName, uid }));
  const annotations = { ...secret.metadata.annotations, [NAME_ANNOTATION]: accountName, [UID_ANNOTATION]: uid };
  const data = {
    ...secret.data,
    'ca.crt': encodeBase64(rootCertificate()),
    namespace: encodeBase64(namespace),
    token: (secret.data?.['token'] ?? '') === '' ? encodeBase64(token) : (secret.data?.['token'] ?? ''),
  };
  return { ...secret, metadata: { ...secret.metadata, annotations }, data };
}
