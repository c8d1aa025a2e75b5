// Reads the values of remote charts by the conventions that most charts follow. So each harm here is only possible.
import { listed } from '../../../base/text/phrases.ts';
import { ownerName } from '../../../clients/project/gitops/owner-facts.ts';
import { secretMakerOf } from '../../../clients/project/needs/makers.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { CLAIM_KEY, claimBlocksOf, isSwitchedOff, type RemoteRelease, remoteReleases } from '../watch/remote-releases.ts';
import { titleOf } from '../watch/words.ts';
import { postgresMajorOf } from './old-data.ts';

interface Risk {
  readonly reason: string;
  readonly keys: readonly string[];
  readonly result: string;
}

const NAMING_KEYS = new Map([
  ['PersistentVolumeClaim', CLAIM_KEY],
  ['Secret', /secret\w*(?:\.name|\.\d+)?$/i],
  ['ConfigMap', /configMap\w*(?:\.name|\.\d+)?$/i],
]);

export function remoteValues(observed: Observed): readonly Finding[] {
  return remoteReleases(observed).flatMap(([old, next]) => {
    const object = next?.change.after;
    if (next === undefined || object === undefined) return [];
    const about = (verb: string, { reason, keys, result }: Risk): readonly Finding[] => {
      if (keys.length === 0) return [];
      const fields = object.kind === 'HelmRelease' ? keys.map((key) => ['spec', 'values', ...key.split('.')]) : [];
      const text = `${titleOf(ownerName(next.owner))} ${verb} ${listed(keys)} in its values. ${result}.`;
      return [{ kind: 'may-fail', reason, object, fields, text }];
    };
    return [
      ...storageRisks(old, next).flatMap((risk) => about('changes', risk)),
      ...lostTargets(next, observed).flatMap((risk) => about('still has', risk)),
    ];
  });
}

function storageRisks(old: RemoteRelease, next: RemoteRelease): readonly Risk[] {
  const [had, has] = [claimBlocksOf(old), claimBlocksOf(next)];
  const changed = [...new Set([...next.values.keys(), ...old.values.keys()])].filter(
    (key) => (old.values.get(key) ?? '') !== (next.values.get(key) ?? '') && !isSwitchedOff(old, key),
  );
  const ofClaims = changed.filter((key) => had.some((block) => has.includes(block) && key.startsWith(`${block}.`)));
  const claimsIn = ({ values }: RemoteRelease): readonly unknown[] =>
    [...values].flatMap(([key, name]) => (CLAIM_KEY.test(key) && name) || []);
  const isReplaced = (key: string): boolean =>
    CLAIM_KEY.test(key) && Boolean(old.values.get(key)) && !claimsIn(next).includes(old.values.get(key));
  // A new version of a chart may only have moved the block.
  const isMoved = has.some((block) => !had.includes(block));
  return [
    {
      reason: 'claim-deleted',
      keys: had.filter((block) => !has.includes(block) && !isMoved),
      result: 'If the chart no longer makes that claim, it can be deleted with its data',
    },
    { reason: 'starts-empty', keys: changed.filter(isReplaced), result: 'Its pods may start without the data of the old claim' },
    {
      reason: 'objects-renamed',
      keys: changed.filter((key) => /^(?:\w+\.)?(?:full)?nameOverride$/.test(key)),
      result: 'If that renames its objects, Services get other addresses, claims start empty, and a changed selector is rejected',
    },
    {
      reason: 'immutable-field',
      keys: ofClaims.filter((key) => /\.(?:storageClass(?:Name)?|accessModes?(?:\.\d+)?|volumeName)$/.test(key)),
      result: 'An existing claim or claim template cannot change in that, so the upgrade may be rejected',
    },
    {
      reason: 'data-version',
      keys: changed.filter((key) => new Set([old, next].flatMap((each) => postgresAt(each, key) ?? [])).size === 2),
      result: 'Another major version of PostgreSQL cannot read the old data unless something converts it',
    },
    {
      reason: 'claim-resized',
      keys: ofClaims.filter((key) => /\.(?:size|storage)$/.test(key)),
      result: 'The upgrade is rejected if the claim shrinks, or if it is the claim template of a StatefulSet',
    },
  ];
}

/** Without a repository, the subchart or the chart names the image. */
function postgresAt({ values, owner }: RemoteRelease, key: string): string | undefined {
  if (!key.endsWith('image.tag')) return undefined;
  const image = values.get(key.replace(/tag$/, 'repository')) ?? key.split('.').at(-3) ?? owner.leftOut[0]?.name;
  return typeof image === 'string' ? postgresMajorOf(image, String(values.get(key))) : undefined;
}

function lostTargets(release: RemoteRelease, { changes, after }: Observed): readonly Risk[] {
  return [...changes.values()].flatMap(({ name, before, after: kept }) => {
    if (before === undefined || kept !== undefined || name.namespace !== release.namespace) return [];
    if (name.kind === 'Secret' && secretMakerOf(name, after.model.around)) return [];
    const keys = [...release.values].flatMap(([key, value]) =>
      value === name.name && NAMING_KEYS.get(name.kind)?.test(key) && !isSwitchedOff(release, key) ? key : [],
    );
    return { reason: 'reference-lost', keys, result: `That names ${titleOf(name)}, which this change deletes` };
  });
}
