// Measures the time from a keystroke in a template to the problems of its chart. It prints the median CPU milliseconds
// as JSON.
import { checkManifest } from '../../api/check-manifest.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { finished } from '../../manifests/validation/manifest-reader.ts';
import { SourceReader } from '../../manifests/sources/source-reader.ts';
import { below, SHOP_CHART } from '../fixtures/shop-chart.ts';
import { cpuSeconds } from './measure.ts';

const KEYSTROKES = 21;

/** An umbrella chart with this many copies of the shop, each with its own objects and values. */
function chartOf(copies: number): Map<string, string> {
  const parts = Array.from({ length: copies }, (_, index) => {
    const renamed = Object.entries(SHOP_CHART).map(([name, text]) => [
      name,
      text
        .replace('name: shop', `name: part${index}`)
        .replaceAll('"shop.', `"part${index}.`)
        .replaceAll('.Name }}-', `.Name }}-${index}-`),
    ]);
    return Object.entries(below(`/all/charts/part${index}`, Object.fromEntries(renamed)));
  });
  return new Map([['/all/Chart.yaml', 'apiVersion: v2\nname: all\nversion: 1.0.0\n'], ...parts.flat()]);
}

function measure(copies: number): { readonly objects: number; readonly firstMs: number; readonly keystrokeMs: number } {
  const texts = chartOf(copies);
  const path = '/all/charts/part0/templates/web.yaml';
  const original = texts.get(path) ?? '';
  const reader = new SourceReader(checkManifest);
  let objects = 0;
  const [firstMs = 0, ...times] = Array.from({ length: KEYSTROKES + 1 }, (_, index) => {
    // Each text is new, and has an error that needs its place.
    texts.set(path, original.replace('ports:', `ports${'s'.repeat(index + 1)}:`));
    const files = filesInMemory(Object.fromEntries(texts));
    const before = cpuSeconds();
    const rendered = reader.render({ type: 'chart', path: '/all', valueFiles: [] }, files);
    const problems = finished(rendered.problems({ purpose: 'editor' }));
    if (!problems.some((problem) => problem.path === path)) throw new Error('the mistake was not found');
    objects = rendered.rendering.documents.length;
    return (cpuSeconds() - before) * 1000;
  });
  return { objects, firstMs, keystrokeMs: times.sort((a, b) => a - b)[Math.floor(KEYSTROKES / 2)] ?? 0 };
}

console.log(JSON.stringify([1, 40].map(measure)));
