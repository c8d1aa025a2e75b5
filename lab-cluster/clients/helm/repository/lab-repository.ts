// The one chart repository that the simulated helm can reach, and the choice of a version from it.
// Simplified: only helm knows this address. It asks no server and keeps no cache of the index, and `curl` does not find it.
import { invariant } from '../../../base/sim/invariant.ts';
import type { Chart } from '../chart/chart.ts';
import { chartOfFiles } from '../chart/load-chart.ts';
import { parseConstraint } from '../functions/semver/constraint.ts';
import { parseVersion } from '../functions/semver/version.ts';
import { backupsCharts } from './charts/backups.ts';
import { cacheCharts } from './charts/cache.ts';
import { commonCharts } from './charts/common.ts';
import { webCharts } from './charts/web.ts';

export const LAB_REPOSITORY = 'https://charts.lab.example';

/** What a user can do instead of reaching the internet. */
export const NO_INTERNET =
  'kubelab has no connection to the internet.\n' +
  'Download the chart into your folder, with a real helm (helm pull) or a browser, and use its folder or its .tgz file.\n' +
  `Or use the simulated repository: helm repo add lab ${LAB_REPOSITORY}`;

let charts: readonly Chart[] | undefined;

/** The versions of a chart follow each other, from the newest. Undefined for every other repository. */
export function chartsAt(url: string): readonly Chart[] | undefined {
  if (!isSameUrl(url, LAB_REPOSITORY)) return undefined;
  charts ??= [...backupsCharts(), ...cacheCharts(), ...commonCharts(), ...webCharts()].map((texts) => {
    const loaded = chartOfFiles(Object.entries(texts).map(([name, text]) => ({ name, text, path: LAB_REPOSITORY, offset: undefined })));
    invariant(loaded.ok, () => 'a chart of the simulated repository is invalid');
    return loaded.chart;
  });
  return charts;
}

export function isSameUrl(one: string, other: string): boolean {
  return one.replace(/\/$/, '') === other.replace(/\/$/, '');
}

/** Why a download from this address fails. */
export function fetchProblem(url: string): string {
  return url.startsWith(`${LAB_REPOSITORY}/`) ? `failed to fetch ${url} : 404 Not Found` : `cannot fetch ${url}: ${NO_INTERNET}`;
}

/** Helm's error for a repository that does not answer. */
export function unreachableText(url: string): string {
  const scheme = /^([a-z][\w+.-]*):/i.exec(url)?.[1] ?? '';
  if (!['http', 'https', 'oci'].includes(scheme)) return `could not find protocol handler for: ${scheme}`;
  const reason = url.startsWith(`${LAB_REPOSITORY}/`) ? fetchProblem(`${url.replace(/\/$/, '')}/index.yaml`) : NO_INTERNET;
  return `looks like "${url}" is not a valid chart repository or cannot be reached: ${reason}`;
}

export function archiveNameOf({ metadata }: Chart): string {
  return `${metadata.name}-${metadata.version}.tgz`;
}

/** The newest version in the range, or Helm's reason. An empty range means every version that is no prerelease. Models IndexFile.Get. */
export function findChart(offered: readonly Chart[], name: string, range: string): Chart | string {
  const versions = offered.filter(({ metadata }) => metadata.name === name);
  if (versions.length === 0) return 'no chart name found';
  const constraint = parseConstraint(range || '*');
  if (typeof constraint === 'string') return constraint;
  return versions.find((chart) => hasVersionIn(chart, range || '*')) ?? `no chart version found for ${name}-${range}`;
}

/** False for an invalid range. */
export function hasVersionIn({ metadata }: Chart, range: string): boolean {
  const [constraint, version] = [parseConstraint(range), parseVersion(metadata.version)];
  return typeof constraint !== 'string' && typeof version !== 'string' && constraint(version);
}
