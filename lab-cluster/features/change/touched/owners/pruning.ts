// Finds the deletions that the run cannot show: they depend on the last writer, or their objects are not in the files.
import { rulesOf } from '../../../../manifests/project/delivery/tool-rules.ts';
import { optionsOf, withCommonMetadata } from '../../../../manifests/project/delivery/object-options.ts';
import { entryOf, inputsOf } from '../../../../manifests/project/applications/heads.ts';
import { fieldOf, ownerName } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../../manifests/project/project-types.ts';
import { folderOf } from '../../../../manifests/validation/warnings/folders.ts';
import { writtenBy } from './content.ts';
import type { Obstacle, Setting } from './setting.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

/** `owner` is one of the previous version. */
export function unseenDeletions(owner: Owner, here: Setting, old: Setting): readonly Obstacle[] {
  const next = here.twinOf(owner, old);
  const { cascades, prunes, isSuspended } = rulesOf((next ?? owner).delivery);
  const isDeleted =
    (owner.parent ?? owner).delivery.options.prunes === true && owner.delivery.resists?.pruning !== true;
  if (isSuspended || !(next === undefined ? cascades && isDeleted : prunes)) return [];
  return [...sharedObjects(owner, next, here, old), ...(next === undefined ? wholeContent(owner, here, old) : [])];
}

function sharedObjects(owner: Owner, next: Owner | undefined, here: Setting, old: Setting): readonly Obstacle[] {
  const rules = rulesOf(owner.delivery);
  return writtenBy(owner, old, (text) => /^kind: (?:Namespace|PersistentVolumeClaim)$/m.test(text)).flatMap(
    (object) => {
      const isWhole = object.kind === 'Namespace';
      const home = object.namespace ?? owner.parts[0]?.namespace;
      const has = (setting: Setting, each: Owner | undefined): boolean =>
        (each?.parts ?? [])
          .flatMap(setting.headsOf)
          .some(
            ({ kind, name, namespace }) =>
              kind === object.kind && name === object.name && (isWhole || namespace === home),
          );
      const { stopsPruning, stopsCascade } = optionsOf(withCommonMetadata(old.parsed(object.text), rules), rules);
      if (has(here, next) || (next === undefined ? stopsCascade : stopsPruning) !== undefined) return [];
      const other = old.version.project.owners.find(
        (each) =>
          each.entryPoint === owner.entryPoint &&
          each.cluster === owner.cluster &&
          has(old, each) &&
          has(here, here.twinOf(each, old)),
      );
      if (other === undefined) return [];
      return {
        reason: 'shared-object-pruned',
        key: '',
        text: `gives up ${titleOf(object)}, which ${titleOf(ownerName(other))} applies too. If it was the last to write it, it deletes it with ${isWhole ? 'all its pods and claims' : 'its data'}.`,
        advice: safe('Switch pruning off for it in both owners first, and remove it in a later change'),
        place: object.place,
      };
    },
  );
}

function wholeContent(owner: Owner, here: Setting, old: Setting): readonly Obstacle[] {
  if (owner.delivery.tool !== 'flux' || here.owners(ownerName(owner), owner, old).length > 0) return [];
  const facts = {
    key: '',
    advice: safe('First deploy it with prune: false, if these objects must stay'),
    place: () => fieldOf(owner, ['kind']),
  };
  const remote = owner.leftOut.find(({ type }) => type === 'remote base');
  if (remote !== undefined)
    return [
      {
        ...facts,
        reason: 'remote-objects-pruned',
        text: `is deleted. Flux then deletes all that it has applied from ${remote.name}, also claims and CRDs.`,
      },
    ];
  const own = owner.parts.find((part) => inputsOf(part).includes(owner.object.file.path));
  // Without its folder, it only fails.
  if (own === undefined || !here.version.project.files.names(old.version.counterpartOf(folderOf(entryOf(own))))?.length)
    return [];
  return [
    {
      ...facts,
      reason: 'prunes-itself',
      text: 'leaves the folder that it applies. It then prunes itself, and can delete all that it has applied.',
    },
  ];
}
