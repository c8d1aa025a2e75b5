// Finds what newly keeps a Flux or Argo CD object from applying its files. No simulated controller would show it.
import { grouped } from '../../../../manifests/application/surroundings.ts';
import { inputsOf } from '../../../../manifests/project/applications/heads.ts';
import { cached } from '../../../../manifests/project/files/listing.ts';
import { ancestorsOf, ownerName } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../../manifests/project/project-types.ts';
import { titlesOf } from '../../watch/words.ts';
import type { Entry } from '../entries.ts';
import type { Pairing } from '../pairs.ts';
import type { BlockedOwner, TouchedEnvironment } from '../touched-types.ts';
import { lineOf } from '../unjudged/comparison.ts';
import { both, type Both, type Version } from '../versions.ts';
import { failuresOf } from '../members.ts';
import { projectLimits } from './app-projects.ts';
import { emptiedVariables, missingNamespaces, strayFiles, undecryptedSecrets } from './content.ts';
import { unseenDeletions } from './pruning.ts';
import {
  dependencyCycles,
  lostHealthChecks,
  misplacedValues,
  missingDependencies,
  missingPaths,
  missingSources,
} from './references.ts';
import { type Obstacle, type Search, Setting } from './setting.ts';
import { NO_ADVICE } from '../../../../base/text/repair-harm.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

const OF_CONTENT = [emptiedVariables, missingNamespaces, undecryptedSecrets, dependencyCycles];
const OF_ABSENCE = [missingDependencies, missingSources, misplacedValues, lostHealthChecks];

export function blockedOwners(
  versions: Both<Version>,
  { pairs, unknown }: Pairing,
  changed: readonly Entry[],
): readonly BlockedOwner[] {
  const { before: old, after: here } = both((side) => new Setting(versions[side]));
  const { project, isRead } = versions.after;
  // What only one version can read would seem to come or go.
  const isWhole =
    unknown.length === 0 &&
    pairs.every((pair) => {
      const { before, after } = both((side) => failuresOf(pair[side]?.application ?? { parts: [] }).length);
      return before === after;
    });
  const edited = new Set(changed.map(({ kind, name }) => `${kind}/${name}`));
  const touched = new Set(changed.map(({ member }) => member.application.owner));
  const searchesFor = (owner: Owner): readonly Search[] => {
    const { kind, name } = owner.object.generator ?? owner.object;
    const isTouched = touched.has(owner) || edited.has(`${kind}/${name}`);
    const isNamed =
      isTouched ||
      ancestorsOf(owner).some(({ object }) => isRead(object.file.path)) ||
      owner.parts.flatMap(inputsOf).some(isRead);
    const hasNewLimits = isTouched || edited.has(`AppProject/${owner.object.text('spec', 'project')}`);
    if (owner.delivery.options.isSuspended) return [];
    return [
      ...(isNamed ? [missingPaths, strayFiles] : []),
      ...(isTouched ? OF_CONTENT : []),
      ...(isWhole && changed.length > 0 ? OF_ABSENCE : []),
      ...(isWhole && hasNewLimits ? [projectLimits] : []),
    ];
  };
  // The previous version counts as running, so the cluster has what any of its owners lacks in the files.
  const oldKeys = cached(
    (search: Search) =>
      new Set(versions.before.project.owners.flatMap((owner) => search(owner, old, old)).map(({ key }) => key)),
  );
  const found = project.owners.flatMap((owner) =>
    searchesFor(owner).flatMap((search) =>
      search(owner, here, old)
        .filter(({ key }) => !oldKeys(search).has(key))
        .map((obstacle) => ({ ...obstacle, owner })),
    ),
  );
  const deletions = versions.before.project.owners
    .filter((owner) => isWhole && (touched.has(owner) || edited.has(`${owner.object.kind}/${owner.object.name}`)))
    .flatMap((owner) => unseenDeletions(owner, here, old).map((obstacle) => ({ ...obstacle, owner })));
  const cleared = project.owners
    .filter((owner) => isWhole && touched.has(owner))
    .flatMap((owner) => {
      const twin = old.twinOf(owner, here);
      if (twin === undefined || missingNamespaces(owner, here, old).length > 0) return [];
      return missingNamespaces(twin, old, old).map((obstacle) => ({ ...obstacle, owner: twin }));
    });
  const repairs = worded(cleared, versions.before).map((each) => ({
    ...each,
    text: `This problem is gone: ${each.text}`,
    advice: NO_ADVICE,
    isRepaired: true,
  }));
  return [...worded(found, versions.after), ...worded(deletions, versions.before), ...repairs];
}

/** One for all owners with the same obstacle. */
function worded(found: readonly (Obstacle & { readonly owner: Owner })[], version: Version): readonly BlockedOwner[] {
  return [...grouped(found, ({ owner, text }) => [`${owner.parent && owner.entryPoint} ${text}`]).values()].map(
    (same) => {
      const { owner, reason, text, advice, isProven = false, place } = same[0] as (typeof found)[number];
      const others = same.slice(1).map((each) => ownerName(each.owner));
      const rest = others.length === 0 ? '' : ` The same goes for ${titlesOf(others)}.`;
      return {
        owner,
        others,
        reason,
        advice,
        isProven,
        text: `${titleOf(ownerName(owner))} ${text}${rest}`,
        place: lineOf(version, place()),
      };
    },
  );
}

/** Each goes to an environment of its entry point. Without any, it gets one in which nothing runs. */
export function withBlocked(
  environments: readonly TouchedEnvironment[],
  blocked: readonly BlockedOwner[],
  versions: Both<Version>,
): readonly TouchedEnvironment[] {
  const [first] = blocked;
  if (first === undefined) return environments;
  if (environments.length === 0)
    return [
      { name: first.owner.object.name, ...both((side) => versions[side].project.narrowedTo([])), pairs: [], blocked },
    ];
  const homes = grouped(blocked, ({ owner }) => {
    const indexes = environments.flatMap(({ before, after }, index) =>
      [...before.applications, ...after.applications].some(({ entryPoint }) => entryPoint === owner.entryPoint)
        ? String(index)
        : [],
    );
    return [indexes[0] ?? '0'];
  });
  return environments.map((each, index) => ({
    ...each,
    blocked: [...new Map(homes.get(String(index))?.map((one) => [one.text, one])).values()],
  }));
}
