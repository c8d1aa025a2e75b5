// `helm show`: prints parts of a chart. Models pkg/action/show.go.
import { findResults, resultText } from '../../../../api/shared/jsonpath/jsonpath.ts';
import { JsonPathError } from '../../../../api/shared/jsonpath/jsonpath-error.ts';
import { parseJsonPath } from '../../../../api/shared/jsonpath/jsonpath-parse.ts';
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { type Chart, fileOf } from '../../chart/chart.ts';
import { defineHelmCommand, type HelmCommand } from '../../cli/command.ts';
import { jsonOf } from '../../functions/json-text.ts';
import { chartFlags, locateChart } from '../chart-flags.ts';

const ARGUMENTS = { usage: '[CHART] [flags]', argumentCount: [1, 1] } as const;

export const show = defineHelmCommand({
  name: 'show',
  aliases: ['inspect'],
  summary: 'Print the description, the default values, the README or the CRDs of a chart',
  subcommands: [
    part('all', 'Print all that the other subcommands print', (chart) => {
      const [values, readme] = [valuesText(chart), readmeText(chart)];
      return `${chartText(chart)}${values && `---\n${values}`}${readme && `---\n${readme}`}${crdsText(chart)}`;
    }),
    part('chart', 'Print the Chart.yaml of a chart', chartText),
    part('crds', 'Print the files in the folder crds/ of a chart', crdsText),
    part('readme', 'Print the README of a chart', readmeText),
    defineHelmCommand({
      name: 'values',
      summary: 'Print the values.yaml of a chart',
      example: 'helm show values lab/web > my-values.yaml',
      ...ARGUMENTS,
      flags: {
        ...chartFlags,
        jsonpath: { type: 'string', help: 'Print only what this JSONPath selects, such as {.image.tag}.' },
      },
      *run(ctx, { args: [typed = ''], flags }) {
        const chart = yield* locateChart(ctx, typed, flags);
        yield* ctx.print(flags.jsonpath === '' ? valuesText(chart) : selected(chart, flags.jsonpath));
      },
    }),
  ],
});

function part(name: string, summary: string, textOf: (chart: Chart) => string): HelmCommand {
  return defineHelmCommand({
    name,
    summary,
    ...ARGUMENTS,
    flags: chartFlags,
    *run(ctx, { args: [typed = ''], flags }) {
      yield* ctx.print(textOf(yield* locateChart(ctx, typed, flags)));
    },
  });
}

function chartText({ metadata }: Chart): string {
  return `${yamlText(metadata)}\n`;
}

function valuesText(chart: Chart): string {
  const file = fileOf(chart, 'values.yaml');
  return file === undefined ? '' : `${file.text}\n`;
}

function readmeText({ files }: Chart): string {
  const file = files.find(({ name }) => /^readme(?:\.md|\.txt)?$/i.test(name));
  return file === undefined ? '' : `${file.text}\n`;
}

function crdsText({ files, dependencies }: Chart): string {
  const own = files.filter(({ name }) => /^crds\/.*\.(?:ya?ml|json)$/i.test(name));
  return (
    own.map(({ text }) => `${text.startsWith('---') ? '' : '---\n'}${text}\n`).join('') +
    dependencies.map(crdsText).join('')
  );
}

function selected({ values }: Chart, template: string): string {
  try {
    const results = findResults(parseJsonPath(template), JSON.parse(jsonOf(values)));
    return results.map((found) => found.map(resultText).join(' ')).join('');
  } catch (error) {
    if (error instanceof JsonPathError) fail(`error parsing jsonpath ${template}: ${error.message}`);
    throw error;
  }
}
