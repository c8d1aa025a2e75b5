// `helm create`: writes a new chart.
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import { starterChart } from '../../repository/charts/starter.ts';
import { exists, isFolder, readLocalChart, writeChartFiles } from '../../repository/local-charts.ts';
import { packedFiles } from '../../repository/pack-chart.ts';
import { helmFolder } from '../../repository/repositories-file.ts';

const MAX_NAME_LENGTH = 250;

export const create = defineHelmCommand({
  name: 'create',
  summary: 'Write a new chart that runs nginx, as a start for your own',
  usage: 'NAME [flags]',
  example: 'helm create shop\nhelm install my-shop ./shop',
  argumentCount: [1, 1],
  flags: {
    starter: {
      type: 'string',
      short: 'p',
      help: 'A chart to copy instead. <CHARTNAME> in its templates becomes the new name.',
    },
  },
  *run(ctx, { args: [typed = ''], flags }) {
    yield* ctx.print(`Creating ${typed}\n`);
    const folder = ctx.absolute(typed);
    const slash = folder.lastIndexOf('/');
    const [parent, name] = [folder.slice(0, slash) || '/', folder.slice(slash + 1)];
    if (name === '' || name.length > MAX_NAME_LENGTH)
      fail(`chart name must be between 1 and ${MAX_NAME_LENGTH} characters`);
    if (!/^[\w.-]+$/.test(name)) fail('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
    if (!exists(ctx, parent)) fail(`stat ${parent}: no such file or directory`);
    if (exists(ctx, folder) && !isFolder(ctx, folder)) fail(`file ${folder} already exists and is not a directory`);
    if (flags.starter !== '') return yield* copyStarter(ctx, flags.starter, folder, name);
    for (const [file, text] of Object.entries(starterChart(name))) {
      if (exists(ctx, `${folder}/${file}`))
        yield* ctx.complain(`WARNING: File "${folder}/${file}" already exists. Overwriting.\n`);
      ctx.writeFile(`${folder}/${file}`, text);
    }
    ctx.process.files.makeFolder(toBytes(`${folder}/charts`));
  },
});

function* copyStarter(ctx: HelmContext, starter: string, folder: string, name: string): Task<void> {
  const path = starter.startsWith('/') ? starter : `${helmFolder(ctx, 'DATA')}/starters/${starter}`;
  if (!exists(ctx, path)) fail(`could not load ${path}: stat ${path}: no such file or directory`);
  const metadata = {
    name,
    description: 'A Helm chart for Kubernetes',
    type: 'application',
    version: '0.1.0',
    appVersion: '0.1.0',
    apiVersion: 'v2',
  };
  const files = packedFiles(yield* readLocalChart(ctx, path)).map((file) => {
    if (file.name === 'Chart.yaml') return { ...file, text: yamlText(metadata) };
    return /^(?:templates\/|values\.yaml$)/.test(file.name)
      ? { ...file, text: file.text.replaceAll('<CHARTNAME>', name) }
      : file;
  });
  writeChartFiles(ctx, folder, files);
}
