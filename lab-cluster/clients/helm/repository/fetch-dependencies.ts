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
import { isInRange } from '../render/version-range.ts';
import { isLockOfHelm2, lockNameOf, lockOf, lockText, readLock } from './chart-lock.ts';
import { archiveNameOf, isSameUrl } from './lab-repository.ts';
import { exists, isFolder, joinPath, readLocalChart } from './local-charts.ts';
import { packChart } from './pack-chart.ts';
import type { ChartDownloader, Offer } from './remote/chart-downloader.ts';
import { downloaderOf, fetched, refreshAll, UPDATE_ENDS, UPDATE_STARTS } from './remote/command-downloads.ts';
import { explained } from './remote/fetching.ts';
import { readRepositories } from './repositories-file.ts';

export interface FetchOptions {
  readonly skipsRefresh?: boolean;
  readonly isQuiet?: boolean;
}

export function* updateDependencies(ctx: HelmContext, folder: string, options: FetchOptions = {}): Task<void> {
  const chart = yield* readFolder(ctx, folder);
  const wanted = withUrls(ctx, chart.metadata.dependencies ?? []);
  if (wanted.length === 0) return;
  const say = (text: string): Task<void> => ctx.print(options.isQuiet === true ? '' : text);
  const downloader = downloaderOf(ctx);
  const unmanaged = unmanagedUrls(ctx, wanted).map((url) => ({ name: url, url }));
  if (unmanaged.length > 0 && options.skipsRefresh !== true) {
    yield* say('Getting updates for unmanaged Helm repositories...\n');
    yield* refreshAll(ctx, downloader, unmanaged, say);
  }
  if (options.skipsRefresh !== true) yield* refreshAdded(ctx, downloader, say);
  const found = yield* resolve(ctx, downloader, folder, wanted);
  yield* save(ctx, folder, found, say);
  const lock = lockOf(
    wanted,
    found.map(({ locked }) => locked),
  );
  if (readLock(chart)?.digest !== lock.digest)
    ctx.writeFile(joinPath(folder, lockNameOf(chart)), lockText(lock, ctx.dateMs));
}

export function* buildDependencies(ctx: HelmContext, folder: string, options: FetchOptions): Task<void> {
  const chart = yield* readFolder(ctx, folder);
  const lock = readLock(chart);
  if (lock === undefined) return yield* updateDependencies(ctx, folder, options);
  if (
    lockOf(withUrls(ctx, chart.metadata.dependencies ?? []), lock.dependencies).digest !== lock.digest &&
    !isLockOfHelm2(chart, lock)
  ) {
    const source = chart.metadata.apiVersion === 'v1' ? 'requirements.yaml' : 'Chart.yaml';
    fail(
      `the lock file (${lockNameOf(chart)}) is out of sync with the dependencies file (${source}). ` +
        "Please update the dependencies with 'helm dependency update'",
    );
  }
  const unmanaged = unmanagedUrls(ctx, lock.dependencies);
  if (unmanaged.length > 0)
    fail(`no repository definition for ${unmanaged.join(', ')}. Please add the missing repos via 'helm repo add'`);
  const downloader = downloaderOf(ctx);
  const say = (text: string): Task<void> => ctx.print(text);
  if (options.skipsRefresh !== true) yield* refreshAdded(ctx, downloader, say);
  yield* save(ctx, folder, yield* resolve(ctx, downloader, folder, lock.dependencies), say);
}

function* refreshAdded(ctx: HelmContext, downloader: ChartDownloader, say: (text: string) => Task<void>): Task<void> {
  const repositories = readRepositories(ctx);
  if (repositories.length === 0) return;
  yield* say(UPDATE_STARTS);
  yield* refreshAll(ctx, downloader, repositories, say);
  yield* say(UPDATE_ENDS);
}

interface Found {
  readonly locked: Dependency;
  readonly offer: Offer;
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
    const url = readRepositories(ctx).find(
      ({ name }) => repository === `@${name}` || repository === `alias:${name}`,
    )?.url;
    const advice = /^(?:@|alias:)/.test(repository)
      ? ''
      : '\nNote that repositories must be URLs or aliases. For example, to refer to the "example"\n' +
        'repository, use "https://charts.example.com/" or "@example" instead of\n"example". Don\'t forget to add the repo, too (\'helm repo add\').';
    return {
      ...dependency,
      repository:
        url ?? fail(`no repository definition for ${repository}. Please add them via 'helm repo add'${advice}`),
    };
  });
}

function unmanagedUrls(ctx: HelmContext, dependencies: readonly Dependency[]): readonly string[] {
  const known = readRepositories(ctx);
  const urls = dependencies.map(({ repository }) => repository).filter((url) => /^https?:/.test(url));
  return [...new Set(urls)].filter((url) => !known.some((repository) => isSameUrl(repository.url, url)));
}

function* resolve(
  ctx: HelmContext,
  downloader: ChartDownloader,
  folder: string,
  dependencies: readonly Dependency[],
): Task<readonly Found[]> {
  const found: Found[] = [];
  const missing: string[] = [];
  for (const { name, version = '', repository } of dependencies) {
    const constraint = parseConstraint(version);
    if (typeof constraint === 'string')
      fail(`dependency ${quoted(name)} has an invalid version/constraint format: ${constraint}`);
    const offer = yield* offerOf(ctx, downloader, folder, { name, version, repository });
    if (offer === 'no version')
      missing.push(`${quoted(name)} (repository ${quoted(repository)}, version ${quoted(version)})`);
    else found.push({ locked: { name, version: repository === '' ? version : offer.version, repository }, offer });
  }
  if (missing.length === 0) return found;
  return fail(
    `can't get a valid version for ${missing.length} subchart(s): ${missing.join(', ')}. ` +
      'Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml',
  );
}

function* offerOf(
  ctx: HelmContext,
  downloader: ChartDownloader,
  folder: string,
  wanted: Dependency,
): Task<Offer | 'no version'> {
  const { name, version = '', repository } = wanted;
  if (repository !== '' && !repository.startsWith('file://')) {
    const offer = yield* fetched(
      ctx,
      explained(`could not download ${name} into ${joinPath(folder, 'charts')}`, downloader.offer(wanted)),
    );
    return offer === 'no chart' ? fail(`${name} chart not found in repo ${repository}`) : offer;
  }
  const written = repository === '' ? `charts/${name}` : repository.slice('file://'.length);
  const path = written.startsWith('/') ? written : joinPath(folder, written);
  const chart = isFolder(ctx, path) ? yield* readLocalChart(ctx, path) : fail(`directory ${path} not found`);
  if (!isInRange(chart.metadata.version, version)) return 'no version';
  return {
    version: chart.metadata.version,
    *fetch() {
      return { chart, fileName: archiveNameOf(chart) };
    },
  };
}

/** `charts/` changes only after all downloads have succeeded. */
function* save(
  ctx: HelmContext,
  folder: string,
  found: readonly Found[],
  say: (text: string) => Task<void>,
): Task<void> {
  const target = joinPath(folder, 'charts');
  const [saved, seen] = [new Map<string, Uint8Array>(), new Set<string>()];
  yield* say(`Saving ${found.length} charts\n`);
  for (const { locked, offer } of found) {
    const { name, repository } = locked;
    if (repository === '') {
      yield* say(`Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`);
      continue;
    }
    const isNew = seen.size < seen.add(JSON.stringify(locked)).size;
    if (!repository.startsWith('file://'))
      yield* say(`${isNew ? 'Downloading' : 'Already downloaded'} ${name} from repo ${repository}\n`);
    if (!isNew) continue;
    const { chart, fileName, archive, report } = yield* fetched(
      ctx,
      explained(`could not download ${name}`, offer.fetch()),
    );
    if (report !== undefined) yield* ctx.complain(report);
    saved.set(fileName, archive ?? packChart(chart, ctx.dateMs));
  }
  for (const [name, archive] of saved) ctx.writeFile(`${target}/${name}`, archive);
  yield* say('Deleting outdated charts\n');
  for (const name of ctx.files.names(ctx.absolute(target)) ?? []) {
    const path = `${target}/${name}`;
    if (!saved.has(name) && !isFolder(ctx, path) && loadChart(ctx.files, ctx.absolute(path)).ok)
      ctx.process.files.remove(toBytes(path));
  }
}
