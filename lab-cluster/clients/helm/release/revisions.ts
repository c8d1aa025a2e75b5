// Renders and stores the revisions of a release for the installer of projects, which writes the objects by the rules of
// the user's tool.
import { createRng } from '../../../base/sim/rng.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import { manifestText } from '../render/documents.ts';
import { inputOf, performNow } from './from-files.ts';
import type { ChartRequest, BlockingReleaseApi, ReleaseName } from './release-requests.ts';
import type { Release, ReleaseContent } from './release-types.ts';
import { capabilitiesOf, checkRendering, contentOf, renderAlone, renderWithCluster } from './render-release.ts';
import { hasUnsettledChecksums, withSettledChecksums } from './settled-checksums.ts';
import { createRelease, deleteRelease, supersedeDeployed } from './storage.ts';
import { type UpgradeOptions, withOldValues } from './upgrade.ts';

interface RevisionRequest extends Pick<UpgradeOptions, 'oldValues'> {
  /** Undefined for `helm template`, in which `lookup` finds nothing. */
  readonly history: readonly Release[] | undefined;
  /** Decides the random values. */
  readonly stream: string;
  /** The installation stands for a release that has had upgrades. */
  readonly isSettled?: boolean;
}

interface RenderedRevision {
  readonly crds: string;
  /** The objects, and then the hooks. */
  readonly text: string;
  readonly content?: ReleaseContent | undefined;
  readonly error?: string | undefined;
}

export function renderRevision(
  api: BlockingReleaseApi,
  files: SourceFiles,
  request: ChartRequest,
  options: RevisionRequest,
): RenderedRevision {
  const { history, stream } = options;
  let rendered: RenderedRevision = { crds: '', text: '' };
  const { error } = performNow(api, request, function* (client) {
    const given = { ...inputOf(api, files, request), random: createRng(0, stream) };
    const current = history?.findLast(({ info }) => info.status === 'deployed') ?? history?.at(-1);
    const input = current === undefined ? given : withOldValues(given, current, options);
    const release = {
      name: request.name,
      namespace: request.namespace,
      revision: (history?.length ?? 0) + 1,
      isUpgrade: current !== undefined,
    };
    let rendering = history
      ? yield* renderWithCluster(client, input, release)
      : renderAlone(client, input, { release, capabilities: yield* capabilitiesOf(client) });
    if (options.isSettled && history?.length === 0 && hasUnsettledChecksums(rendering)) {
      const capabilities = yield* capabilitiesOf(client);
      rendering = withSettledChecksums(rendering, (lookup) =>
        renderAlone(client, input, { release, capabilities, lookup }),
      );
    }
    const { crds, documents, hooks } = rendering;
    rendered = {
      crds: manifestText(crds),
      text: manifestText([...documents, ...hooks]),
      content: history && contentOf(rendering, input),
    };
    yield* checkRendering(client, rendering);
    return undefined;
  });
  return { ...rendered, error };
}

/** Returns the new history. `checkRelease` says whether the revision can be stored. */
export function addRevision(
  api: BlockingReleaseApi,
  { name, namespace }: ReleaseName,
  history: readonly Release[],
  {
    content,
    hasFailed,
    isServerSide,
  }: { readonly content: ReleaseContent; readonly hasFailed: boolean; readonly isServerSide: boolean },
): readonly Release[] {
  const all = [...history];
  performNow(api, { name, namespace }, function* (client) {
    const { now } = client;
    const release: Release = {
      name,
      info: {
        first_deployed: history[0]?.info.first_deployed ?? now,
        last_deployed: now,
        status: hasFailed ? 'failed' : 'deployed',
      },
      ...content,
      version: history.length + 1,
      namespace,
      apply_method: isServerSide ? 'ssa' : 'csa',
      labels: {},
    };
    all.push(release);
    if (!hasFailed) yield* supersedeDeployed(client, history);
    yield* createRelease(client, release);
    return undefined;
  });
  return all;
}

export function deleteRevisions(api: BlockingReleaseApi, history: readonly Release[]): void {
  for (const release of history)
    performNow(api, release, function* (client) {
      yield* deleteRelease(client, release);
      return undefined;
    });
}
