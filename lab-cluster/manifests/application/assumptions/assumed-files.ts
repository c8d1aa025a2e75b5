// Files that a pod expects and that the simulation cannot know: those of an image volume, of `fileKeyRef` and of a
// certificate.
import { hasUnknownFiles } from '../../../components/node/images/image-definition.ts';
import { imageVolumesOf } from '../hazards/reading/mounts.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { kindsWithPods, type Workload, workloadOf } from '../workload.ts';
import { definitionOf } from './known-image.ts';
import { clusterAssumptions } from './wording/cluster.ts';
import { programAssumptions } from './wording/programs.ts';

type Assumed = Omit<Assumption, 'object'>;

export const assumedFiles = defineRule<Assumption>({
  kinds: kindsWithPods,
  find(object, around) {
    const workload = workloadOf(object);
    if (workload?.spec.volumes === undefined) return [];
    return [...ofImages(workload, around), ...ofVariables(workload, around), ...ofCertificates(workload)].map(
      (each) => ({
        ...each,
        object,
      }),
    );
  },
});

function* ofImages(workload: Workload, around: Surroundings): Iterable<Assumed> {
  for (const { name, source, path } of imageVolumesOf(workload)) {
    const { reference: image = '' } = source;
    const definition = definitionOf({ name, image }, around);
    if (definition === undefined || !hasUnknownFiles(definition)) continue;
    yield {
      name: 'unknown-files',
      about: 'setting',
      path: [...path, 'reference'],
      ...programAssumptions.imageVolume({ image, volume: name }),
    };
  }
}

function* ofVariables({ containers }: Workload, around: Surroundings): Iterable<Assumed> {
  for (const { container, path } of containers)
    for (const [index, { name, valueFrom }] of (container.env ?? []).entries()) {
      const file = valueFrom?.fileKeyRef;
      if (file === undefined) continue;
      const writer = containers.find(
        ({ container: other }) =>
          other !== container &&
          other.volumeMounts?.some((mount) => mount.name === file.volumeName) &&
          definitionOf(other, around)?.isUnlisted,
      );
      if (writer === undefined) continue;
      const words = programAssumptions.writtenVariable({
        writer: writer.container.name,
        key: file.key,
        file: file.path,
        variable: name,
      });
      yield { name: 'unknown-files', about: 'setting', path: [...path, 'env', index], ...words };
    }
}

function* ofCertificates({ spec, path }: Workload): Iterable<Assumed> {
  for (const [index, { projected }] of (spec.volumes ?? []).entries())
    for (const { podCertificate: source } of projected?.sources ?? []) {
      if (source === undefined) continue;
      const words = clusterAssumptions.signer({ signerName: source.signerName, keyType: source.keyType });
      yield { name: 'unknown-files', about: 'setting', path: [...path, 'spec', 'volumes', index], ...words };
    }
}
