// Reads the manifests, charts and overlays that some paths name or contain, from the files of the editor or of the simulated computer.
import { checkManifest } from '../../../api/check-manifest.ts';
import { roleOf } from '../../../clients/manifests/file-role.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { loadSources } from '../../../clients/sources/load-sources.ts';
import { projectFiles, sealedFiles } from '../../../clients/sources/project-files.ts';
import { nameOf, rivalOverlays, sourceAt, sourceOf, wholeSources } from '../../../clients/sources/source-of.ts';
import type { Source } from '../../../clients/sources/source-types.ts';
import {
  type ChartArguments,
  chartFlagErrors,
  hasManifests,
  MANIFEST_NAME,
  previousChart,
  rivalErrors,
  SKIPPED_FOLDERS,
  withValueFiles,
} from '../../../clients/sources/application-files.ts';
import type { RehearsalSource } from '../rehearsal-types.ts';

/** All paths are absolute, with `/` between folders. */
export interface NamedApplication {
  readonly paths: readonly string[];
  /** The previous version. Empty without one. */
  readonly from: readonly string[];
  readonly chart?: ChartArguments | undefined;
  readonly namespace?: string | undefined;
  /** No symbolic link out of this folder is followed. Default: each named folder. */
  readonly project?: string | undefined;
  /** `project` is the folder of a shared link, so its overlays read nothing outside it. */
  readonly isSealed?: true | undefined;
}

export interface ReadApplication {
  readonly sources: readonly RehearsalSource[];
  readonly from: readonly RehearsalSource[] | undefined;
  /** Lines for the user. With one of them, the sources are incomplete. */
  readonly errors: readonly string[];
  /** The folders that were searched for manifests. */
  readonly folders: readonly string[];
}

interface Reading {
  readonly files: SourceFiles;
  readonly errors: string[];
  readonly folders: string[];
}

const MAX_NAMES = 20_000;

export function readApplication(named: NamedApplication, files: SourceFiles): ReadApplication {
  const reading: Reading = { files, errors: [], folders: [] };
  const sources = [...new Set(named.paths)].flatMap((path) => readPath(reading, path, named));
  const built = sources.flatMap((each) => ('rendered' in each ? [each.rendered.source] : []));
  reading.errors.push(...chartFlagErrors(named.chart, built, (file) => files.text(file) !== undefined));
  const old = { ...named, chart: previousChart(named.chart, built) };
  const from = named.from.length === 0 ? undefined : named.from.flatMap((path) => readPath(reading, path, old));
  return { sources, from, folders: reading.folders, errors: reading.errors.map((error) => `error: ${error}`) };
}

function readPath(reading: Reading, path: string, { chart, namespace, project, isSealed }: NamedApplication): readonly RehearsalSource[] {
  const { files: all, errors } = reading;
  const isFolder = all.names(path) !== undefined;
  const own = sourceAt(path, all) ?? (isFolder || isPlain(path, all) ? undefined : sourceOf(path, all));
  if (own === undefined && !isFolder) return manifestAt(reading, path);
  const { valueFiles = [], release, set } = chart ?? {};
  // In a project, the editor has found the values files, and they may be links.
  const chosen = valueFiles.filter((file) => project === undefined || !file.startsWith(`${project}/`));
  const isConfined = isSealed && project !== undefined && isBelow(path, project) && own?.type !== 'chart';
  const files = projectFiles(isConfined ? sealedFiles(all, project) : all, project ?? own?.path ?? path, chosen);
  const found = own === undefined ? search({ ...reading, files }, path) : { sources: [own], manifests: [] };
  const rivals = rivalOverlays(found.sources, files).map((overlay) => nameOf(overlay.path));
  errors.push(...rivalErrors(rivals, 'Choose the one to rehearse'));
  const built = found.sources.map((source) => {
    const whole = withValueFiles(source, valueFiles);
    return {
      files,
      release,
      set,
      rendered: new (loadSources().SourceReader)(checkManifest).render(whole, files, { release, set, namespace }),
    };
  });
  const parts = new Set(built.flatMap(({ rendered }) => rendered.paths));
  const manifests = found.manifests
    .filter((file) => !parts.has(file) && isPlain(file, files))
    .flatMap((file) => manifestAt({ ...reading, files }, file))
    .filter(hasManifests);
  for (const link of files.linksOut) errors.push(`"${link}" is a link out of its folder, so it is not read`);
  return [...manifests, ...built];
}

function isPlain(path: string, files: SourceFiles): boolean {
  return roleOf(path, (file) => files.text(file)) === 'manifest';
}

/** Editors change line ends, so all offsets are those of a text with LF. */
function manifestAt({ files, errors }: Reading, path: string): readonly { readonly path: string; readonly text: string }[] {
  const text = files.text(path);
  if (text === undefined) errors.push(`the path "${path}" does not exist, or cannot be read`);
  return text === undefined ? [] : [{ path, text: text.replaceAll('\r\n', '\n') }];
}

function search(
  { files, errors, folders }: Reading,
  top: string,
): { readonly sources: readonly Source[]; readonly manifests: readonly string[] } {
  const sources: Source[] = [];
  const manifests: string[] = [];
  const visited = new Set<string>();
  const queue = [top];
  for (const folder of queue) {
    const names = files.names(folder);
    const real = (names && files.realPath?.(folder)) ?? folder;
    // Only a read reports a link out of the project, which has no names.
    if (names === undefined && !nameOf(folder).includes('.')) files.text(folder);
    if (names === undefined || visited.has(real)) continue;
    visited.add(real);
    folders.push(folder);
    const source = sourceAt(folder, files);
    if (source !== undefined) sources.push(source);
    for (const name of source?.type === 'chart' ? [] : names.toSorted()) {
      if (SKIPPED_FOLDERS.has(name)) continue;
      if (!MANIFEST_NAME.test(name)) queue.push(`${folder}/${name}`);
      else if (source === undefined) manifests.push(`${folder}/${name}`);
    }
    if (queue.length + manifests.length <= MAX_NAMES) continue;
    errors.push(`"${top}" has more than ${MAX_NAMES} files. Choose the folder of the application`);
    return { sources: [], manifests: [] };
  }
  return { sources: wholeSources(sources, files), manifests: manifests.sort() };
}
