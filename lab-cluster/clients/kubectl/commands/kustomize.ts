// `kubectl kustomize`: prints the objects that a kustomization describes.
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { writeText } from '../cli/files.ts';
import { kustomized } from '../kustomize/build.ts';

export const kustomize = defineCommand({
  name: 'kustomize',
  summary: 'Build a kustomization target from a directory',
  usage: 'DIR [flags]',
  completes: 'files',
  flags: { output: { type: 'string', short: 'o', help: 'The file to write to.' } },
  *run(ctx, { args, flags }) {
    if (args.length > 1) fail('specify one path to kustomization.yaml');
    const text = kustomized(ctx.process, args[0] ?? '.');
    if (flags.output === '') yield* ctx.print(text);
    else writeText(ctx.process, flags.output, text);
  },
});
