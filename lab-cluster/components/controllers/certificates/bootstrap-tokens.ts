// The controllers for bootstrap tokens: one signs the ConfigMap cluster-info with each token, the other deletes expired
// tokens.
// Models pkg/controller/bootstrap.
import { configMaps } from '../../../api/core/config-map/kind.ts';
import {
  CLUSTER_INFO,
  SIGNATURE_PREFIX,
  signatureOf,
  TOKEN_TYPE,
  tokenField,
} from '../../../api/core/secret/bootstrap-token.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import { defineController, watchFor } from '../define-controller.ts';
import { afterWrite } from '../../client/after-write.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { clusterInfoSigned, tokenExpired, tokenValid } from './decisions.ts';

const CLUSTER_INFO_KEY = `kube-public/${CLUSTER_INFO}`;

function isToken({
  type,
  metadata,
}: {
  readonly type?: string;
  readonly metadata: { readonly namespace?: string };
}): boolean {
  return type === TOKEN_TYPE && metadata.namespace === 'kube-system';
}

export const bootstrapSigner = defineController({
  name: 'bootstrap-signer',
  role: {
    plain: 'Signs the ConfigMap cluster-info with each bootstrap token, so that a joining machine can trust it.',
    port: "Stamps the harbour's address once for each invitation, so that a new ship knows it is genuine.",
    office: "Signs the company's address once for each job offer, so that a new employee knows it is genuine.",
  },
  watches: [
    watchFor(configMaps, (map) => (keyOf(map) === CLUSTER_INFO_KEY ? [CLUSTER_INFO_KEY] : [])),
    watchFor(secrets, (secret) => (isToken(secret) ? [CLUSTER_INFO_KEY] : [])),
  ],
  workers: 1,
  *reconcile(tools, ctx, key) {
    const map = tools.informer(configMaps).get(key);
    const content = map?.data?.['kubeconfig'];
    if (map === undefined || content === undefined) return done(nothingToDo);
    const tokens = [...tools.informer(secrets).list()].filter(
      (secret) => isToken(secret) && tokenField(secret, 'usage-bootstrap-signing') === 'true',
    );
    const signatures = tokens.map((secret) => {
      const id = tokenField(secret, 'token-id');
      return [`${SIGNATURE_PREFIX}${id}`, signatureOf(content, id, tokenField(secret, 'token-secret'))] as const;
    });
    const old = Object.entries(map.data ?? {});
    const data = Object.fromEntries([...old.filter(([name]) => !name.startsWith(SIGNATURE_PREFIX)), ...signatures]);
    if (old.length === Object.keys(data).length && old.every(([name, value]) => data[name] === value))
      return done(nothingToDo);
    const written = yield* tools.client.update(ctx, configMaps, { ...map, data });
    const report = clusterInfoSigned(tokens.length);
    return afterWrite(written, report);
  },
});

export const tokenCleaner = defineController({
  name: 'token-cleaner',
  role: {
    plain: 'Deletes bootstrap tokens that have expired.',
    port: 'Tears up invitations for new ships once their date has passed.',
    office: 'Shreds job offers once their date has passed.',
  },
  watches: [watchFor(secrets, (secret) => (isToken(secret) ? [keyOf(secret)] : []))],
  workers: 1,
  *reconcile({ informer, client, queue, sim: { clock } }, ctx, key) {
    const secret = informer(secrets).get(key);
    const expiration = secret === undefined ? '' : tokenField(secret, 'expiration');
    if (secret === undefined || expiration === '') return done(nothingToDo);
    const leftMs = (clock.calendar.instantOf(expiration) - clock.nowUs) / 1000;
    if (leftMs > 0) {
      queue.addAfter(key, leftMs, ctx, 'background');
      return done(tokenValid);
    }
    const deleted = yield* client.delete(ctx, secrets, 'kube-system', secret.metadata.name);
    const report = tokenExpired(key);
    return deleted.ok || deleted.status.reason === 'NotFound' ? done(report) : retry(deleted.status, attempted(report));
  },
});
