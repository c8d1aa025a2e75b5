// Finds and gets packed charts: first in the simulated repository, and otherwise on the internet. Models
// pkg/downloader.
import { toByteArray } from '../../../../base/text/byte-text.ts';
import { cleanPath } from '../../../../base/text/clean-path.ts';
import { printable } from '../../../../base/text/printable.ts';
import type { Fetching } from '../../../../unix/download-types.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { Chart, Dependency } from '../../chart/chart.ts';
import { loadChart } from '../../chart/load-chart.ts';
import { chooseVersion } from '../choose-version.ts';
import { archiveNameOf, chartsAt, LAB_REPOSITORY } from '../lab-repository.ts';
import { bodyAt, explained } from './fetching.ts';
import { type ChartIndex, readIndex } from './index-file.ts';
import { OciChart } from './oci-chart.ts';

export interface FetchedChart {
  readonly chart: Chart;
  readonly fileName: string;
  /** Absent for a chart that is not packed yet. */
  readonly archive?: Uint8Array;
  /** What helm prints about a pull from a registry. */
  readonly report?: string;
}

export interface Offer {
  readonly version: string;
  fetch(): Fetching<FetchedChart>;
}

/** Keeps index files between commands, by the URL of their repository. */
interface IndexCache {
  read(url: string): string | undefined;
  write(url: string, bytes: string): void;
}

/** It serves one command, and reads each index once. */
export class ChartDownloader {
  readonly #cache: IndexCache | undefined;
  readonly #indexes = new Map<string, ChartIndex>();
  readonly #failures = new Map<string, unknown>();

  constructor(cache?: IndexCache) {
    this.#cache = cache;
  }

  *index(url: string): Fetching<ChartIndex> {
    const known = this.#indexes.get(url);
    if (known !== undefined) return known;
    const bytes = chartsAt(url) === undefined ? this.#cache?.read(url) : undefined;
    return bytes === undefined ? yield* this.refresh(url) : readIndex(bytes);
  }

  *refresh(url: string): Fetching<ChartIndex> {
    const scheme = /^([a-z][\w+.-]*):/i.exec(url)?.[1] ?? '';
    if (!['http', 'https', 'oci'].includes(scheme)) fail(`could not find protocol handler for: ${scheme}`);
    // A user who has declined is not asked again.
    if (this.#failures.has(url)) throw this.#failures.get(url);
    try {
      const index = yield* explained(
        `looks like "${url}" is not a valid chart repository or cannot be reached`,
        this.#download(url),
      );
      this.#indexes.set(url, index);
      return index;
    } catch (error) {
      this.#failures.set(url, error);
      throw error;
    }
  }

  /** The newest version in the dependency's range. */
  *offer({ name, version: range = '', repository }: Dependency): Fetching<Offer | 'no chart' | 'no version'> {
    if (repository.startsWith('oci://')) {
      const oci = new OciChart(`${repository.replace(/\/$/, '')}/${name}`);
      const version = yield* oci.versionIn(range);
      return version === undefined ? 'no version' : { version, fetch: () => pulled(oci, version) };
    }
    const versions = (yield* this.index(repository)).get(name)?.versions();
    if (versions === undefined) return 'no chart';
    const entry = chooseVersion(
      versions.filter(({ url }) => url !== ''),
      range,
    );
    if (entry === undefined) return 'no version';
    const hasTag = /[:@][^/]*$/.test(entry.url);
    return {
      version: entry.version,
      fetch: () => fetchChart(resolveUrl(repository, entry.url), hasTag ? '' : entry.version),
    };
  }

  *#download(url: string): Fetching<ChartIndex> {
    const simulated = chartsAt(url)?.map((chart) => ({ ...chart.metadata, url: archiveNameOf(chart) }));
    if (simulated !== undefined)
      return new Map(
        simulated.map(({ name }) => [name, { versions: () => simulated.filter((each) => each.name === name) }]),
      );
    if (url.startsWith('oci:')) fail('a registry has no index. Name the chart itself, as oci://HOST/PATH/CHART');
    const bytes = yield* bodyAt(resolveUrl(url, 'index.yaml'));
    const index = readIndex(bytes);
    this.#cache?.write(url, bytes);
    return index;
  }
}

/** `range` counts only for a registry. */
export function* fetchChart(url: string, range: string): Fetching<FetchedChart> {
  if (url.startsWith('oci://')) return yield* pulled(new OciChart(url), range);
  const chart = chartsAt(LAB_REPOSITORY)?.find((each) => url === `${LAB_REPOSITORY}/${archiveNameOf(each)}`);
  if (chart !== undefined) return { chart, fileName: archiveNameOf(chart) };
  return loaded(yield* bodyAt(url), /\/(\w[\w.+-]*\.tgz)(?:\?|$)/.exec(url)?.[1]);
}

function* pulled(oci: OciChart, range: string): Fetching<FetchedChart> {
  const { bytes, report } = yield* oci.pull(range);
  return { ...loaded(bytes), report };
}

/**
 * Simplified: Helm saves an archive without reading it. Here a server can choose neither another content nor another
 * kind of file name.
 */
function loaded(bytes: string, fileName?: string): FetchedChart {
  const archive = toByteArray(bytes);
  const read = loadChart(
    { text: () => undefined, names: () => undefined, bytes: () => archive },
    fileName ?? 'chart.tgz',
  );
  if (!read.ok) return fail(printable(read.failure.message));
  const { chart } = read;
  if (/^\.|[\\:]/.test(chart.metadata.name))
    fail('the name of a downloaded chart must not begin with a dot, or contain \\ or :');
  return { chart, archive, fileName: fileName ?? archiveNameOf(chart) };
}

/** A relative URL keeps the query of its repository. Models ResolveReferenceURL. */
function resolveUrl(repository: string, reference: string): string {
  if (/^[a-z][\w+.-]*:/i.test(reference)) return reference;
  const [, scheme = '', host = '', folder = '', query = ''] =
    /^(\w+:)(\/*[^/?#]*)([^?#]*)([^#]*)/.exec(repository) ?? [];
  const path = reference.replace(/[?#].*/, '');
  return `${scheme}${path.startsWith('//') ? path : host + cleanPath(path.startsWith('/') ? path : `${folder}/${path}`)}${query}`;
}
