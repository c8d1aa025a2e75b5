// Makes the manifests of stand-ins, and changes the user's manifests so that they use them. Both get a mark that
// verdicts see.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { INVENTED, STAND_IN } from '../../../api/shared/object/stand-in.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { isSops, sopsStandIn } from '../../application/sops.ts';
import { grouped } from '../../application/surroundings.ts';
import { applyEdit } from '../../application/apply-edit.ts';
import { isNamed } from '../release.ts';
import { withCertificates } from './invented-values.ts';
import { assumptionText, needTitle } from './need-text.ts';
import type { Need, StandInManifest } from './need-types.ts';

/** Without the add-ons and the changes of nodes, which `features/runner/supply.ts` adds. */
export function standInManifests(needs: readonly Need[]): readonly StandInManifest[] {
  return needs.flatMap((need) =>
    (need.standIn.manifests ?? []).map((manifest) => marked(cloneValue(manifest), [need])),
  );
}

/**
 * Returns a function that gives the manifest to apply. Most stay as they are. A SOPS file gets values, and a volume on
 * a file server gets the simulated one. `namespace` is for the manifests that name none.
 */
export function withStandIns(needs: readonly Need[], namespace: string): <T>(manifest: T) => T {
  const uses = needs.flatMap((need) =>
    need.neededBy.flatMap(({ object, edits }) => (edits ? [{ need, object, edits }] : [])),
  );
  const byName = grouped(uses, ({ object }) => [`${object.kind}/${object.metadata.name}`]);
  return <T>(written: T) => {
    const manifest = isSops(written) ? ((sopsStandIn(written) ?? written) as T) : written;
    if (!isNamed(manifest)) return manifest;
    const space = manifest.metadata.namespace || namespace;
    const named = byName.get(`${manifest.kind}/${manifest.metadata.name}`) ?? [];
    const own = named.filter(({ object }) => (object.metadata.namespace ?? space) === space);
    if (own.length === 0) return manifest;
    const copy = cloneValue(manifest) as typeof manifest;
    // Another version of the object may lack the field.
    for (const edit of own.flatMap(({ edits }) => edits))
      if (valueAt(copy, edit.path.slice(0, -1)) !== undefined) applyEdit(copy, edit);
    return marked(copy, [...new Set(own.map(({ need }) => need))]);
  };
}

function marked<T>(manifest: T, needs: readonly Need[]): T {
  const annotate = (key: string, value: string): boolean =>
    applyEdit(manifest, { op: 'set', path: ['metadata', 'annotations', key], value });
  annotate(STAND_IN, needs.map(assumptionText).join('\n'));
  const invented = needs.find(({ standIn }) => standIn.isInvented);
  if (invented !== undefined) annotate(INVENTED, needTitle(invented));
  return withCertificates(manifest);
}
