// A name without a registry and an owner means an official image of Docker Hub, whose names are known.
import { nearestName } from '../../../../api/shared/names/nearest-name.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import { defineRule } from '../../rule.ts';
import { forImages } from '../reading/pod-rule.ts';

const POPULAR =
  'nginx busybox alpine ubuntu debian redis postgres mysql mariadb mongo httpd python rabbitmq wordpress'.split(' ');
/** Kubebuilder and the Operator SDK write this name, and their `make deploy` replaces it. */
const SCAFFOLD = 'controller:latest';

const causes = defineWording({
  cannotPull: ({ image }: { image: string }) => ({ state: 'cannot pull its image', note: rows(['Image', image]) }),
  imageTypo: ({
    written,
    near,
    value,
    path,
    image,
  }: {
    written: string;
    near: string;
    value: string;
    path: Path;
    image: string;
  }) => ({
    because: `Docker Hub has no official image ${written}, although it has ${near}`,
    repair: { ...safe(`Write ${value}`), edits: [{ op: 'set', path, value } as const] },
    note: rows(['Image', image], ['Exists', [value]]),
  }),
  alwaysPulled: ({ written, tag, policyPath }: { written: string; tag: string; policyPath: Path }) => ({
    because: `Docker Hub has no official image ${written}, and with ${policyPath.at(-1)} Always${tag === 'latest' ? ', the default for the tag latest' : ''}, the node does not use its own copy`,
    repair: {
      ...safe(`Add the registry to the name, or for an image on the node, set ${policyPath.at(-1)} to IfNotPresent`),
      edits: [{ op: 'set', path: policyPath, value: 'IfNotPresent' }],
    },
  }),
});

/** The popular image that a misspelt name probably means. */
export function popularNameNear(written: string): string | undefined {
  const similar = POPULAR.filter((name) => Math.abs(name.length - written.length) <= 2 && name[0] === written[0]);
  const near = nearestName(written, similar);
  return written.startsWith(`${near}-`) || written.startsWith('my') ? undefined : near;
}

export const unpullableImage = defineRule<Finding>(
  forImages(function* ({ image, path, policy, policyPath }, { images, scope }) {
    const found = images.find(image);
    if (found === undefined || policy === 'Never') return;
    // The simulated nodes can pull an image of the project under any name, but real ones cannot.
    const isOwn = 'definition' in found && found.definition.project !== undefined && scope === 'files';
    if (!isOwn && (!('missing' in found) || found.missing !== 'repository')) return;
    if (!found.repository.startsWith('docker.io/library/')) return;
    const written = found.repository.slice(found.repository.lastIndexOf('/') + 1);
    const near = isOwn ? undefined : popularNameNear(written);
    const effect = {
      name: 'image-cannot-be-pulled',
      outcome: 'may-fail',
      stopsPod: 'at-start',
      path,
      ...causes.cannotPull({ image }),
    } as const;
    if (near !== undefined) {
      const value = image.replace(written, near);
      yield { ...effect, ...causes.imageTypo({ written, near, value, path, image }) };
      // Tools such as Kustomize and Skaffold replace names without a tag.
    } else if (policy === 'Always' && found.digest === '' && image.includes(':') && image !== SCAFFOLD) {
      yield { ...effect, about: [image], ...causes.alwaysPulled({ written, tag: found.tag, policyPath }) };
    }
  }),
);
