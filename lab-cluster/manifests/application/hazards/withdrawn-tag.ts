// Some images have left their registry, such as the version tags of Bitnami's, and some have no tag `latest`.
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { MissingImage } from '../../../components/node/images/image-catalogue.ts';
import type { ImageReference } from '../../../components/node/images/image-reference.ts';
import { hasMovedToLegacy, isMissingLatest } from '../../../components/node/images/registries.ts';
import { activityOf } from '../activity.ts';
import { defineWording } from '../finding.ts';
import type { Finding } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';

const causes = defineWording({
  noLatestTag: ({ found }: { found: ImageReference & { readonly missing: MissingImage } }) => ({
    state: 'cannot pull its image',
    because: `${found.repository} has no latest tag, which is also the default`,
    repair: safe('Add a version tag to the image'),
  }),
  withdrawn: ({ image, advice }: { image: string; advice: string }) => ({
    state: 'cannot pull its image',
    because: `${image} has been removed from its registry`,
    repair: safe(advice),
  }),
  movedToLegacy: ({
    found,
    value,
    path,
  }: {
    found: ImageReference & { readonly missing: MissingImage };
    value: string;
    path: Path;
  }) => {
    const edits = [{ op: 'set', path: [...path, 'image'], value } as const];
    return {
      state: 'cannot pull its image',
      because: `Bitnami moved ${found.tag === 'latest' ? 'this image' : `its version tags, such as ${found.tag},`} from docker.io/bitnami to docker.io/bitnamilegacy in 2025`,
      repair: { ...safe(`Write ${value}, which gets no updates, or choose another image`), edits },
    };
  },
});

export const withdrawnTag = defineRule<Finding>({
  kinds: kindsWithPods,
  *find(object, { images }) {
    for (const { container, path } of workloadOf(object)?.containers ?? []) {
      const { image = '' } = container;
      const found = images.find(image);
      if (found === undefined || !('missing' in found) || activityOf(object) === 'idle') continue;
      if (found.advice !== undefined)
        yield {
          name: 'image-tag-withdrawn',
          outcome: 'fails',
          object,
          path: [...path, 'image'],
          stopsPod: 'at-start',
          ...causes.withdrawn({ image, advice: found.advice }),
        };
      if (isMissingLatest(found))
        yield {
          name: 'image-tag-withdrawn',
          // Tools such as Kustomize add the tag to a name without one.
          outcome: image.endsWith(':latest') ? 'fails' : 'may-fail',
          object,
          path: [...path, 'image'],
          stopsPod: 'at-start',
          ...causes.noLatestTag({ found }),
        };
      if (!hasMovedToLegacy(found)) continue;
      const value = image.replace('bitnami/', 'bitnamilegacy/');
      yield {
        name: 'image-tag-withdrawn',
        outcome: 'fails',
        object,
        path: [...path, 'image'],
        stopsPod: 'at-start',
        ...causes.movedToLegacy({ found, value, path }),
      };
    }
  },
});
