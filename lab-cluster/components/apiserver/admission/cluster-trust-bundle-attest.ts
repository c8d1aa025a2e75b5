// ClusterTrustBundleAttest: only a user who may attest for a signer can write its bundles.
// Models plugin/pkg/admission/certificates/ctbattest.
import { type ClusterTrustBundle, clusterTrustBundles } from '../../../api/certificates/cluster-trust-bundle/kind.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { mayDoForSigner } from './signer-access.ts';

export const clusterTrustBundleAttest: AdmissionPlugin<ClusterTrustBundle> = {
  name: 'ClusterTrustBundleAttest',
  needs: 'ClusterTrustBundle',
  plurals: [clusterTrustBundles.collection],
  handles: ({ operation }) => operation !== 'DELETE',
  validate({ kind, name, user, object, oldObject }, { authorizers }) {
    const { signerName } = object.spec;
    if (!signerName || (oldObject !== undefined && deepEqual(contentOf(object), contentOf(oldObject))))
      return undefined;
    if (mayDoForSigner(authorizers, user, 'attest', signerName)) return undefined;
    return forbiddenStatus(kind, name, `user not permitted to attest for signerName "${signerName}"`);
  },
};

/** Without owners and finalizers, which the garbage collector must be able to change. */
function contentOf({ spec, metadata: { labels = {}, annotations = {} } }: ClusterTrustBundle): object {
  return { spec, labels, annotations };
}
