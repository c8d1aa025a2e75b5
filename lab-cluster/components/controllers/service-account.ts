// The service account controller: creates the service account `default` in every namespace.
// Models pkg/controller/serviceaccount/serviceaccounts_controller.go.
import { namespaces } from '../../api/core/namespace/kind.ts';
import { serviceAccounts } from '../../api/core/service-account/kind.ts';
import { done, retry } from '../client/reconcile-loop.ts';
import { defineController, watch, watchFor } from './define-controller.ts';

export const serviceAccountController = defineController({
  name: 'service-account-controller',
  watches: [
    watch(namespaces),
    watchFor(serviceAccounts, (account) => (account.metadata.name === 'default' ? [account.metadata.namespace ?? ''] : [])),
  ],
  workers: 1,
  *reconcile(tools, ctx, name) {
    const namespace = tools.informer(namespaces).get(name);
    if (namespace === undefined || namespace.status.phase !== 'Active') {
      return done({ saw: `namespace ${name} is deleted or being deleted`, decided: 'nothing to do' });
    }
    if (tools.informer(serviceAccounts).get(`${name}/default`) !== undefined) {
      return done({ saw: `${name} has its default service account`, decided: 'nothing to do' });
    }
    const draft = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: name } } as const;
    const created = yield* tools.client.create(ctx, serviceAccounts, draft);
    const report = { saw: `${name} has no default service account`, decided: 'create it' };
    if (!created.ok && created.status.reason !== 'AlreadyExists') return retry(created.status, report);
    return done({ ...report, wrote: `serviceaccounts/${name}/default` });
  },
});
