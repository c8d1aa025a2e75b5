// Reads an application and its previous version, from the files of the editor or of the simulated computer.
import { requestOfCopy } from '../../../manifests/project/copy-request.ts';
import { loadProject } from '../../../manifests/project/load-project.ts';
import type { Project, ProjectRequest } from '../../../manifests/project/project-types.ts';
import { partsOf } from '../../../manifests/project/release.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { previousChart } from '../../../manifests/sources/application-files.ts';
import type { ChangeSide } from '../../change/change-types.ts';
import type { RehearsalRequest, RehearsalSource } from '../rehearsal-types.ts';
import { withToolsOfNewVersion } from '../../../manifests/project/gitops/outside-owners.ts';
import { lineAt } from '../../../manifests/validation/picture/excerpt.ts';
import { matchText } from '../../../manifests/project/images/match-text.ts';
import { fileText } from '../../../manifests/sources/places.ts';

export interface NamedApplication extends ProjectRequest, Pick<RehearsalRequest, 'images'> {
  /** The previous version. Empty without one. */
  readonly from: readonly string[];
}

export interface ReadApplication
  extends Pick<
    RehearsalRequest,
    'namespace' | 'leftOut' | 'needs' | 'composed' | 'root' | 'notes' | 'choice' | 'sides'
  > {
  readonly images: RehearsalRequest['images'];
  readonly sources: readonly RehearsalSource[];
  readonly from: readonly RehearsalSource[] | undefined;
  /** The `--ignore` of the config, for a caller without a command line. */
  readonly ignoredByConfig: readonly string[];
  /** Lines for the user. With one of them, the sources are incomplete. */
  readonly errors: readonly string[];
  /** The folders that were searched for manifests. */
  readonly folders: readonly string[];
}

/** `previous` takes the place of `named.from`. A Git revision has the same paths, and other files. */
export function readApplication(named: NamedApplication, files: SourceFiles, previous?: ChangeSide): ReadApplication {
  const { readProject, projectNotes } = loadProject();
  const side =
    previous ?? (named.from.length === 0 ? undefined : { request: requestOfCopy(named, named.from, files), files });
  const findsTool = side !== undefined;
  const project = readProject({ ...named, findsTool }, files);
  const sources = partsOf(project.applications);
  const built = sources.flatMap((each) => ('rendered' in each ? [each.rendered.source] : []));
  const { namespace, config, choice } = project;
  // Both versions run in one cluster, whatever the old config says.
  const same = { kubernetes: project.definitions.release.version, featureGates: choice.featureGates ?? {} };
  const chart = previousChart(side?.request.chart, built);
  const old =
    side &&
    withToolsOfNewVersion(
      readProject({ ...side.request, ...same, namespace, chart, findsTool, newer: project }, side.files),
      project,
    );
  const versions = old === undefined ? [project] : [old, project];
  // A broken previous version is still judged, and a revision may lack new files. But a mistyped path is an error.
  const isMissing = named.from.some(
    (path) => !named.paths.includes(path) && (files.names(path) ?? files.text(path) ?? files.bytes(path)) === undefined,
  );
  return {
    sources,
    from: old && partsOf(old.applications),
    sides: side && { previous: side, next: { request: named, files }, images: named.images ?? [] },
    namespace,
    choice,
    images: [...(named.images ?? []), ...versions.flatMap((each) => each.images().definitions())],
    leftOut: versions.flatMap(leftOutOf),
    needs: config.needs,
    composed: project.composed(),
    root: project.root,
    notes: [
      ...projectNotes(project),
      ...project.images().matches.map((match) => `The image ${matchText(match, project.root)}.`),
    ],
    ignoredByConfig: String(config.flags?.['test']?.['ignore'] ?? '').match(/[^\s,]+/g) ?? [],
    folders: versions.flatMap(({ folders }) => folders),
    errors: [...new Set([...project.errors, ...(isMissing ? (old?.errors ?? []) : [])])].map(
      (error) => `error: ${error}`,
    ),
  };
}

function leftOutOf({ applications, files }: Project): NonNullable<RehearsalRequest['leftOut']> {
  return applications
    .flatMap(({ alternativeTo, leftOut }) => (alternativeTo === undefined ? leftOut : []))
    .map(({ place, ...rest }) => ({
      ...rest,
      place: place && { ...place, line: lineAt(fileText(files, place), place.start) },
    }));
}
