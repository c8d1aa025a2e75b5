// Publishes the authority of the API server as a ClusterTrustBundle. Models
// pkg/controller/certificates/clustertrustbundlepublisher.
import { bundlePrefixOf, clusterTrustBundles } from '../../../api/certificates/cluster-trust-bundle/kind.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { done } from '../../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor } from '../define-controller.ts';
import { afterWrite } from '../../client/after-write.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { bundlePublished } from './decisions.ts';

const SIGNER = 'kubernetes.io/kube-apiserver-serving';

export const trustBundlePublisher = defineController({
  name: 'clustertrustbundle-publisher',
  needs: 'ClusterTrustBundle',
  serviceAccount: 'kube-apiserver-serving-clustertrustbundle-publisher',
  role: {
    plain: 'It keeps a ClusterTrustBundle with the certificate that pods need to verify the API server.',
    port: 'Posts the seal of the harbour office where every ship can see it.',
    office: 'Keeps a sample of the front desk’s signature on the notice board.',
  },
  watches: [watchFor(clusterTrustBundles, ({ metadata, spec }) => (spec.signerName === SIGNER ? [metadata.name] : []))],
  workers: 1,
  started: (tools) => tools.queue.add(wantedName(tools), tools.sim.startedBy),
  *reconcile(tools, ctx, name) {
    const { client } = tools;
    const bundle = tools.informer(clusterTrustBundles).get(name);
    const spec = { signerName: SIGNER, trustBundle: tools.rootCertificate() };
    const isWanted = name === wantedName(tools);
    if (isWanted ? bundle?.spec.trustBundle === spec.trustBundle : bundle === undefined) return done(nothingToDo);
    const { apiVersion, kind } = clusterTrustBundles;
    const written =
      bundle === undefined
        ? yield* client.create(ctx, clusterTrustBundles, { apiVersion, kind, metadata: { name }, spec })
        : isWanted
          ? yield* client.update(ctx, clusterTrustBundles, { ...bundle, spec })
          : yield* client.delete(ctx, clusterTrustBundles, undefined, name);
    const report = bundlePublished({ name, isNew: bundle === undefined, isWanted });
    return afterWrite(written, report);
  },
});

function wantedName(tools: Tools<unknown>): string {
  return bundlePrefixOf(SIGNER) + hexOf(sha256(tools.rootCertificate()).subarray(0, 12));
}
