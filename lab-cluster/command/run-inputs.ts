// Reads what `kubelab run` applies, in the order of its arguments: plain manifests, overlays and charts.
import { Definitions } from '../clients/manifests/definitions.ts';
import { type ReadObjects, readObjects } from '../clients/kubectl/read-objects.ts';
import { readText, roleOfFile } from '../clients/manifests/manifest-file.node.ts';
import { folderOf } from '../clients/manifests/warnings/folders.ts';
import { diskFiles } from '../clients/sources/disk-files.node.ts';
import { kustomizationIn, rivalOverlays } from '../clients/sources/source-of.ts';
import { errorCode } from '../host/node/disk/error-code.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { hasManifests, rivalErrors } from '../clients/sources/application-files.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import { keyOf } from './check-warnings.ts';
import { manifestFiles } from './manifest-folder.ts';
import { isFolder, isInChart, type NamedSource, renderNamed, shownPath } from './named-sources.ts';
import { problemLine, problemsOf } from './source-findings.ts';

export interface ManifestInput extends ReadObjects {
  readonly source: string;
  readonly text: string;
}

export type RunInput = ManifestInput | NamedSource;

/** Prints the errors that prevent any run, and then returns undefined. */
export function readRunInputs(args: SourceArguments, output: Output): readonly RunInput[] | undefined {
  const { sources, plain, errors: wrong } = renderNamed(args, new Definitions());
  const errors = [...wrong, ...alternativeErrors(sources)].map((error) => `error: ${error}`);
  // A chart can fail here and work in the cluster, where it can look objects up.
  const broken = sources.filter(
    ({ rendered: { source, rendering } }) => source.type === 'overlay' && rendering.failures.length + rendering.unknown.length > 0,
  );
  const stopping = problemsOf(broken, { purpose: 'command' }).filter(({ problem }) => problem.code === 'kustomize');
  errors.push(...stopping.map(({ source, problem }) => problemLine({ source, problem: { ...problem, severity: 'error' } })));
  const inputs: RunInput[] = [];
  for (const named of errors.length > 0 ? [] : args.files) {
    try {
      if (plain.includes(named)) inputs.push(...(isFolder(named) ? manifestsIn(named, sources, errors) : [manifestInput(named)]));
    } catch (error) {
      const reason =
        errorCode(error) === 'ENOENT' ? 'does not exist' : `cannot be read: ${error instanceof Error ? error.message : String(error)}`;
      errors.push(`error: the path "${named}" ${reason}`);
      break;
    }
    inputs.push(...sources.filter((source) => source.named === named && !inputs.includes(source)));
  }
  for (const line of errors) output.err(line);
  return errors.length > 0 ? undefined : inputs;
}

function manifestInput(source: string): ManifestInput {
  const text = readText(source);
  return { source, text, ...readObjects(text, source === '-' ? 'STDIN' : source) };
}

/** The files that no chart or overlay has, except those of other tools. */
function manifestsIn(folder: string, sources: readonly NamedSource[], errors: string[]): readonly ManifestInput[] {
  const parts = new Set(sources.flatMap(({ rendered }) => rendered.paths));
  const disk = diskFiles();
  const isPlain = (file: string): boolean =>
    !parts.has(keyOf(file)) &&
    !isInChart(file, sources) &&
    roleOfFile(file) === 'manifest' &&
    !kustomizationIn(folderOf(keyOf(file)), disk);
  return manifestFiles(folder, (link) =>
    errors.push(`error: "${link}" is a link out of its folder, so it is not read. Name it to apply it`),
  )
    .filter(isPlain)
    .map(manifestInput)
    .filter(hasManifests);
}

function alternativeErrors(sources: readonly NamedSource[]): readonly string[] {
  const names = [...new Map(sources.map(({ named, files }) => [named, files]))].flatMap(([named, files]) => {
    const together = sources.flatMap((each) => (each.named === named ? [each.rendered.source] : []));
    return rivalOverlays(together, files).map(({ path }) => shownPath(path, named));
  });
  return rivalErrors(names, 'Name the one to run');
}
