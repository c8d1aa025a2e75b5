// Charts for tests, from the texts of their files.
import { createRng } from '../../../base/sim/rng.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import { loadChart } from '../chart/load-chart.ts';
import { readUserValues } from '../values/user-values.ts';
import { renderChart } from './render-chart.ts';
import type { ChartOptions, ChartRendering } from './render-types.ts';

export type Texts = Readonly<Record<string, string>>;

/** Adds a Chart.yaml to the top folder and to each folder in `charts/` that has none. */
export function withChartFiles(texts: Texts): Texts {
  const folders = Object.keys(texts).flatMap((name) => /^(charts\/[^/]+\/)+/.exec(name)?.[0] ?? []);
  const chartFile = (folder: string): string =>
    `apiVersion: v2\nname: ${folder.split('/').at(-2) ?? 'shop'}\nversion: 1.0.0\n`;
  return {
    ...Object.fromEntries(['', ...folders].map((folder) => [`${folder}Chart.yaml`, chartFile(folder)])),
    ...texts,
  };
}

/**
 * The chart is in the folder `/shop`. Its file `mine.yaml` has the user's values. Throws if the chart does not load.
 */
export function renderTexts(texts: Texts, options: Partial<ChartOptions> = {}): ChartRendering {
  const loaded = loadChart(filesOfChart(withChartFiles(texts)), '/shop');
  if (!loaded.ok) throw new Error(loaded.failure.message);
  const values = readUserValues({ files: [{ path: '/shop/mine.yaml', text: texts['mine.yaml'] ?? '' }] });
  return renderChart(loaded.chart, {
    release: { name: 'demo', namespace: 'default' },
    values,
    random: createRng(1, 'helm'),
    nowMs: 0,
    ...options,
  });
}

/** The folder `/shop`. Its texts are Go strings, so they can hold an archive. */
export function filesOfChart(texts: Texts): SourceFiles {
  const files = new Map(Object.entries(texts).map(([name, text]) => [`/shop/${name}`, text]));
  return {
    text: (path) => files.get(path),
    bytes: (path) => (files.has(path) ? toByteArray(bytesOfString(files.get(path) ?? '')) : undefined),
    names(folder) {
      const inside = [...files.keys()].filter((path) => path.startsWith(`${folder}/`));
      return inside.length === 0
        ? undefined
        : [...new Set(inside.map((path) => path.slice(folder.length + 1).replace(/\/.*/, '')))];
    },
  };
}
