// The sentences and repairs for the causes that read-errors.ts and command-errors.ts find.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { DESCRIBE_IMAGE } from '../../../manifests/application/assumptions/known-image.ts';
import { contentOf } from '../causes/failure.ts';
import { defineCauses } from '../diagnosis.ts';
import { quoted } from '../words.ts';

export const programCauses = defineCauses({
  notSimulated: () => ({
    because: 'kubelab cannot run this program, which does not mean that the manifest is wrong',
    next: NO_ADVICE,
  }),
  unknownOwner: ({ image }: { image: string | undefined }) => ({
    because: `kubelab does not know who owns the files of ${image}, so this may work with the real image`,
    next: NO_ADVICE,
  }),
  unknownWriter: ({ image, mountName }: { image: string | undefined; mountName: string }) => ({
    because: `kubelab does not know the image ${image}, and assumes that it writes this file to volume ${mountName}`,
    next: safe(DESCRIBE_IMAGE),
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

export const commandCauses = defineCauses({
  unknownImage: ({ container, program }: { container: Container; program: string }) => ({
    because: `kubelab does not know whether ${container.image} has ${program}`,
    next: safe(DESCRIBE_IMAGE),
  }),
  noProgram: ({ container, program }: { container: Container; program: string }) => ({
    because: `the image ${container.image} has no program ${/\s/.test(program) ? quoted(program) : program}`,
    next: /(?:^|\/)bash$/.test(program)
      ? safe('Use sh instead of bash, if the image has a shell')
      : safe('Use a program that the image has, or another image'),
  }),
  unknownFormat: ({ path }: { path: string }) => ({
    because: `${path} is neither a program for the node's CPU nor a script whose first line names its interpreter`,
    next: safe('Begin a script with #!/bin/sh, or build a program for linux/amd64'),
  }),
  windowsLineEnds: () => ({
    because: 'the script has Windows line endings',
    next: safe('Save it with LF line endings'),
  }),
  notExecutable: ({ volume }: { volume: Volume }) => ({
    because: `the files of a ${contentOf(volume)?.kind} volume are not executable by default`,
    next: safe(`Set defaultMode: 0755 on volume ${volume.name}, or start the script with sh`),
  }),
  rejectedOption({
    container,
    field,
    at,
    name,
  }: {
    container: Container;
    field: 'args' | 'command';
    at: number;
    name: string;
  }) {
    const place = `${field}[${at}] of container ${container.name}`;
    if (/^[\w.-]+ /.test(container[field]?.[at] ?? ''))
      return {
        because: `${place} has an option and its value in one item`,
        next: safe('Write them as two items, or join them with ='),
      };
    return {
      because: `the program of ${container.image} does not have the option ${name}`,
      next: safe(`Correct or remove ${place}`),
    };
  },
});
