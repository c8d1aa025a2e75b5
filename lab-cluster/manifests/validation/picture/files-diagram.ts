// The diagram of files, for `kubelab draw` and the preview. Its problems have their lines, and respect what the user
// has switched off.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isIgnored } from '../../../base/causes/ignored.ts';
import { type Application, createApplication } from '../../application/application.ts';
import { diagramOf } from '../../application/diagram/diagram.ts';
import type { Link, Mistake } from '../../application/model-types.ts';
import type { ApplicationInput } from '../../application/surroundings.ts';
import type { Diagram, Place } from '../../../pictures/diagram-types.ts';
import type { Looks } from '../../../pictures/legend/looks.ts';
import { offsetOfLine } from '../../../clients/kubectl/yaml-text.ts';
import type { FieldPath, Range } from '../field-ranges.ts';
import { pathIn } from '../warnings/kustomized-mistake.ts';
import { faultyRange } from '../warnings/mistake-problem.ts';
import { type Switch, switchesIn } from '../warnings/switches.ts';
import type { ManifestFile, WrittenPart } from '../warnings/written-document.ts';
import { type DrawnObjects, nameKeyOf, type Origin } from './drawn-objects.ts';
import { lineAt, type ManifestInFile, placeIn } from './excerpt.ts';

export interface FilesDiagramOptions {
  readonly files: ReadonlyMap<string, ManifestFile>;
  /** The name of a file in notes. */
  readonly nameOf: (file: string) => string;
  readonly namespace: string;
  /** The names of the warnings that are switched off everywhere. */
  readonly ignored: readonly string[];
  readonly images: NonNullable<ApplicationInput['images']>;
  /** The objects and the diagram of a running cluster. */
  readonly stored?: readonly KubeObject[];
  readonly cluster?: Diagram | undefined;
  readonly looks?: Looks;
}

export function filesDiagram(drawn: DrawnObjects, options: FilesDiagramOptions): Diagram {
  const { files, nameOf, namespace, images, stored = [], cluster, looks } = options;
  const origins = new Map(drawn.objects.map(({ object, origin }) => [object, origin]));
  const written = new Set([...origins.keys()].map(nameKeyOf));
  const objects = [...origins.keys(), ...stored.filter((object) => !written.has(nameKeyOf(object)))];
  const release = drawn.objects.find(({ origin }) => origin !== undefined)?.origin?.written.release;
  const application = createApplication({ scope: 'files', objects, unreadable: drawn.unreadable, images, release });
  const placeOf = (object: KubeObject, path: FieldPath): Place | undefined => {
    const origin = origins.get(object);
    if (origin === undefined) return undefined;
    const { text, content } = origin.placed.document;
    const hasSecret = [...content.objects.map((each) => each.object), ...content.unreadable].some(
      ({ kind }) => kind === 'Secret',
    );
    const part = writtenPart(files, origin, object, path);
    if (part !== undefined) return placeOfPart(part, { file: nameOf(part.file), hasSecret });
    const firstLine = lineAt(files.get(origin.file)?.text ?? '', origin.placed.start);
    return placeIn({ file: nameOf(origin.file), text, firstLine, hasSecret }, rangeIn(origin, object, path));
  };
  const isOff = createSwitchTest(origins, options);
  // A reference may use the name that the kustomization gives an object, while the objects here keep their written
  // names.
  const isRenamed = ({ wants, targets }: Link): boolean =>
    targets.length === 0 && drawn.newNames.has(`${wants.kind}/${wants.name}`);
  return diagramOf(withoutMistakes(application, isOff, isRenamed), { namespace, cluster, looks, placeOf });
}

function writtenPart(
  files: FilesDiagramOptions['files'],
  origin: Origin,
  object: KubeObject,
  path: FieldPath,
): WrittenPart | undefined {
  const writtenAt = files.get(origin.file)?.writtenAt;
  if (writtenAt === undefined) return undefined;
  const { start, end } = rangeIn(origin, object, path);
  return writtenAt({ start: origin.placed.start + start, end: origin.placed.start + end });
}

/** The excerpt has only the line itself, because values and kustomizations have passwords among their other lines. */
function placeOfPart({ text, start, end }: WrittenPart, named: Pick<ManifestInFile, 'file' | 'hasSecret'>): Place {
  const from = start === 0 ? 0 : offsetOfLine(text, start);
  const [line = ''] = text.slice(from).split('\n', 1);
  return placeIn({ ...named, text: line, firstLine: lineAt(text, start) }, { start: start - from, end: end - from });
}

function rangeIn({ placed, written }: Origin, object: KubeObject, path: FieldPath): Range {
  return faultyRange(placed.document, written, pathIn(written.object, object, path));
}

function createSwitchTest(
  origins: ReadonlyMap<KubeObject, Origin | undefined>,
  { files, ignored }: FilesDiagramOptions,
): (mistake: Mistake) => boolean {
  const known = new Map<ManifestFile, readonly Switch[]>();
  return ({ name, object, path }) => {
    if (isIgnored(name, object.metadata.name, ignored)) return true;
    const origin = origins.get(object);
    const file = origin && files.get(origin.file);
    if (origin === undefined || file === undefined) return false;
    if (writtenPart(files, origin, object, path)?.isOff(name) === true) return true;
    const startsOf = (): number[] => file.documents().map(({ start }) => start);
    const switches = known.get(file) ?? switchesIn(file.text, startsOf()).switches;
    known.set(file, switches);
    const named = switches.filter((each) => each.name === name);
    const start = named.length === 0 ? 0 : origin.placed.start + rangeIn(origin, object, path).start;
    return named.some(({ covers }) => covers.start <= start && start < covers.end);
  };
}

/** A link whose mistake does not count is unknown, not whole. */
function withoutMistakes(
  application: Application,
  isOff: (mistake: Mistake) => boolean,
  isRenamed: (link: Link) => boolean,
): Application {
  const hiddenIn = (object: KubeObject): readonly Mistake[] =>
    application.linksOf(object).flatMap((link) => (link.state === 'broken' && isRenamed(link) ? [link.mistake] : []));
  return {
    ...application,
    linksOf: (object) =>
      application
        .linksOf(object)
        .map((link) =>
          link.state === 'broken' && (isRenamed(link) || isOff(link.mistake))
            ? { ...link, state: 'unknown', why: link.mistake.because }
            : link,
        ),
    mistakesOf: (object) =>
      application.mistakesOf(object).filter((mistake) => !isOff(mistake) && !hiddenIn(object).includes(mistake)),
  };
}
