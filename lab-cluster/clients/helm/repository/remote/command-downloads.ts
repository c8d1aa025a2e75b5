// The downloads of a running helm command, and the index files that it keeps on the computer.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { runFetching } from '../../../../unix/download.ts';
import type { Fetching } from '../../../../unix/download-types.ts';
import { quoted } from '../../../go-template/strings.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { HelmContext } from '../../cli/context.ts';
import { problemOf } from '../../release/release-client.ts';
import { isSameUrl, LAB_REPOSITORY } from '../lab-repository.ts';
import { indexPath, readRepositories, type Repository } from '../repositories-file.ts';
import { ChartDownloader } from './chart-downloader.ts';
import { NoResponse } from './fetching.ts';

const OTHER_WAYS =
  'You can also put the chart into your folder, with a real helm (helm pull) or a browser.\n' +
  `Or use the simulated repository: helm repo add lab ${LAB_REPOSITORY}`;

export const UPDATE_STARTS = 'Hang tight while we grab the latest from your chart repositories...\n';
export const UPDATE_ENDS = 'Update Complete. ⎈Happy Helming!⎈\n';

export function* fetched<T>(ctx: HelmContext, work: Fetching<T>): Task<T> {
  try {
    return yield* runFetching(ctx.process, work);
  } catch (error) {
    if (error instanceof NoResponse && error.result.reason === 'off') fail(`${error.message}\n${OTHER_WAYS}`);
    throw error;
  }
}

/**
 * Simplified: a missing index is downloaded again, because index files are not saved with the cluster. Helm asks for an
 * update.
 */
export function downloaderOf(ctx: HelmContext, repositories = readRepositories(ctx)): ChartDownloader {
  const { files } = ctx.process;
  const pathsOf = (url: string): readonly string[] =>
    repositories.filter((each) => isSameUrl(each.url, url)).map(({ name }) => indexPath(ctx, name));
  return new ChartDownloader({
    read: (url) =>
      pathsOf(url)
        .map((path) => files.readFile(toBytes(path)))
        .find((file) => file.ok)?.value,
    write(url, bytes) {
      for (const path of pathsOf(url)) ctx.writeBytes(path, bytes);
    },
  });
}

/** Says one line for each repository, and returns the URLs of those that have failed. */
export function* refreshAll(
  ctx: HelmContext,
  downloader: ChartDownloader,
  repositories: readonly Repository[],
  say: (text: string) => Task<void>,
): Task<readonly string[]> {
  const failed: string[] = [];
  for (const { name, url } of repositories) {
    const problem = yield* problemOf(runFetching(ctx.process, downloader.refresh(url)));
    const update = `an update from the ${quoted(name)} chart repository`;
    if (problem === undefined) yield* say(`...Successfully got ${update}\n`);
    else {
      failed.push(url);
      yield* say(
        `...Unable to get ${update}${name === url ? '' : ` (${url})`}:\n\t${problem.replace(/^looks like .*? reached: /, '')}\n`,
      );
    }
  }
  return failed;
}
