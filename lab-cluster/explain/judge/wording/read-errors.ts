// The sentences and repairs for the causes that read-errors.ts finds.
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { DESCRIBE_IMAGE } from '../../../manifests/application/assumptions/known-image.ts';
import { defineCauses } from '../diagnosis.ts';
import { quoted } from '../words.ts';

export const programCauses = defineCauses({
  notSimulated: () => ({ because: 'kubelab cannot run this program, which does not mean that the manifest is wrong', next: NO_ADVICE }),
  unknownOwner: ({ image }: { image: string | undefined }) => ({
    because: `kubelab does not know who owns the files of ${image}, so this may work with the real image`,
    next: NO_ADVICE,
  }),
  limitHit: ({ line }: { line: string }) => ({
    next: NO_ADVICE,
    because: `it hit a limit of the simulation, so the manifest may be right: ${quoted(line)}`,
  }),
  unknownImage: ({ image }: { image: string | undefined }) => ({
    because: `kubelab does not know the image ${image}, so this may work with the real one`,
    next: safe(DESCRIBE_IMAGE),
  }),
});
