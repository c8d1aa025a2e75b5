// The registry of an image is a mistyped form of a well-known one.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { likenessOf } from '../../near-miss.ts';
import { defineRule } from '../../rule.ts';
import { forContainers } from '../reading/pod-rule.ts';

const REGISTRIES = [
  'docker.io',
  'ghcr.io',
  'gcr.io',
  'nvcr.io',
  'icr.io',
  'quay.io',
  'lscr.io',
  'registry.k8s.io',
  'registry.gitlab.com',
  'mcr.microsoft.com',
  'public.ecr.aws',
];

const causes = defineWording({
  registryTypo: ({ written, meant, path, image }: { written: string; meant: string; path: Path; image: string }) => ({
    state: 'cannot pull its image',
    because: `the registry ${written} looks like a typo of ${meant}`,
    repair: replacement({ path }, image.replace(written, meant), safe(`Write ${image.replace(written, meant)}`)),
  }),
});

export const mistypedRegistry = defineRule<Finding>(
  forContainers(function* ({ container: { image = '' }, path: at }) {
    const [, written = ''] = /^([a-z\d-]+\.[a-z\d.-]+)\//.exec(image) ?? [];
    if (written === '' || REGISTRIES.includes(written)) return;
    const meant = REGISTRIES.find((registry) => likenessOf(written, registry) === 'typo');
    if (meant === undefined) return;
    const path = [...at, 'image'];
    yield {
      name: 'image-cannot-be-pulled',
      outcome: 'may-fail',
      path,
      ...causes.registryTypo({ written, meant, path, image }),
    };
  }),
);
