// Reads a plain file, or builds an overlay, with its variables filled.
import { checkManifest } from '../../../api/check-manifest.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { Place, Rendering } from '../../../clients/rendering/rendering.ts';
import { sealedFiles } from '../../sources/project-files.ts';
import type { RenderOptions } from '../../sources/source-types.ts';
import { cached } from '../files/listing.ts';
import { isKeptOut } from '../files/ignore-patterns.ts';
import { type ResourceSet, resourceSetIn } from '../gitops/resource-sets.ts';
import { leftOut, leftOutOfBuild } from '../left-out.ts';
import type { Fill, LeftOut, ManifestPart, RenderedPart } from '../project-types.ts';
import { filledDocument } from '../values/fills.ts';
import { emptiedIn, fillsIn, hasTemplateLogic, type Variables } from '../values/placeholders.ts';
import { nameIn, type Reading, type Seed } from './reading.ts';
import { isKeptOfVendored, isVendored } from './vendored.ts';
import { onlyBuiltInOf } from '../../../api/custom/catalog-for.ts';

interface Options {
  readonly namespace?: string | undefined;
  /** Undefined: nothing is filled. */
  readonly variables: Variables | undefined;
  readonly build?: RenderOptions['build'];
}

export function pipelineVariables({ config, request }: Reading, seed?: Seed): Variables {
  const values = new Map(Object.entries({ ...config.variables, ...seed?.setting?.variables }));
  return { values, filler: 'pipeline', hasStandIns: request.isLiteral !== true };
}

export function manifestPart(reading: Reading, path: string, { namespace, variables }: Options): ManifestPart {
  const { files, request, named } = reading;
  const written = files.text(path) ?? '';
  // Editors change line ends, so their offsets are those of a text with LF.
  const text = request.commandLine === undefined ? written.replaceAll('\r\n', '\n') : written;
  const isGuessed = path !== named && request.isLiteral !== true;
  if (isGuessed && isVendored(text)) return { path, text, namespace, vendored: [path] };
  const segments = splitDocuments(text);
  if (segments.some((segment) => hasTemplateLogic(segment.text)))
    return {
      path,
      text,
      namespace,
      ...(isGuessed && {
        isTemplate: true,
        leftOut: [leftOut('template', nameIn(reading, path), { path, start: 0, end: 0 })],
      }),
    };
  const fills = segments.flatMap(({ start, text: own }) =>
    (variables === undefined ? [] : fillsIn(own, variables)).map((fill) => ({
      ...fill,
      start: start + fill.start,
      end: start + fill.end,
    })),
  );
  return {
    path,
    text,
    namespace,
    variables,
    fills,
    leftOut: standInsOf(fills, ({ start, end }) => ({ path, start, end })),
  };
}

export function overlayPart(reading: Reading, path: string, { namespace, variables, build }: Options): RenderedPart {
  const { root, request } = reading;
  // Flux and Argo CD see nothing but the repository.
  const files = build === undefined ? reading.files : sealedFiles(reading.files, root);
  const gaps: LeftOut[] = [];
  const vendored = new Set<string>();
  const resourceSets: ResourceSet[] = [];
  const emptied: NonNullable<RenderedPart['emptied']>[number][] = [];
  const isCopy = cached((file: string) => request.isLiteral !== true && isVendored(files.text(file) ?? ''));
  const rewrite = ({ documents: built, failures, unknown }: Rendering): Rendering => {
    gaps.push(...unknown.map(leftOutOfBuild));
    const documents = built.flatMap((document) => {
      const fills = variables === undefined ? [] : fillsIn(document.text, variables);
      const filled = filledDocument(document, fills);
      if (isCopy(document.source)) {
        vendored.add(document.source);
        return isKeptOfVendored(/^kind: (\w+)/m.exec(document.text)?.[1]) || isInvalid(filled.text, reading)
          ? [filled]
          : [];
      }
      gaps.push(...standInsOf(fills, ({ start, end }) => document.originOf(start, end).place));
      for (const { start, end, ...use } of variables === undefined ? [] : emptiedIn(document.text, variables))
        emptied.push({ ...use, document: filled.text, place: document.originOf(start, end).place });
      const set = build && resourceSetIn(filled);
      if (set !== undefined) resourceSets.push(set);
      return [filled, ...(set?.documents ?? [])];
    });
    // kustomize cannot parse `{{ name }}`, so a pipeline must fill it before the build.
    const place = failures.find(({ message }) => message.includes('invalid map key'))?.origin?.place;
    const isTemplate =
      place !== undefined &&
      build === undefined &&
      !request.isLiteral &&
      files.text(place.path)?.includes('{{') === true;
    if (isTemplate) gaps.push(leftOut('template', nameIn(reading, path), place, 'unchecked'));
    return { documents, failures: isTemplate ? [] : failures, unknown: [] };
  };
  const rendered = reading.reader().render({ type: 'overlay', path }, files, {
    namespace: namespace ?? request.namespace ?? reading.config.namespace,
    build: { ...build, isKeptOut: (file) => build === undefined && isKeptOut(files, root, file) },
    rewrite,
  });
  return { rendered, files, namespace, variables, leftOut: gaps, vendored: [...vendored], resourceSets, emptied };
}

/** The user's patch can break an object of another project, and that error must show. */
function isInvalid(text: string, reading: Reading): boolean {
  const read = readDocument(text);
  return (
    !read.ok ||
    checkManifest(read.value, onlyBuiltInOf(reading.reader().release)).some(
      ({ severity, reason }) => severity === 'error' && reason !== 'NoMatch',
    )
  );
}

export function standInsOf(fills: readonly Fill[], placeOf: (fill: Fill) => Place): readonly LeftOut[] {
  return fills.flatMap((fill) =>
    fill.placeholder === undefined
      ? []
      : [
          {
            ...leftOut('placeholder', fill.placeholder, placeOf(fill), fill.isRejected ? 'unchecked' : undefined),
            standIn: fill.text,
          },
        ],
  );
}
