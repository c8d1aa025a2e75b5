// Builds every kustomization below a folder with our kustomize and with a real one. Both must give the same objects, or
// both must fail.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { loadHelm } from '../../clients/helm/load-helm.ts';
import type { ChartRenderer } from '../../clients/kubectl/kustomize/chart-renderer.ts';
import { KUSTOMIZATION_NAMES } from '../../clients/kubectl/kustomize/reading/kustomization.ts';
import { renderOverlay } from '../../clients/kubectl/kustomize/render-overlay.ts';
import { isMap, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { diskFiles } from '../../manifests/sources/disk-files.node.ts';
import { differenceAt } from '../charts/object-differences.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kustomize: { type: 'string', default: 'kustomize' },
    helm: { type: 'string' },
    messages: { type: 'boolean' },
  },
});
const from = (file: string): string => path.resolve(process.env['INIT_CWD'] ?? '.', file);
const programOf = (name: string): string => (name.includes('/') ? from(name) : name);
const files = diskFiles();
const renderChart: ChartRenderer = (own, entry) => loadHelm().renderChartEntry(own, entry);

if (positionals.length !== 1) {
  console.error('Usage: npm run tool -- overlays FOLDER [--kustomize PROGRAM] [--helm PROGRAM] [--messages]');
  process.exit(2);
}
const top = from(positionals[0] ?? '');
const counts = new Map<string, number>();
for (const entry of readdirSync(top, { recursive: true, encoding: 'utf8' }).sort()) {
  if (!KUSTOMIZATION_NAMES.includes(path.basename(entry))) continue;
  const [verdict, detail] = compare(path.join(top, path.dirname(entry)).replaceAll(path.sep, '/'));
  counts.set(verdict, (counts.get(verdict) ?? 0) + 1);
  if (detail !== undefined) console.log(`${verdict}: ${path.dirname(entry)}\n  ${detail.replaceAll('\n', '\n  ')}`);
}
for (const [verdict, count] of [...counts].sort()) console.log(`${String(count).padStart(5)} ${verdict}`);
process.exit(counts.has('different') ? 1 : 0);

function compare(folder: string): readonly [verdict: string, detail?: string] {
  if (needsNetwork(folder, new Set())) return ['skipped, because it needs a network'];
  const isKubectl = path.basename(flags.kustomize).startsWith('kubectl');
  const helm = flags.helm === undefined ? [] : ['--enable-helm', '--helm-command', programOf(flags.helm)];
  const real = spawnSync(programOf(flags.kustomize), [isKubectl ? 'kustomize' : 'build', folder, ...helm], {
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  if (real.error !== undefined) throw real.error;
  const ours = renderOverlay(files, folder, {
    version: isKubectl ? '5.7' : '5.8',
    renderChart: flags.helm === undefined ? undefined : renderChart,
  });
  const [failure] = [...ours.unknown, ...ours.failures];
  const problem = real.stderr
    .slice(Math.max(0, real.stderr.search(/^error: /im)))
    .replace(/^error: /i, '')
    .trim();
  const both = `real: ${problem.slice(0, 900)}\nours: ${failure?.message.slice(0, 900) ?? 'no error'}`;
  if (real.status !== 0 && failure?.message.trim() === problem) return ['both fail, in the same words'];
  if (real.status !== 0 && failure !== undefined)
    return flags.messages ? ['both fail, in other words', both] : ['both fail, in other words'];
  if (real.status !== 0 || failure !== undefined) return ['different', both];
  const text = ours.documents.map((document) => document.text).join('---\n');
  if (text === real.stdout) return ['the same objects, in the same text'];
  const wanted = objectsIn(real.stdout);
  const difference = differenceAt('objects', objectsIn(text), wanted, wanted);
  return difference === undefined ? ['the same objects, in another text'] : ['different', difference];
}

function objectsIn(text: string): readonly unknown[] {
  return text.split(/^---\n/m).map((document) => valueAt(readDocument(document), ['value']));
}

/**
 * The real kustomize must not download anything. This reads the files by itself, so that a fault of ours cannot hide a
 * URL.
 */
function needsNetwork(entry: string, visited: Set<string>): boolean {
  if (visited.has(entry)) return false;
  visited.add(entry);
  const REMOTE = /^(?:[\w:]+:\/\/|git@|github\.com[:/])/;
  const isRemote = (value: unknown, key: string): boolean => {
    if (Array.isArray(value)) return value.some((item) => isRemote(item, key));
    if (isMap(value))
      return Object.entries(value).some(
        ([name, inner]) => !/literals|values|annotations|labels/i.test(name) && isRemote(inner, name),
      );
    if (typeof value !== 'string') return false;
    if (REMOTE.test(value.replace(/^[\w.-]+=/, ''))) return true;
    if (!/^(?:resources|bases|components|generators|transformers|validators)$/.test(key)) return false;
    const named = path.posix.join(entry, value);
    const plugin = /^(?:resources|bases|components)$/.test(key) ? '' : (files.text(named) ?? value);
    return /:\/\//.test(plugin) || (files.names(named) !== undefined && needsNetwork(named, visited));
  };
  return KUSTOMIZATION_NAMES.some((name) =>
    isRemote(valueAt(readDocument(files.text(`${entry}/${name}`) ?? ''), ['value']), ''),
  );
}
