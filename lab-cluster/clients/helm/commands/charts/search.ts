// `helm search`: finds charts in the repositories that the user has added. Models pkg/cmd/search.
import { goRegex } from '../../../../base/text/user-pattern.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { runFetching } from '../../../../unix/download.ts';
import { caught, fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import { formatted, outputFlag, tableText } from '../../cli/output.ts';
import { parseConstraint } from '../../functions/semver/constraint.ts';
import { inRange } from '../../repository/choose-version.ts';
import { downloaderOf } from '../../repository/remote/command-downloads.ts';
import type { IndexedChart, IndexEntry } from '../../repository/remote/index-file.ts';
import { readRepositories, type Repository } from '../../repository/repositories-file.ts';

interface NamedChart extends IndexedChart {
  readonly name: string;
  /** With the name of its repository. */
  readonly fullName: string;
}

const resultFlags = {
  'fail-on-no-result': { type: 'boolean', help: 'Fail if no chart matches.' },
  'max-col-width': { type: 'int', default: 50, help: 'The width at which a column is cut.' },
  output: outputFlag,
} as const;

const hub = defineHelmCommand({
  name: 'hub',
  summary: 'Search the Artifact Hub. It is not simulated',
  usage: '[KEYWORD] [flags]',
  completes: ['nothing'],
  flags: {
    ...resultFlags,
    endpoint: { type: 'string', help: 'The address of the hub.' },
    'list-repo-url': { type: 'boolean', help: 'Also print the address of each repository.' },
  },
  run: () =>
    fail('helm search hub is not simulated: search the Artifact Hub in your browser, and then use "helm repo add"'),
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
    const listed = new Set<string>();
    const results = (yield* chartsOf(ctx, repositories))
      .filter((chart) => flags.regexp || mayMatch(chart, args.join(' ')))
      .flatMap((chart) =>
        inRange(chart.versions(), range).map((entry) => ({
          name: chart.fullName,
          entry,
          rank: rankOf(chart, entry, find),
        })),
      )
      .filter(({ rank }) => rank >= 0)
      .sort((one, other) => one.rank - other.rank || (one.name < other.name ? -1 : one.name > other.name ? 1 : 0))
      .filter(({ name }) => flags.versions || listed.size < listed.add(name).size)
      .map(({ name, entry: { version, appVersion = '', description = '' } }) => ({
        name,
        version,
        app_version: appVersion,
        description,
      }));
    if (results.length === 0 && flags['fail-on-no-result']) fail('no results found');
    const rows = [
      ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'],
      ...results.map((result) => Object.values(result)),
    ];
    yield* ctx.print(
      formatted(flags.output, results, () =>
        results.length === 0 ? 'No results found\n' : tableText(rows, flags['max-col-width'] || Infinity),
      ),
    );
  },
});

export const search = defineHelmCommand({
  name: 'search',
  summary: 'Find charts by a keyword',
  subcommands: [hub, repo],
});

function* chartsOf(ctx: HelmContext, repositories: readonly Repository[]): Task<readonly NamedChart[]> {
  const downloader = downloaderOf(ctx, repositories);
  const charts: NamedChart[] = [];
  for (const repository of repositories) {
    try {
      const index = yield* runFetching(ctx.process, downloader.index(repository.url));
      for (const [name, chart] of index) charts.push({ ...chart, name, fullName: `${repository.name}/${name}` });
    } catch (error) {
      yield* ctx.complain(`WARNING: The repository "${repository.name}" is not searched: ${caught(error).message}\n`);
    }
  }
  return charts;
}

/**
 * Saves parsing most charts of a large index. It looks for single words, because YAML may break a line between them.
 */
function mayMatch({ fullName, text }: NamedChart, keyword: string): boolean {
  const words = (keyword.match(/[\w/-]+/g) ?? []).map((word) => new RegExp(word, 'i'));
  return text === undefined || words.every((word) => word.test(fullName) || word.test(text));
}

function regexFinder(pattern: string): (line: string) => number {
  const regex = goRegex(pattern);
  if (typeof regex === 'string') return fail(regex);
  return (line) => {
    const matcher = regex.matcher(line);
    return matcher.find() ? matcher.start() : -1;
  };
}

/** The number of the first field that matches, or -1. */
function rankOf({ name, fullName }: NamedChart, entry: IndexEntry, find: (line: string) => number): number {
  const line = [name, fullName, entry.description ?? '', entry.keywords?.join(' ') ?? ''].join('\v');
  const at = find(line);
  return at < 0 ? -1 : line.slice(0, at).split('\v').length - 1;
}
