// The API server stores any text as the name of an image. Only the kubelet parses it.
import { readImageTag } from '../../../../api/core/pod/image-reference.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Clause, Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { hasPlaceholder } from '../../placeholders.ts';
import { CANNOT_START } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import { wordsOf } from '../../wording.ts';
import { forImages } from '../reading/pod-rule.ts';

const causes = defineWording({
  quotes: () => ({ because: 'has quotes that YAML does not remove' }),
  space: () => ({ because: 'has a space' }),
  url: () => ({ because: 'begins like a URL' }),
  capitals: () => ({ because: 'has capital letters before its tag' }),
  extraSlash: () => ({ because: 'has a slash too many' }),
  extraColon: () => ({ because: 'has a colon too many' }),
  colonBeforeDigest: () => ({ because: 'has a colon instead of @ before its digest' }),
  invalidName: (evidence: { image: string; slip: Clause | undefined; corrected: string | undefined; path: Path }) => {
    const { image, slip, corrected, path } = evidence;
    return {
      because: `the image name ${JSON.stringify(image)} ${slip === undefined ? otherCause(image) : wordsOf(slip.because)}`,
      repair:
        corrected === undefined
          ? safe('Write the image as NAME:TAG or REGISTRY/NAME:TAG')
          : replacement({ path }, corrected, safe(`Write ${corrected}`)),
    };
  },
});

/** The usual slips, each with its correction. */
const SLIPS: readonly (readonly [cause: Clause, corrected: (image: string) => string])[] = [
  [causes.quotes(), (image) => image.replace(/["'`\u2018-\u201e\u00ab\u00bb]/g, '')],
  [causes.space(), (image) => image.replace(/[\s\u200b]/g, '')],
  [causes.url(), (image) => image.replace(/^\w+:\/\//, '')],
  [causes.capitals(), (image) => image.replace(/^(?:.*\/)?[^:@]*/, (name) => name.toLowerCase())],
  [causes.extraSlash(), (image) => image.replace(/^\/|\/(?=[/:]|$)/g, '')],
  [causes.extraColon(), (image) => image.replace('::', ':')],
  [causes.colonBeforeDigest(), (image) => image.replace(/:@?sha256:/, '@sha256:')],
];

export const invalidImage = defineRule<Finding>(
  forImages(function* ({ image, path }, { scope }) {
    if (readImageTag(image) !== undefined) return;
    // ko replaces its own addresses, and OpenShift fills in a blank name.
    if (scope === 'files' && (hasPlaceholder(image) || /^ko:\/\/|^\s*$/.test(image))) return;
    const [slip, correct] = SLIPS.find(([, each]) => readImageTag(each(image)) !== undefined) ?? [];
    const corrected = correct?.(image);
    yield {
      name: 'invalid-image-name',
      outcome: 'fails',
      ...CANNOT_START,
      path,
      ...causes.invalidName({ image, slip, corrected, path }),
    };
  }),
);

function otherCause(image: string): string {
  if (image.endsWith(':')) return 'has an empty tag';
  return /:[^/@]*:[^/]*$/.test(image) ? 'has two tags' : 'is not a valid reference';
}
