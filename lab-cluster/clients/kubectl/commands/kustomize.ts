// `kubectl kustomize`: prints the objects that a kustomization describes.
import { loadHelm } from '../../helm/load-helm.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { kustomized } from '../kustomize/kustomized.ts';
import { buildFlags } from '../kustomize/program/build-flags.ts';

export const kustomize = defineCommand({
  name: 'kustomize',
  summary: 'Build a kustomization target from a directory',
  usage: 'DIR [flags]',
  completes: 'files',
  flags: buildFlags,
  *run(ctx, { args, flags }) {
    if (args.length > 1) fail('specify one path to kustomization.yaml');
    const chance = { random: ctx.process.system.rng, nowMs: ctx.dateMs };
    yield* ctx.print(
      yield* kustomized(ctx, args[0] ?? '.', {
        ...flags,
        renderChart: (files, entry) => loadHelm().renderChartEntry(files, entry, ctx.release, chance),
      }),
    );
  },
});
