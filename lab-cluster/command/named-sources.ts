// Finds the charts and overlays that the arguments of `kubelab run`, `check` and `draw` name or contain, and renders them.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Definitions } from '../clients/manifests/definitions.ts';
import { roleOfFile } from '../clients/manifests/manifest-file.node.ts';
import type { SourceFiles } from '../clients/rendering/rendering.ts';
import { diskFiles } from '../clients/sources/disk-files.node.ts';
import { loadSources } from '../clients/sources/load-sources.ts';
import { projectFiles } from '../clients/sources/project-files.ts';
import { sourceAt, sourceOf, wholeSources } from '../clients/sources/source-of.ts';
import type { RenderedSource, Source } from '../clients/sources/source-types.ts';
import { checkManifest } from '../index.ts';
import { chartFlagErrors, withValueFiles } from '../clients/sources/application-files.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import { keyOf } from './check-warnings.ts';
import { manifestFiles } from './manifest-folder.ts';

export interface NamedSource {
  /** The argument that led to it. */
  readonly named: string;
  readonly rendered: RenderedSource;
  readonly files: SourceFiles;
}

export interface NamedSources {
  readonly sources: readonly NamedSource[];
  /** The arguments that can also have plain manifests: folders, and files that are no part of a source. */
  readonly plain: readonly string[];
  /** With one of them, the command must fail. */
  readonly errors: readonly string[];
}

/** Without a chart or an overlay, it loads none of the code that renders them. */
export function renderNamed(args: SourceArguments, definitions: Definitions): NamedSources {
  const { chart, namespace } = args;
  const disk = diskFiles();
  const named = [...new Set(args.files)].map((each) => ({ each, sources: sourcesIn(each, disk) }));
  const plain = named.filter(({ each, sources }) => sources.length === 0 || isFolder(each)).map(({ each }) => each);
  const all = named.flatMap(({ each, sources }) => sources.map((source) => ({ named: each, source })));
  const found = all.filter(
    ({ source }, index) => all.findIndex((other) => JSON.stringify(other.source) === JSON.stringify(source)) === index,
  );
  const errors = chartFlagErrors(
    chart,
    found.map(({ source }) => source),
    (file) => disk.text(keyOf(file)) !== undefined,
  );
  if (found.length === 0 || errors.length > 0) return { sources: [], plain: errors.length > 0 ? [] : plain, errors };
  const reader = new (loadSources().SourceReader)(checkManifest, definitions);
  const valueFiles = chart?.valueFiles.map(keyOf) ?? [];
  const sources = found.map(({ named: argument, source }) => {
    const files = projectFiles(disk, isFolder(argument) ? keyOf(argument) : source.path, valueFiles);
    const chosen = withValueFiles(source, valueFiles);
    return { named: argument, files, rendered: reader.render(chosen, files, { release: chart?.release, set: chart?.set, namespace }) };
  });
  const links = new Set(sources.flatMap(({ files }) => [...files.linksOut]));
  return { sources, plain, errors: [...links].map((link) => `"${shownPath(link, '.')}" is a link out of its folder, so it is not read`) };
}

/** A path in the style of the argument that led to it. */
export function shownPath(key: string, named: string): string {
  return path.isAbsolute(named) ? path.resolve(key) : path.relative('', key) || '.';
}

/** Whether a file is in the folder of one of the charts. */
export function isInChart(file: string, sources: readonly NamedSource[]): boolean {
  return sources.some(({ rendered: { source } }) => source.type === 'chart' && keyOf(file).startsWith(`${source.path}/`));
}

export function isFolder(named: string): boolean {
  return named !== '-' && existsSync(named) && statSync(named).isDirectory();
}

function sourcesIn(named: string, files: SourceFiles): readonly Source[] {
  if (named === '-' || !existsSync(named)) return [];
  const key = keyOf(named);
  const own = sourceAt(key, files);
  if (own?.type === 'chart' || (own !== undefined && !isFolder(named))) return [own];
  if (!isFolder(named)) {
    const role = roleOfFile(named);
    const isPart = role === 'configuration' || (role === 'template' && files.text(key)?.includes('{{') === true);
    const source = isPart ? sourceOf(key, files) : undefined;
    return source?.type === 'chart' ? [source] : [];
  }
  const below = [own, ...listed(named).map((file) => sourceAt(keyOf(file), files))].flatMap((source) => source ?? []);
  return wholeSources(below, files);
}

/** The reading of the folder's plain files reports its errors. */
function listed(folder: string): readonly string[] {
  try {
    return manifestFiles(folder);
  } catch {
    return [];
  }
}
