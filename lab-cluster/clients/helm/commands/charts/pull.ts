// `helm pull`: copies a chart from a repository to the computer. Models pkg/action/pull.go.
import { fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { exists, isFolder, joinPath, writeChartFiles } from '../../repository/local-charts.ts';
import { packChart, packedFiles } from '../../repository/pack-chart.ts';
import { chartFlags, downloadChart, NO_SIGNATURES } from '../chart-flags.ts';

/** The date of the files in the archives of the simulated repository, so that each download is the same. */
const PUBLISHED_MS = Date.UTC(2025, 8, 1);

export const pull = defineHelmCommand({
  name: 'pull',
  aliases: ['fetch'],
  summary: 'Download a chart from a repository, as a .tgz file or as a folder',
  usage: '[chart URL | repo/chartname] [...] [flags]',
  example: 'helm pull lab/web --version 1.1.0 --untar',
  argumentCount: [1, Infinity],
  completes: ['nothing'],
  flags: {
    ...chartFlags,
    destination: { type: 'string', short: 'd', default: '.', help: 'The folder for the chart.' },
    prov: { type: 'boolean', help: 'Also download the signature.', notSimulated: NO_SIGNATURES },
    untar: { type: 'boolean', help: 'Unpack the chart into a folder.' },
    untardir: {
      type: 'string',
      default: '.',
      help: 'With --untar: the folder, inside the destination, that gets the folder of the chart.',
    },
  },
  *run(ctx, { args, flags }) {
    for (const reference of args) {
      const { chart, fileName, archive } = yield* downloadChart(ctx, reference, flags);
      if (flags.untar) {
        const folder = joinPath(
          flags.untardir.startsWith('/') ? '' : flags.destination,
          flags.untardir,
          chart.metadata.name,
        );
        if (exists(ctx, folder)) fail(`failed to untar: a file or directory with the name ${folder} already exists`);
        writeChartFiles(ctx, folder, archive === undefined ? packedFiles(chart) : chart.raw);
      } else {
        const path = joinPath(flags.destination, fileName);
        if (!isFolder(ctx, flags.destination)) fail(`open ${path}: no such file or directory`);
        ctx.writeFile(path, archive ?? packChart(chart, PUBLISHED_MS));
      }
    }
  },
});
