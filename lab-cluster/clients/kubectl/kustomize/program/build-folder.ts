// Builds a kustomization in the files of a process, and prints kustomize's warnings.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import type { Process } from '../../../../unix/program.ts';
import { caught } from '../../cli/errors.ts';
import { sourceFilesOf, writeText } from '../../cli/files.ts';
import type { FlagValues } from '../../cli/flags.ts';
import type { BuildOptions } from '../context.ts';
import { isRemote, pathIn } from '../reading/folder.ts';
import { type OverlayRendering, renderOverlay } from '../render-overlay.ts';
import { idOf, isClusterWide, scopeOf } from '../resources.ts';
import type { Mapping } from '../tree/nodes.ts';
import { parseDocuments } from '../tree/parse.ts';
import type { buildFlags } from './build-flags.ts';
import { RemoteFiles, type StandIns } from './remote-files.ts';

export type BuildSettings = Partial<FlagValues<typeof buildFlags>> & Pick<BuildOptions, 'version' | 'renderChart'>;

type Built = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly problem: string };

export function* buildFolder(
  process: Process,
  folder: string,
  settings: BuildSettings,
  standIns: StandIns,
): Task<Built> {
  const { output = '', 'load-restrictor': restrictor = 'LoadRestrictionsRootOnly', version = '5.8' } = settings;
  if (restrictor !== 'LoadRestrictionsRootOnly' && restrictor !== 'LoadRestrictionsNone')
    return {
      ok: false,
      problem: `illegal flag value --load-restrictor ${restrictor}; legal values: [LoadRestrictionsRootOnly LoadRestrictionsNone]`,
    };
  const renderChart = settings['enable-helm'] === true ? settings.renderChart : undefined;
  const options = { version, readsAnyFile: restrictor === 'LoadRestrictionsNone', renderChart };
  const rendering = yield* renderWithDownloads(process, folder, new RemoteFiles(process, standIns), options);
  if (typeof rendering === 'string') return { ok: false, problem: rendering };
  const { documents, failures, unknown, warnings } = rendering;
  for (const line of warnings) yield* process.complain(toBytes(`${line}\n`));
  const [failure] = [...unknown, ...failures];
  if (failure !== undefined) return { ok: false, problem: failure.message };
  const texts = documents.map(({ text }) => text);
  if (output === '') return { ok: true, text: texts.join('---\n') };
  try {
    write(process, output, texts);
    return { ok: true, text: '' };
  } catch (error) {
    return { ok: false, problem: caught(error).message };
  }
}

/** A build cannot wait, so it runs again after each round of downloads. A text says why a download failed. */
function* renderWithDownloads(
  process: Process,
  folder: string,
  remote: RemoteFiles,
  options: BuildOptions,
): Task<OverlayRendering | string> {
  const files = remote.beside(sourceFilesOf(process));
  const placeOf = remote.placeOf.bind(remote);
  for (;;) {
    const top = isRemote(folder) ? placeOf(folder) : { path: absolute(process, folder), root: undefined };
    const rendering = top && renderOverlay(files, top.path, { ...options, placeOf, repository: top.root });
    if (rendering !== undefined && remote.missing.length === 0) return rendering;
    const problem = yield* remote.fetchMissing();
    if (problem !== undefined) return problem;
  }
}

function absolute({ files }: Pick<Process, 'files'>, path: string): string {
  const [own, here] = [files.resolve(toBytes(path)), files.resolve('.')];
  return own.ok ? toText(own.value) : pathIn(here.ok ? toText(here.value) : '/', path);
}

function write(process: Process, output: string, texts: readonly string[]): void {
  if (!process.files.list(toBytes(output)).ok) return writeText(process, output, texts.join('---\n'));
  const ids = texts.map((text) => idOf({ node: parseDocuments({ path: '', text }, '1.1')[0] as Mapping }));
  const hasSeveral = new Set(ids.filter((id) => !isClusterWide(id)).map(scopeOf)).size > 1;
  for (const [index, id] of ids.entries()) {
    const parts = [hasSeveral && !isClusterWide(id) ? scopeOf(id) : '', id.group, id.version, id.kind, id.name].filter(
      Boolean,
    );
    writeText(process, `${output}/${parts.join('_').toLowerCase().replaceAll('/', '_')}.yaml`, texts[index] ?? '');
  }
}
