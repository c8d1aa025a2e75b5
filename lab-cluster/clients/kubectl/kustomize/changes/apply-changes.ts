// Applies the changes that the fields of a kustomization describe, in kustomize's order.
import { attempt, BuildFailure, during, fail } from '../failure.ts';
import { placed, spotOf } from '../reading/decode.ts';
import type { Folder } from '../reading/folder.ts';
import type { Kustomization, Selector } from '../reading/kustomization-types.ts';
import type { Resource, Resources } from '../resources.ts';
import type { Spot } from '../tree/nodes.ts';
import { addAffix, addPairs, setNamespace, setReplicas } from './common-fields.ts';
import type { Fields } from './default-fields.ts';
import { joinedSpecs } from './field-specs.ts';
import { changeImages } from './images.ts';
import { applyOldJsonPatch, applyOldMerge, applyPatch } from './patches.ts';
import { applyReplacements } from './replacements.ts';
import { targetsOf } from './selectors.ts';

export function applyChanges(folder: Folder, file: Kustomization, resources: Resources, fields: Fields): void {
  const run = (spot: Spot, work: (spot: Spot) => void, target: Selector = {}): void => {
    const affected = (): readonly Resource[] => {
      const found = attempt(() => targetsOf(resources, target));
      return found instanceof BuildFailure ? resources.all : found;
    };
    folder.ctx.step(() => during(spot, () => work(spot)), affected);
  };
  const { namespace = '', namePrefix = '', nameSuffix = '' } = file;
  const merges = placed(file.patchesStrategicMerge);
  let empty = 0;
  for (const [entry, spot] of merges)
    run(spot, () => {
      if (applyOldMerge(folder, resources, entry, spot) === 0 && ++empty === merges.length)
        fail('trouble configuring builtin PatchStrategicMergeTransformer: patch appears to be empty');
    });
  for (const [entry, spot] of placed(file.patches)) run(spot, () => applyPatch(folder, resources, entry), entry.target);
  run(spotOf(file, 'namespace'), (spot) => setNamespace(resources, { namespace, spot, fieldSpecs: fields.namespace }));
  run(spotOf(file, 'namePrefix'), (spot) => addAffix(resources, 'prefixes', namePrefix, spot, fields.namePrefix));
  run(spotOf(file, 'nameSuffix'), (spot) => addAffix(resources, 'suffixes', nameSuffix, spot, fields.nameSuffix));
  for (const [{ pairs, includeSelectors, includeTemplates, fields: own = [] }, spot] of placed(file.labels)) {
    const usual = includeSelectors
      ? fields.commonLabels
      : includeTemplates
        ? fields.templateLabels
        : [{ path: 'metadata/labels', create: true }];
    run(spot, () => addPairs(resources, pairs, joinedSpecs(joinedSpecs(own, fields.labels), usual)));
  }
  run(spotOf(file, 'commonLabels'), () => addPairs(resources, file.commonLabels, fields.commonLabels));
  run(spotOf(file, 'commonAnnotations'), () => addPairs(resources, file.commonAnnotations, fields.commonAnnotations));
  for (const [entry, spot] of placed(file.patchesJson6902))
    run(spot, () => applyOldJsonPatch(folder, resources, entry), entry.target);
  for (const [entry, spot] of placed(file.replicas))
    run(spot, () => setReplicas(resources, entry, fields.replicas), { name: entry.name ?? '' });
  run(spotOf(file, 'images'), () =>
    changeImages(resources, [...(file.images ?? []), ...(file.imageTags ?? [])], fields.images),
  );
  for (const [entry, spot] of placed(file.replacements)) run(spot, () => applyReplacements(folder, resources, entry));
}
