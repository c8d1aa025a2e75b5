// Reads what `kubelab run` applies, in the order of its arguments: plain manifests, overlays and charts.
import { type ReadObjects, readObjects } from '../clients/kubectl/read-objects.ts';
import { loadProject } from '../manifests/project/load-project.ts';
import type { ManifestPart } from '../manifests/project/project-types.ts';
import { partsOf } from '../manifests/project/release.ts';
import { filledText } from '../manifests/project/values/fills.ts';
import { rivalErrors } from '../manifests/sources/application-files.ts';
import { rivalOverlays } from '../manifests/sources/source-of.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { type NamedProject, type NamedSource, sourcesAmong } from './named-project.ts';
import { problemLine, problemsOf } from './source-findings.ts';

export interface ManifestInput extends ReadObjects, ManifestPart {
  /** The path as the user knows it. */
  readonly source: string;
}

export type RunInput = ManifestInput | NamedSource;

/** Prints the errors that prevent any run, and then returns undefined. */
export function readRunInputs(
  project: NamedProject,
  args: SourceArguments,
  output: Output,
): readonly RunInput[] | undefined {
  const { shown, config } = project;
  const parts = partsOf(project.applications);
  // A chart can fail here and work in the cluster, where it can look objects up.
  const broken = sourcesAmong(parts, project).filter(
    ({ rendered: { source, rendering } }) => source.type === 'overlay' && rendering.failures.length > 0,
  );
  const errors = [
    ...[...project.errors, ...alternativeErrors(project)].map((error) => `error: ${error}`),
    ...problemsOf(broken, { purpose: 'command' }).map(problemLine),
  ];
  for (const line of errors) output.err(line);
  if (errors.length > 0) return undefined;
  for (const note of loadProject().projectNotes(project)) output.err(`note: ${note}`);
  return parts.map((part) => {
    const namespace = part.namespace ?? args.namespace ?? config.namespace;
    if ('rendered' in part) return { ...part, namespace, shown };
    const source = shown(part.path);
    return {
      ...part,
      namespace,
      source,
      ...readObjects(filledText(part.text, part.fills), source === '-' ? 'STDIN' : source),
    };
  });
}

/** `run` does not choose between the overlays of one base, unless the repository does. */
function alternativeErrors(project: NamedProject): readonly string[] {
  const { applications, config, files, shown } = project;
  if (config.prefer.length > 0 || applications.some(({ isDelivered }) => isDelivered)) return [];
  const undecided = new Set(applications.flatMap(({ reason, named }) => (reason === 'version' ? [named] : [])));
  const names = [...undecided].flatMap((argument) => {
    const parts = applications.flatMap(({ named, reason = 'version', parts: own }) =>
      named === argument && reason === 'version' ? own : [],
    );
    return rivalOverlays(
      sourcesAmong(parts, project).map(({ rendered }) => rendered.source),
      files,
    ).map(({ path }) => shown(path));
  });
  return rivalErrors(names, 'Name the one to run');
}
