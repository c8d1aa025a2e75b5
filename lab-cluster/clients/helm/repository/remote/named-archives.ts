// Gets the charts that HelmReleases and Applications name. It writes no file.
import type { Fetching } from '../../../../unix/download-types.ts';
import { caught } from '../../../kubectl/cli/errors.ts';
import type { Dependency } from '../../chart/chart.ts';
import { packChart } from '../pack-chart.ts';
import { ChartDownloader } from './chart-downloader.ts';
import { NoResponse } from './fetching.ts';

export interface NamedArchive {
  readonly fileName: string;
  readonly version: string;
  readonly bytes: Uint8Array;
}

/** One result for each chart. A text says why it was not downloaded. */
export function* namedArchives(charts: readonly Dependency[]): Fetching<readonly (NamedArchive | string)[]> {
  const downloader = new ChartDownloader();
  const results: (NamedArchive | string)[] = [];
  for (const wanted of charts) results.push(yield* namedArchive(wanted, downloader));
  return results;
}

function* namedArchive(wanted: Dependency, downloader: ChartDownloader): Fetching<NamedArchive | string> {
  try {
    const offer = yield* downloader.offer(wanted);
    if (typeof offer === 'string')
      return `its repository has ${offer} ${offer === 'no chart' ? 'of that name' : wanted.version}`;
    const { fileName, archive, chart } = yield* offer.fetch();
    return { fileName, version: offer.version, bytes: archive ?? packChart(chart, 0) };
  } catch (error) {
    return error instanceof NoResponse ? error.result.sentence : caught(error).message;
  }
}
