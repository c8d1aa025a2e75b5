// Finds the releases of remote charts that a change uninstalls. That needs no chart, but only the chart knows which
// claims it keeps.
import { rulesOf } from '../../../../manifests/project/delivery/tool-rules.ts';
import { ownerName } from '../../../../manifests/project/gitops/owner-facts.ts';
import { isPrunedInRace } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { type RemoteRelease, remoteReleases } from '../../watch/remote-releases.ts';
import { survivesIn } from '../../watch/snapshot.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { nameKey, titleOf } from '../../../../manifests/application/object-names.ts';

export function uninstalledReleases(observed: Observed): readonly Finding[] {
  return remoteReleases(observed).flatMap(([old, next]): readonly Finding[] => {
    const { before: object, fields } = old.change;
    if (object === undefined) return [];
    const title = titleOf(ownerName(old.owner));
    const unknown = `What ${title} loses is unknown: its chart is not in this repository.`;
    const unjudged: Finding = { kind: 'not-judged', reason: 'outside-simulation', object, text: unknown };
    const space = observed.changes.get(nameKey({ kind: 'Namespace', name: old.namespace ?? '' }));
    if (space?.before !== undefined && !survivesIn(observed.after, space.before)) {
      const verb = isPrunedInRace(space.before, observed.steps) ? 'moves to another owner, and can be' : 'is';
      const text = `${titleOf(space.name)} ${verb} deleted with the release of ${title}, and with any claim of its chart. That data is lost, unless its volume is retained.`;
      const advice = safe('Keep the Namespace, or protect it from pruning first');
      return [
        { kind: 'may-fail', reason: 'namespace-deleted', object, text, advice, at: { object: space.name, path: [] } },
        unjudged,
      ];
    }
    const deletion = deletionOf(old, next, observed);
    const cause = deletion ?? (next && retargetingOf(old, next));
    if (cause === undefined) return [];
    const isFlux = object.kind === 'HelmRelease';
    const removal = isFlux ? `Flux then uninstalls the release ${old.name}` : 'Argo CD then deletes its old objects';
    const text = `${title} ${cause}. ${removal}. Its pods stop, and any claim of its chart is deleted with its data, unless the chart or a StatefulSet keeps it.`;
    const guard =
      deletion === undefined
        ? 'keep the old name'
        : isFlux
          ? 'first deploy suspend: true'
          : 'first remove its finalizer';
    const advice = safe(`Back up the data, or ${guard}`);
    const finding: Finding = { kind: 'may-fail', reason: 'release-uninstalled', object, fields, text, advice };
    // The reader of the files names the other cases as not judged.
    return deletion !== undefined && next !== undefined ? [finding, unjudged] : [finding];
  });
}

function deletionOf(
  { owner, change }: RemoteRelease,
  next: RemoteRelease | undefined,
  { after, steps }: Observed,
): string | undefined {
  const { cascades, isSuspended } = rulesOf(owner.delivery, 'delete');
  const { generator } = owner.delivery;
  if (!cascades || isSuspended || change.before === undefined) return undefined;
  if (isPrunedInRace(change.before, steps)) return 'moves to another owner, and the old one can prune it first';
  if (!survivesIn(after, change.before))
    return generator === undefined ? 'is deleted' : `is deleted with ${titleOf(change.name)}`;
  if (next !== undefined) return undefined;
  if (change.next === undefined)
    return owner.parent === undefined ? 'has left the files, and may be deleted' : undefined;
  return generator?.prunes && change.step?.type === 'updated' ? 'is no longer generated' : undefined;
}

function retargetingOf(old: RemoteRelease, next: RemoteRelease): string | undefined {
  const rules = rulesOf(next.owner.delivery);
  if (next.change.step?.type !== 'updated' || rules.isSuspended || !rules.prunes) return undefined;
  if (old.namespace !== next.namespace) return 'gets another target namespace';
  // Argo CD has no releases, and only the chart knows whether its objects get other names.
  if (old.name !== next.name && rules.hasReleases) return 'gets another release name';
  if (rulesOf(old.owner.delivery).storageNamespace !== rules.storageNamespace) return 'gets another storageNamespace';
  const [from, to] = [old, next].map(
    ({ owner }) => owner.object.text('spec', 'chart', 'spec', 'chart')?.match(/^[\w-]+$/)?.[0],
  );
  return rules.reinstallsOtherChart && from && to && from !== to ? 'gets a chart of another name' : undefined;
}
