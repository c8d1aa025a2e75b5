// Turns what a user types for a chart into the chart: a folder, a .tgz file, REPOSITORY/NAME, a name with `--repo`, or
// a URL.
// Models ChartPathOptions.LocateChart and pkg/downloader.
import type { Task } from '../../../base/sim/sim.ts';
import { quoted } from '../../go-template/strings.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import type { FlagValues } from '../../kubectl/cli/flags.ts';
import type { Chart } from '../chart/chart.ts';
import type { HelmContext } from '../cli/context.ts';
import type { HelmFlag, HelmFlags } from '../cli/flags.ts';
import { parseConstraint } from '../functions/semver/constraint.ts';
import { logLine } from '../release/release-client.ts';
import { updateDependencies } from '../repository/fetch-dependencies.ts';
import { exists, readLocalChart } from '../repository/local-charts.ts';
import { ChartDownloader, fetchChart, type FetchedChart, type Offer } from '../repository/remote/chart-downloader.ts';
import { downloaderOf, fetched } from '../repository/remote/command-downloads.ts';
import { readRepositories } from '../repository/repositories-file.ts';

const NO_LOGIN = 'kubelab downloads only public charts over verified HTTPS. Get other charts with a real helm';
export const NO_SIGNATURES = 'this helm neither signs charts nor checks signatures';

function login<const Type extends 'string' | 'boolean'>(type: Type, help: string): HelmFlag & { readonly type: Type } {
  return { type, help, notSimulated: NO_LOGIN };
}

export const loginFlags = {
  'ca-file': login('string', 'The authority that signed the certificate of the repository.'),
  'cert-file': login('string', 'A client certificate for the repository.'),
  'insecure-skip-tls-verify': login('boolean', 'Do not verify the certificate of the repository.'),
  'key-file': login('string', 'The key of the client certificate.'),
  password: login('string', 'The password for the repository.'),
  username: login('string', 'The user for the repository.'),
} as const satisfies HelmFlags;

export const passCredentialsFlag = login('boolean', 'Send the login to other hosts, too.');

export const downloadFlags = {
  ...loginFlags,
  keyring: { type: 'string', help: 'The file with the keys for signatures.', notSimulated: NO_SIGNATURES },
  'plain-http': login('boolean', 'Download without TLS.'),
} as const satisfies HelmFlags;

export const verifyFlag = {
  type: 'boolean',
  help: 'Check the signature of the chart.',
  notSimulated: NO_SIGNATURES,
} as const satisfies HelmFlag;

export const chartFlags = {
  ...downloadFlags,
  devel: { type: 'boolean', help: 'Also consider prereleases, such as 2.1.0-rc.1. --version wins over it.' },
  'pass-credentials': passCredentialsFlag,
  repo: { type: 'string', help: 'The address of the repository that has the chart. It need not be added first.' },
  verify: verifyFlag,
  version: {
    type: 'string',
    help: 'The version of a chart in a repository, or a range such as ^1.0. The default is the newest.',
  },
} as const satisfies HelmFlags;

type ChartChoice = Pick<FlagValues<typeof chartFlags>, 'devel' | 'repo' | 'version'>;

/** With `updatesDependencies`, it fetches the dependencies of a folder that lacks one. */
export function* locateChart(
  ctx: HelmContext,
  typed: string,
  flags: ChartChoice,
  { updatesDependencies = false }: { readonly updatesDependencies?: boolean } = {},
): Task<Chart> {
  const name = typed.trim();
  if (flags.repo !== '' || !exists(ctx, name)) {
    if (flags.repo === '' && /^[./]/.test(name)) fail(`path ${quoted(name)} not found`);
    return (yield* downloadChart(ctx, name, flags)).chart;
  }
  const chart = yield* readLocalChart(ctx, name);
  if (!updatesDependencies || missingDependencies(chart).length === 0) return chart;
  yield* updateDependencies(ctx, name);
  return yield* readLocalChart(ctx, name);
}

export function missingDependencies({ metadata, dependencies }: Chart): readonly string[] {
  return (metadata.dependencies ?? [])
    .map(({ name }) => name)
    .filter((name) => !dependencies.some((subchart) => subchart.metadata.name === name));
}

export function* downloadChart(
  ctx: HelmContext,
  reference: string,
  { devel, repo, version }: ChartChoice,
): Task<FetchedChart> {
  const range = version.trim() || (devel ? '>0.0.0-0' : '');
  const isUrl = repo === '' && reference.includes('://');
  const offer = isUrl
    ? undefined
    : yield* repo === '' ? fromAddedRepository(ctx, reference, range) : fromRepository(ctx, repo, reference, range);
  const found = yield* fetched(ctx, offer?.fetch() ?? fetchChart(reference, range));
  const fallback = 'unable to find exact version requested; falling back to closest available version';
  if (offer !== undefined && range !== '' && range !== offer.version)
    yield* ctx.complain(
      `${logLine('WARN', fallback, { chart: found.chart.metadata.name, requested: range, selected: offer.version })}\n`,
    );
  if (found.report !== undefined) yield* ctx.complain(found.report);
  return found;
}

function* fromRepository(ctx: HelmContext, repository: string, name: string, range: string): Task<Offer> {
  const downloader = new ChartDownloader();
  yield* fetched(ctx, downloader.refresh(repository));
  const offer = yield* fetched(ctx, downloader.offer({ name, version: range, repository }));
  if (typeof offer !== 'string') return offer;
  return fail(`chart ${quoted(name)}${range && ` version ${quoted(range)}`} not found in ${repository} repository`);
}

function* fromAddedRepository(ctx: HelmContext, reference: string, range: string): Task<Offer> {
  const slash = reference.indexOf('/');
  if (slash < 0) fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const [repository, name] = [reference.slice(0, slash), reference.slice(slash + 1)];
  const { url } =
    readRepositories(ctx).find((each) => each.name === repository) ?? fail(`repo ${repository} not found`);
  const offer = yield* fetched(ctx, downloaderOf(ctx).offer({ name, version: range, repository: url }));
  if (typeof offer !== 'string') return offer;
  const constraint = parseConstraint(range || '*');
  const noVersion = typeof constraint === 'string' ? constraint : `no chart version found for ${name}-${range}`;
  const reason = offer === 'no chart' ? 'no chart name found' : noVersion;
  return fail(
    `chart ${quoted(name)} matching ${range} not found in ${repository} index. (try 'helm repo update'): ${reason}`,
  );
}
