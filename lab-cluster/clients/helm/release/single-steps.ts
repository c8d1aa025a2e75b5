// The checks of an installation one by one, for a chart that is already rendered. `kubelab try` goes on where helm
// would stop.
import { fail } from '../../kubectl/cli/errors.ts';
import { valueAt } from '../../kubectl/values.ts';
import { performNow } from './from-files.ts';
import { checkName } from './install.ts';
import { adoptable, type ReleaseObject } from './objects.ts';
import { problemOf } from './release-client.ts';
import type { BlockingReleaseApi, ReleaseName, ReleaseResult } from './release-requests.ts';
import { surelyFits } from './release-secret.ts';
import type { Release, ReleaseContent } from './release-types.ts';
import { createRelease, EXISTS } from './storage.ts';

/** Checks the name and the size of a release, and stores nothing. */
export function checkRelease(
  api: BlockingReleaseApi,
  { name, namespace }: ReleaseName,
  content: ReleaseContent,
): ReleaseResult {
  const dry: BlockingReleaseApi = {
    ...api,
    request: (request) => api.request({ ...request, query: { dryRun: 'All' } }),
  };
  // The namespace of the release may not exist yet.
  return performNow(dry, { name, namespace: 'default' }, function* (client) {
    yield* checkName(client, name);
    const release: Release = {
      name,
      namespace,
      version: 1,
      info: { status: 'pending-install' },
      labels: {},
      ...content,
    };
    // The server checks the size first, and the first revision exists in each upgrade.
    const problem = surelyFits(release) ? undefined : yield* problemOf(createRelease(client, release));
    if (problem !== undefined && problem !== EXISTS) fail(problem);
    return undefined;
  });
}

export function checkOwner(api: BlockingReleaseApi, owner: ReleaseName, object: ReleaseObject): ReleaseResult {
  return performNow(api, owner, function* (client) {
    if (isOwned(object)) yield* adoptable(client, [object], owner, {});
    return undefined;
  });
}

/** Simplified: every definition counts as one from `crds/`, which belongs to no release. */
function isOwned({ resource, manifest }: ReleaseObject): boolean {
  return (
    resource.kind !== 'CustomResourceDefinition' &&
    valueAt(manifest, ['metadata', 'annotations', 'helm.sh/hook']) === undefined
  );
}
