// Gets the dependencies that the charts of a project lack, for `kubelab try`. It writes no file.
import type { Fetching } from '../../../../unix/download-types.ts';
import { caught } from '../../../kubectl/cli/errors.ts';
import { type Chart, type Dependency, fileOf } from '../../chart/chart.ts';
import { readLock } from '../chart-lock.ts';
import { inRange } from '../choose-version.ts';
import { packChart } from '../pack-chart.ts';
import { ChartDownloader, type FetchedChart } from './chart-downloader.ts';
import { NoResponse } from './fetching.ts';

export interface MissingArchives {
  /** By the paths that `helm dependency build` would give them. */
  readonly archives: ReadonlyMap<string, Uint8Array>;
  /** Why downloads have failed. */
  readonly notes: readonly string[];
  /** The dependencies that their repositories do not have. */
  readonly errors: readonly string[];
}

/** `charts` come from `loadRequested`. */
export function* missingArchives(charts: readonly Chart[]): Fetching<MissingArchives> {
  const downloader = new ChartDownloader();
  const [archives, known] = [new Map<string, Uint8Array>(), new Map<string, FetchedChart | undefined>()];
  const [notes, errors] = [new Set<string>(), new Set<string>()];
  function* get(wanted: Dependency): Fetching<FetchedChart | undefined> {
    try {
      const offer = yield* downloader.offer(wanted);
      if (typeof offer !== 'string') return yield* offer.fetch();
      errors.add(
        `the repository of the dependency ${wanted.name} has ${offer} ${offer === 'no chart' ? 'of that name' : wanted.version}`,
      );
    } catch (error) {
      notes.add(
        error instanceof NoResponse
          ? error.result.sentence
          : `${wanted.name} was not downloaded: ${caught(error).message}`,
      );
    }
    return undefined;
  }
  for (const chart of charts) {
    const file = fileOf(chart, 'Chart.yaml');
    if (file?.offset === undefined) continue;
    for (const wanted of wantedBy(chart).filter(({ repository }) => /^(?:https?|oci):\/\//.test(repository))) {
      const key = JSON.stringify([wanted.repository, wanted.name, wanted.version]);
      if (!known.has(key)) known.set(key, yield* get(wanted));
      const found = known.get(key);
      if (found !== undefined)
        archives.set(
          `${file.path.slice(0, -file.name.length)}charts/${found.fileName}`,
          found.archive ?? packChart(found.chart, 0),
        );
    }
  }
  return { archives, notes: [...notes], errors: [...errors] };
}

/**
 * Simplified: a locked version counts while Chart.yaml allows it. Helm refuses the whole lock after any change of the
 * dependencies.
 */
function wantedBy(chart: Chart): readonly Dependency[] {
  const locked = (readLock(chart)?.dependencies ?? []).map((each) => ({ version: '', ...each }));
  return (chart.unresolved ?? []).map((wanted) => {
    // Only the lock knows the URL of a repository such as `@stable`.
    const isSame = ({ name, repository }: Dependency): boolean =>
      name === wanted.name && (repository === wanted.repository || /^(?:@|alias:)/.test(wanted.repository));
    return inRange(locked.filter(isSame), wanted.version ?? '*')[0] ?? wanted;
  });
}
