// Fills the folder `charts/` of a chart: with the newest versions that Chart.yaml allows, or with those of Chart.lock.
// Models pkg/downloader/manager.go and internal/resolver.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { quoted } from '../../go-template/strings.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import type { Chart, Dependency } from '../chart/chart.ts';
import { loadChart } from '../chart/load-chart.ts';
import type { HelmContext } from '../cli/context.ts';
import { parseConstraint } from '../functions/semver/constraint.ts';
import { lockNameOf, lockOf, lockText, readLock } from './chart-lock.ts';
import { archiveNameOf, chartsAt, hasVersionIn, isSameUrl, NO_INTERNET, unreachableText } from './lab-repository.ts';
import { exists, isFolder, joinPath, readLocalChart } from './local-charts.ts';
import { packChart } from './pack-chart.ts';
import { readRepositories, type Repository } from './repositories-file.ts';

export interface FetchOptions {
  readonly skipsRefresh?: boolean;
  readonly isQuiet?: boolean;
}

export function* updateDependencies(ctx: HelmContext, folder: string, options: FetchOptions = {}): Task<void> {
  const chart = yield* readFolder(ctx, folder);
  const wanted = withUrls(ctx, chart.metadata.dependencies ?? []);
  if (wanted.length === 0) return;
  const say = (text: string): Task<void> => ctx.print(options.isQuiet === true ? '' : text);
  const unmanaged = unmanagedUrls(ctx, wanted).filter((url) => chartsAt(url) !== undefined);
  if (unmanaged.length > 0 && options.skipsRefresh !== true)
    yield* say(`Getting updates for unmanaged Helm repositories...\n${unmanaged.map((url) => updateLine({ name: url, url })).join('')}`);
  if (options.skipsRefresh !== true) yield* say(refreshText(readRepositories(ctx)));
  const found = yield* resolve(ctx, folder, wanted);
  yield* save(ctx, folder, found, say);
  const lock = lockOf(
    wanted,
    found.map(({ locked }) => locked),
  );
  if (readLock(chart)?.digest !== lock.digest) ctx.writeFile(joinPath(folder, lockNameOf(chart)), lockText(lock, ctx.dateMs));
}

export function* buildDependencies(ctx: HelmContext, folder: string, options: FetchOptions): Task<void> {
  const chart = yield* readFolder(ctx, folder);
  const lock = readLock(chart);
  if (lock === undefined) return yield* updateDependencies(ctx, folder, options);
  if (lockOf(withUrls(ctx, chart.metadata.dependencies ?? []), lock.dependencies).digest !== lock.digest) {
    const source = chart.metadata.apiVersion === 'v1' ? 'requirements.yaml' : 'Chart.yaml';
    fail(
      `the lock file (${lockNameOf(chart)}) is out of sync with the dependencies file (${source}). ` +
        "Please update the dependencies with 'helm dependency update'",
    );
  }
  const found = yield* resolve(ctx, folder, lock.dependencies);
  const unmanaged = unmanagedUrls(ctx, lock.dependencies);
  if (unmanaged.length > 0) fail(`no repository definition for ${unmanaged.join(', ')}. Please add the missing repos via 'helm repo add'`);
  if (options.skipsRefresh !== true) yield* ctx.print(refreshText(readRepositories(ctx)));
  yield* save(ctx, folder, found, (text) => ctx.print(text));
}

/** What `helm repo update` prints. */
export function refreshText(repositories: readonly Repository[]): string {
  if (repositories.length === 0) return '';
  return `Hang tight while we grab the latest from your chart repositories...\n${repositories.map(updateLine).join('')}${
    repositories.every(({ url }) => chartsAt(url) !== undefined) ? 'Update Complete. ⎈Happy Helming!⎈\n' : ''
  }`;
}

function updateLine({ name, url }: Repository): string {
  if (chartsAt(url) !== undefined) return `...Successfully got an update from the ${quoted(name)} chart repository\n`;
  return `...Unable to get an update from the ${quoted(name)} chart repository (${url}):\n\t${NO_INTERNET.split('\n')[0]}\n`;
}

interface Found {
  readonly locked: Dependency;
  /** Undefined for a folder that is in `charts/` already. */
  readonly chart: Chart | undefined;
}

function* readFolder(ctx: HelmContext, folder: string): Task<Chart> {
  if (!exists(ctx, folder)) fail(`could not find ${folder}: stat ${folder}: no such file or directory`);
  if (!isFolder(ctx, folder)) fail('only unpacked charts can be updated');
  return yield* readLocalChart(ctx, folder);
}

/** Replaces `@NAME` and `alias:NAME` by the address of that repository. */
function withUrls(ctx: HelmContext, dependencies: readonly Dependency[]): readonly Dependency[] {
  return dependencies.map((dependency) => {
    const { repository } = dependency;
    if (repository === '' || repository.includes('://')) return dependency;
    const url = readRepositories(ctx).find(({ name }) => repository === `@${name}` || repository === `alias:${name}`)?.url;
    const advice = /^(?:@|alias:)/.test(repository)
      ? ''
      : '\nNote that repositories must be URLs or aliases. For example, to refer to the "example"\n' +
        'repository, use "https://charts.example.com/" or "@example" instead of\n"example". Don\'t forget to add the repo, too (\'helm repo add\').';
    return {
      ...dependency,
      repository: url ?? fail(`no repository definition for ${repository}. Please add them via 'helm repo add'${advice}`),
    };
  });
}

function unmanagedUrls(ctx: HelmContext, dependencies: readonly Dependency[]): readonly string[] {
  const known = readRepositories(ctx);
  const urls = dependencies.map(({ repository }) => repository).filter((url) => /^https?:/.test(url));
  return [...new Set(urls)].filter((url) => !known.some((repository) => isSameUrl(repository.url, url)));
}

function* resolve(ctx: HelmContext, folder: string, dependencies: readonly Dependency[]): Task<readonly Found[]> {
  const found: Found[] = [];
  const missing: string[] = [];
  for (const { name, version = '', repository } of dependencies) {
    const constraint = parseConstraint(version);
    if (typeof constraint === 'string') fail(`dependency ${quoted(name)} has an invalid version/constraint format: ${constraint}`);
    const chart = (yield* candidates(ctx, folder, { name, repository })).find((candidate) => hasVersionIn(candidate, version));
    if (chart === undefined) missing.push(`${quoted(name)} (repository ${quoted(repository)}, version ${quoted(version)})`);
    else if (repository === '') found.push({ locked: { name, version, repository }, chart: undefined });
    else found.push({ locked: { name, version: chart.metadata.version, repository }, chart });
  }
  if (missing.length === 0) return found;
  return fail(
    `can't get a valid version for ${missing.length} subchart(s): ${missing.join(', ')}. ` +
      'Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml',
  );
}

function* candidates(ctx: HelmContext, folder: string, { name, repository }: Dependency): Task<readonly Chart[]> {
  if (repository === '' || repository.startsWith('file://')) {
    const written = repository === '' ? `charts/${name}` : repository.slice('file://'.length);
    const path = written.startsWith('/') ? written : joinPath(folder, written);
    return isFolder(ctx, path) ? [yield* readLocalChart(ctx, path)] : fail(`directory ${path} not found`);
  }
  const offered =
    chartsAt(repository) ?? fail(`could not download ${name} into ${joinPath(folder, 'charts')}: ${unreachableText(repository)}`);
  const versions = offered.filter(({ metadata }) => metadata.name === name);
  return versions.length > 0 ? versions : fail(`${name} chart not found in repo ${repository}`);
}

function* save(ctx: HelmContext, folder: string, found: readonly Found[], say: (text: string) => Task<void>): Task<void> {
  const target = joinPath(folder, 'charts');
  const saved = new Set<string>();
  yield* say(`Saving ${found.length} charts\n`);
  for (const {
    locked: { name, repository },
    chart,
  } of found) {
    if (chart === undefined) {
      yield* say(`Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`);
      continue;
    }
    const archive = archiveNameOf(chart);
    if (!repository.startsWith('file://'))
      yield* say(`${saved.has(archive) ? 'Already downloaded' : 'Downloading'} ${name} from repo ${repository}\n`);
    ctx.writeFile(`${target}/${archive}`, packChart(chart, ctx.dateMs));
    saved.add(archive);
  }
  yield* say('Deleting outdated charts\n');
  for (const name of ctx.files.names(ctx.absolute(target)) ?? []) {
    const path = `${target}/${name}`;
    if (!saved.has(name) && !isFolder(ctx, path) && loadChart(ctx.files, ctx.absolute(path)).ok) ctx.process.files.remove(toBytes(path));
  }
}
