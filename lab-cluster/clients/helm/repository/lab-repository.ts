// The chart repository that the simulated helm reaches without a download.
// Simplified: only helm knows this address. It asks no server and keeps no cache of the index, and `curl` does not find
// it.
import { invariant } from '../../../base/sim/invariant.ts';
import type { Chart } from '../chart/chart.ts';
import { chartOfFiles } from '../chart/load-chart.ts';
import { backupsCharts } from './charts/backups.ts';
import { cacheCharts } from './charts/cache.ts';
import { commonCharts } from './charts/common.ts';
import { webCharts } from './charts/web.ts';

export const LAB_REPOSITORY = 'https://charts.lab.example';

let charts: readonly Chart[] | undefined;

/** The versions of a chart follow each other, from the newest. Undefined for every other repository. */
export function chartsAt(url: string): readonly Chart[] | undefined {
  if (!isSameUrl(url, LAB_REPOSITORY)) return undefined;
  charts ??= [...backupsCharts(), ...cacheCharts(), ...commonCharts(), ...webCharts()].map((texts) => {
    const loaded = chartOfFiles(
      Object.entries(texts).map(([name, text]) => ({ name, text, path: LAB_REPOSITORY, offset: undefined })),
    );
    invariant(loaded.ok, () => 'a chart of the simulated repository is invalid');
    return loaded.chart;
  });
  return charts;
}

export function isSameUrl(one: string, other: string): boolean {
  return one.replace(/\/$/, '') === other.replace(/\/$/, '');
}

export function archiveNameOf({ metadata }: Chart): string {
  return `${metadata.name}-${metadata.version}.tgz`;
}
