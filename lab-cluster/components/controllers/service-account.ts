// The service account controller: creates the service account `default` in every namespace.
// Models pkg/controller/serviceaccount/serviceaccounts_controller.go.
import { namespaces } from '../../api/core/namespace/kind.ts';
import { serviceAccounts } from '../../api/core/service-account/kind.ts';
import { done, retry } from '../client/reconcile-loop.ts';
import { defineController, watch, watchFor } from './define-controller.ts';
import { attempted } from '../client/pass-decisions.ts';
import { nothingToDo, objectLeaving } from '../client/routine-decisions.ts';
import { defaultAccountCreated } from './decisions.ts';

export const serviceAccountController = defineController({
  name: 'service-account-controller',
  watches: [
    watch(namespaces),
    watchFor(serviceAccounts, (account) =>
      account.metadata.name === 'default' ? [account.metadata.namespace ?? ''] : [],
    ),
  ],
  workers: 1,
  *reconcile(tools, ctx, name) {
    const namespace = tools.informer(namespaces).get(name);
    if (namespace === undefined || namespace.status.phase !== 'Active') {
      return done(objectLeaving({ kind: 'namespace', key: name }));
    }
    if (tools.informer(serviceAccounts).get(`${name}/default`) !== undefined) {
      return done(nothingToDo);
    }
    const draft = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: name } } as const;
    const created = yield* tools.client.create(ctx, serviceAccounts, draft);
    const report = defaultAccountCreated(name);
    if (!created.ok && created.status.reason !== 'AlreadyExists') return retry(created.status, attempted(report));
    return done(report);
  },
});
