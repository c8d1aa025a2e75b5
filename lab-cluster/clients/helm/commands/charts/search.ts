// `helm search`: finds charts in the repositories that the user has added. Models pkg/cmd/search.
import { goRegex } from '../../../../api/cel/regex.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { Chart } from '../../chart/chart.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { formatted, outputFlag, tableText } from '../../cli/output.ts';
import { parseConstraint } from '../../functions/semver/constraint.ts';
import { chartsAt, hasVersionIn, NO_INTERNET } from '../../repository/lab-repository.ts';
import { readRepositories } from '../../repository/repositories-file.ts';

const resultFlags = {
  'fail-on-no-result': { type: 'boolean', help: 'Fail if no chart matches.' },
  'max-col-width': { type: 'int', default: 50, help: 'The width at which a column is cut.' },
  output: outputFlag,
} as const;

const hub = defineHelmCommand({
  name: 'hub',
  summary: 'Search the Artifact Hub. It is on the internet, so this fails here',
  usage: '[KEYWORD] [flags]',
  completes: ['nothing'],
  flags: {
    ...resultFlags,
    endpoint: { type: 'string', help: 'The address of the hub.' },
    'list-repo-url': { type: 'boolean', help: 'Also print the address of each repository.' },
  },
  run: () => fail(`the Artifact Hub cannot be searched: ${NO_INTERNET}`),
});

const repo = defineHelmCommand({
  name: 'repo',
  summary: 'Search the names, descriptions and keywords of the charts in your repositories',
  usage: '[keyword] [flags]',
  example: '# List all charts\nhelm search repo\n\n# List the versions of one\nhelm search repo lab/web --versions',
  completes: ['nothing'],
  flags: {
    ...resultFlags,
    devel: { type: 'boolean', help: 'Also list prereleases. --version wins over it.' },
    regexp: { type: 'boolean', short: 'r', help: 'The keyword is a regular expression.' },
    version: { type: 'string', help: 'List only the versions in this range, such as ^1.0.' },
    versions: { type: 'boolean', short: 'l', help: 'List every version, not only the newest.' },
  },
  *run(ctx, { args, flags }) {
    const repositories = readRepositories(ctx);
    if (repositories.length === 0) fail('no repositories configured');
    const range = flags.version || (flags.devel ? '>0.0.0-0' : '>0.0.0');
    const constraint = parseConstraint(range);
    if (typeof constraint === 'string') fail(`an invalid version/constraint format: ${constraint}`);
    const find = flags.regexp
      ? regexFinder(args.join(' '))
      : (line: string): number => line.toLowerCase().indexOf(args.join(' ').toLowerCase());
    for (const { name, url } of repositories)
      if (chartsAt(url) === undefined)
        yield* ctx.complain(`WARNING: The repository "${name}" is not searched: ${NO_INTERNET.split('\n')[0]}\n`);
    const results = repositories
      .flatMap(({ name, url }) => (chartsAt(url) ?? []).map((chart) => ({ chart, name: `${name}/${chart.metadata.name}` })))
      .map((result) => ({ ...result, rank: rankOf(result.name, result.chart, find) }))
      .filter(({ chart, rank }) => rank >= 0 && hasVersionIn(chart, range))
      .sort((one, other) => one.rank - other.rank || (one.name < other.name ? -1 : one.name > other.name ? 1 : 0))
      .filter(({ name }, at, all) => flags.versions || all[at - 1]?.name !== name)
      .map(({ name, chart: { metadata } }) => ({
        name,
        version: metadata.version,
        app_version: metadata.appVersion ?? '',
        description: metadata.description ?? '',
      }));
    if (results.length === 0 && flags['fail-on-no-result']) fail('no results found');
    const rows = [['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...results.map((result) => Object.values(result))];
    yield* ctx.print(
      formatted(flags.output, results, () =>
        results.length === 0 ? 'No results found\n' : tableText(rows, flags['max-col-width'] || Infinity),
      ),
    );
  },
});

export const search = defineHelmCommand({ name: 'search', summary: 'Find charts by a keyword', subcommands: [hub, repo] });

function regexFinder(pattern: string): (line: string) => number {
  const regex = goRegex(pattern);
  if (typeof regex === 'string') return fail(regex);
  return (line) => {
    const matcher = regex.matcher(line);
    return matcher.find() ? matcher.start() : -1;
  };
}

/** The number of the first field that matches, or -1. */
function rankOf(fullName: string, { metadata }: Chart, find: (line: string) => number): number {
  const line = [metadata.name, fullName, metadata.description ?? '', metadata.keywords?.join(' ') ?? ''].join('\v');
  const at = find(line);
  return at < 0 ? -1 : line.slice(0, at).split('\v').length - 1;
}
