// The root CA publisher: writes the certificate of the cluster's authority into every namespace, so that pods can
// verify the API server.
// Models pkg/controller/certificates/rootcacertpublisher/publisher.go.
import { configMaps } from '../../../api/core/config-map/kind.ts';
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import { isNamespaceTerminating } from '../shared/pod-writes.ts';
import { defineController, watch, watchFor } from '../define-controller.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { rootPublished } from './decisions.ts';

const mapName = 'kube-root-ca.crt';
const descriptionAnnotation = 'kubernetes.io/description';
const description =
  'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.';

export const rootCaController = defineController({
  name: 'root-ca-cert-publisher',
  watches: [
    watch(namespaces),
    watchFor(configMaps, (map) => (map.metadata.name === mapName ? [map.metadata.namespace ?? ''] : [])),
  ],
  workers: 1,
  *reconcile(tools, ctx, name) {
    const namespace = tools.informer(namespaces).get(name);
    // As upstream, it does not check whether the namespace is terminating. The server then rejects the write.
    if (namespace === undefined) return done(objectGone({ kind: 'namespace', key: name }));
    const certificate = tools.rootCertificate();
    const map = tools.informer(configMaps).get(`${name}/${mapName}`);
    if (map !== undefined && map.data?.['ca.crt'] === certificate && Object.keys(map.data).length === 1) {
      return done(nothingToDo);
    }
    const data = { 'ca.crt': certificate };
    const metadata = { name: mapName, namespace: name, annotations: { [descriptionAnnotation]: description } };
    const written =
      map === undefined
        ? yield* tools.client.create(ctx, configMaps, { apiVersion: 'v1', kind: 'ConfigMap', metadata, data })
        : yield* tools.client.update(ctx, configMaps, { ...map, data });
    const report = rootPublished({ namespace: name, map: mapName, isNew: map === undefined });
    if (written.ok) return done(report);
    return isNamespaceTerminating(written.status) ? done(attempted(report)) : retry(written.status, attempted(report));
  },
});
