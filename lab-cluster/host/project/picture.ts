// Draws a folder for the editor's preview, from the same objects as `kubelab draw`.
import { counted } from '../../base/text/phrases.ts';
import type { Diagram } from '../../pictures/diagram-types.ts';
import { looksIn } from '../../pictures/legend/looks.ts';
import { MAX_DRAWN_OBJECTS } from '../../manifests/validation/picture/drawn-objects.ts';
import { filesDiagram } from '../../manifests/validation/picture/files-diagram.ts';
import { projectObjects } from '../../manifests/project/project-picture.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import { partsOf } from '../../manifests/project/release.ts';
import { relativePath } from '../../manifests/sources/places.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { ImageDefinition, KubeObject } from '../../index.ts';
import { ignoredBy } from './facts.ts';
import { notesOf, shortErrors } from './notes.ts';

export interface PictureSettings {
  readonly images: readonly ImageDefinition[];
  readonly ignored: readonly string[];
  /** The objects of the running cluster, as JSON text. */
  readonly objects: string;
  readonly cluster?: Diagram | undefined;
  /** The previous picture, whose colours stay. */
  readonly previous?: Diagram | undefined;
}

export interface ProjectPicture {
  readonly diagram: Diagram;
  readonly objectCount: number;
  readonly notice: string | undefined;
  /** The path for each name of a file. */
  readonly paths: Readonly<Record<string, string>>;
}

const NOTHING: Diagram = { source: 'files', cards: [], lines: [], problems: [], namespaces: [] };

export function pictureOf(
  project: Project,
  { images, ignored, objects, cluster, previous }: PictureSettings,
): ProjectPicture {
  const { drawn, files } = projectObjects(project);
  const objectCount = drawn.objects.length;
  if (objectCount > MAX_DRAWN_OBJECTS) {
    const notice = `This folder has ${objectCount} objects. A preview shows at most ${MAX_DRAWN_OBJECTS}.`;
    return { diagram: NOTHING, objectCount, notice, paths: {} };
  }
  const paths = new Map<string, string>();
  const nameOf = (path: string): string => {
    const name = relativePath(project.root, path);
    paths.set(name, path);
    return name;
  };
  const parts = partsOf(project.applications);
  for (const part of parts)
    for (const path of 'text' in part ? [part.path] : part.rendered.rendering.documents.map(({ source }) => source))
      nameOf(path);
  const diagram = filesDiagram(drawn, {
    files,
    nameOf,
    cluster,
    namespace: project.namespace,
    ignored: [...ignored, ...ignoredBy(project, 'draw')],
    images: new ImageCatalogue([...images, ...project.images().definitions()]),
    stored: JSON.parse(objects) as readonly KubeObject[],
    looks: new Map([...looksIn(previous ?? NOTHING), ...looksIn(cluster ?? NOTHING)]),
  });
  const failed = parts.flatMap((part) =>
    'rendered' in part && part.rendered.rendering.failures.length > 0 ? [part.rendered.source] : [],
  );
  const [mistake] = [
    ...shortErrors(project, project.errors),
    ...failed.map(
      ({ type, path }) => `The ${type} ${relativePath(project.root, path)} has an error, so the picture is incomplete.`,
    ),
    ...(drawn.unreadable.length === 0
      ? []
      : [`The picture leaves out ${counted(drawn.unreadable.length, 'invalid manifest')}.`]),
  ];
  const notice =
    mistake ?? (notesOf(project).join(' ') || (objectCount === 0 ? 'This folder has no manifest.' : undefined));
  return { diagram, objectCount, notice, paths: Object.fromEntries(paths) };
}
