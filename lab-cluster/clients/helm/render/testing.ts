// Charts for tests, from the texts of their files.
import { createRng } from '../../../base/sim/rng.ts';
import { filesOfTexts } from '../../kubectl/kustomize/from-texts.ts';
import { loadChart } from '../chart/load-chart.ts';
import { readUserValues } from '../values/user-values.ts';
import { renderChart } from './render-chart.ts';
import type { ChartOptions, ChartRendering } from './render-types.ts';

export type Texts = Readonly<Record<string, string>>;

/** Adds a Chart.yaml to the top folder and to each folder in `charts/` that has none. */
export function withChartFiles(texts: Texts): Texts {
  const folders = Object.keys(texts).flatMap((name) => /^(charts\/[^/]+\/)+/.exec(name)?.[0] ?? []);
  const chartFile = (folder: string): string => `apiVersion: v2\nname: ${folder.split('/').at(-2) ?? 'shop'}\nversion: 1.0.0\n`;
  return { ...Object.fromEntries(['', ...folders].map((folder) => [`${folder}Chart.yaml`, chartFile(folder)])), ...texts };
}

/** The chart is in the folder `/shop`. Its file `mine.yaml` has the user's values. Throws if the chart does not load. */
export function renderTexts(texts: Texts, options: Partial<ChartOptions> = {}): ChartRendering {
  const files = new Map(Object.entries(withChartFiles(texts)).map(([name, text]) => [`/shop/${name}`, text]));
  const loaded = loadChart(filesOfTexts(files), '/shop');
  if (!loaded.ok) throw new Error(loaded.failure.message);
  const values = readUserValues({ files: [{ path: '/shop/mine.yaml', text: texts['mine.yaml'] ?? '' }] });
  return renderChart(loaded.chart, { release: { name: 'demo', namespace: 'default' }, values, random: createRng(1, 'helm'), nowMs: 0, ...options });
}
