// What the editor sends when it applies a folder, as plain data.
import { madeUpValues } from './made-up-values.ts';
import type { ChartRequest } from '../../clients/helm/release/release-requests.ts';
import { finished, ManifestReader } from '../../manifests/validation/manifest-reader.ts';
import type { ManifestOutline } from '../../manifests/validation/manifest-types.ts';
import { matchText } from '../../manifests/project/images/match-text.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import { type ReleasePart, releaseOf } from '../../manifests/project/release.ts';
import { lineAt } from '../../manifests/validation/picture/excerpt.ts';
import { kustomizeAdvice } from '../../manifests/sources/kustomize-advice.ts';
import { isPacked, relativePath } from '../../manifests/sources/places.ts';
import { loadTry } from '../../features/try/load-try.ts';
import type { Stage } from '../../features/try/order.ts';
import type { ImageDefinition } from '../../index.ts';
import { notesOf, shortErrors } from './notes.ts';
import { type WantedCluster, wantedCluster } from './wanted-cluster.ts';
import { namesOf } from '../../clients/kubectl/manifest-names.ts';
import type { ManifestNames } from '../../clients/kubectl/resources.ts';

export interface ProjectPlan {
  readonly namespace: string;
  readonly steps: readonly PlanStep[];
  readonly needs: readonly Need[];
  readonly images: readonly ImageDefinition[];
  /** A sentence for each image that has a Dockerfile. */
  readonly matches: readonly string[];
  readonly notes: readonly string[];
  readonly objects: readonly ManifestNames[];
  readonly cluster: WantedCluster | undefined;
  /** Whether helm or kubectl alone would send the same, if the cluster lacks nothing. */
  readonly isAsWritten: boolean;
  /** With one of them, nothing can be sent. */
  readonly errors: readonly string[];
  /** About the files and charts that give no objects. The rest can be sent. */
  readonly failures: readonly string[];
  /** Where the first of the failures is, if a chart or an overlay has caused it. The line counts from 1. */
  readonly cause:
    | { readonly path: string; readonly name: string; readonly line: number; readonly sentence: string | undefined }
    | undefined;
}

/** `name` is the path from the top of the repository. */
type PlanStep = { readonly path: string; readonly name: string } & (
  | {
      readonly type: 'chart';
      readonly request: ChartRequest;
      readonly valueNames: readonly string[];
      readonly files: Readonly<Record<string, Uint8Array>>;
    }
  | {
      readonly type: 'file' | 'overlay';
      readonly text: string;
      readonly outlines: readonly ManifestOutline[];
      readonly manifests: readonly {
        readonly stage: Stage;
        readonly written: unknown;
        readonly withStandIns: unknown;
      }[];
    }
);

export function planOf(project: Project, userImages: readonly ImageDefinition[]): ProjectPlan {
  const { namespace, root, applications } = project;
  const release = releaseOf(project);
  const images = project.images().definitions();
  const values = madeUpValues(release);
  const { model, needs: unmet } = loadTry().needsToTry(project, release, [...userImages, ...images]);
  const needs = [...unmet, ...values];
  const changed = loadTry().withStandIns(needs, namespace);
  const used = JSON.stringify(release.objects);
  const notes = notesOf(project);
  return {
    namespace,
    needs,
    images,
    notes,
    objects: model.around.objects.map(namesOf),
    cluster: wantedCluster(project, model),
    steps: release.parts.flatMap((part) => stepOf(part, root, changed) ?? []),
    matches: project
      .images()
      .matches.flatMap((match) => (used.includes(JSON.stringify(match.image)) ? [matchText(match, root)] : [])),
    isAsWritten:
      notes.length === 0 && release.parts.length === 1 && !applications.some(({ isDelivered }) => isDelivered),
    cause: release.parts.flatMap((part) => causeIn(part, root, release.errors[0]) ?? [])[0],
    errors: shortErrors(project, project.errors),
    failures: shortErrors(
      project,
      release.errors.filter((error) => !error.endsWith('no objects to rehearse')),
    ),
  };
}

function causeIn({ source }: ReleasePart, root: string, error = ''): ProjectPlan['cause'] {
  if ('text' in source) return undefined;
  const [failure] = source.rendered.rendering.failures;
  if (failure?.origin === undefined || !error.endsWith(failure.message) || isPacked(failure.origin.place))
    return undefined;
  const { path, start } = failure.origin.place;
  const sentence = kustomizeAdvice(failure, source.files).explanation;
  return { path, name: relativePath(root, path), line: lineAt(source.files.text(path) ?? '', start), sentence };
}

function stepOf(
  { source, path, manifests: all }: ReleasePart,
  root: string,
  changed: (manifest: unknown) => unknown,
): PlanStep | undefined {
  if (all.length === 0) return undefined;
  const name = path === root ? '.' : relativePath(root, path);
  const manifests = (): Extract<PlanStep, { text: string }>['manifests'] =>
    all.map((written) => ({ stage: loadTry().stageOf(written), written, withStandIns: changed(written) }));
  if ('text' in source) {
    const { documents } = finished(new ManifestReader(() => []).read(path, source.text));
    return { type: 'file', path, name, text: source.text, outlines: documents, manifests: manifests() };
  }
  const { rendered, files } = source;
  if (rendered.rendering.failures.length > 0) return undefined;
  if (rendered.request === undefined)
    return { type: 'overlay', path, name, text: rendered.text(), outlines: [], manifests: manifests() };
  const contents = rendered.paths.flatMap((file) =>
    [files.bytes(file) ?? []].flat().map((bytes) => [file, bytes] as const),
  );
  return {
    type: 'chart',
    path,
    name,
    request: rendered.request,
    valueNames: rendered.request.valueFiles.map((file) => relativePath(root, file)),
    files: Object.fromEntries(contents),
  };
}
