// Renders a chart as far as the repository allows: with its local dependencies, and with stand-ins for what its
// installer gives.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import type { ChartPreparation } from '../../../clients/helm/release/release-requests.ts';
import { isMap, type JsonMap, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import type { RenderingFailure } from '../../../clients/rendering/rendering.ts';
import { isPacked } from '../../sources/places.ts';
import { nameOf, valueFilesOf } from '../../sources/source-of.ts';
import type { ChartSource, MissingValue, RenderedSource } from '../../sources/source-types.ts';
import { leftOut, leftOutDependency } from '../left-out.ts';
import type { Installation, LeftOut, RenderedPart } from '../project-types.ts';
import { fillsIn } from '../values/placeholders.ts';
import { markedStandIn, standInValue } from '../values/stand-in-values.ts';
import { standInsOf } from './parts.ts';
import { nameIn, type Reading } from './reading.ts';
import { environmentRank } from './variants.ts';

type Change = readonly [path: FieldPath, value: unknown];

/** A template stops at its first missing value, so each round finds only some. */
const MAX_ROUNDS = 16;
const MAX_TRIED_FILES = 6;
const INSTRUCTIONS =
  /(?:\.(?:md|sh|tf|ps1)|\/(?:Makefile|Jenkinsfile|Tiltfile|justfile)|(?:workflows\/[^/]*|-ci|pipelines?|skaffold|Taskfile)\.ya?ml)$/;

export function chartPart(reading: Reading, given: Installation): RenderedPart {
  const { files = reading.files } = given;
  const first = render(reading, given, {});
  const guess = given.hasAllValues || given.lacksValues ? undefined : withOtherValues(reading, given, first);
  const installation = guess?.installation ?? given;
  const gaps = (given.preparation?.skipped ?? []).map((path) =>
    leftOut('template', nameIn(reading, path), { path, start: 0, end: 0 }, 'unchecked'),
  );
  const rendered = completed(reading, installation, guess?.rendered ?? first, gaps);
  const missing = (rendered.chart?.missing ?? []).filter(({ isEnabled }) => isEnabled);
  const { release, set, namespace } = given;
  return {
    rendered,
    files,
    release,
    set,
    namespace,
    isNamespaceAssumed: (namespace ?? reading.request.namespace ?? reading.config.namespace) === undefined,
    guessedValues: guess?.installation.source.valueFiles.at(-1),
    leftOut: [...missing.map(leftOutDependency), ...gaps],
    renderedWith: (changes) =>
      chartPart(reading, {
        ...installation,
        ...changes,
        preparation: { ...given.preparation, ...changes.preparation },
      }),
  };
}

function render(
  { reader, files, root, request, config }: Reading,
  installation: Installation,
  changes: Partial<ChartPreparation>,
): RenderedSource {
  const { source, release, set, namespace = request.namespace ?? config.namespace, inline = [] } = installation;
  // A chart that is named outside any repository still has its libraries beside it.
  const isAlone = root === source.path && request.project === undefined && files.names(root)?.includes('.git') !== true;
  const preparation = {
    ...installation.preparation,
    ...changes,
    ...(installation.skipsSchema && { skipsSchema: true }),
    root: isAlone ? folderOf(root) : root,
    values: [...inline, ...(changes.values ?? [])],
  };
  return reader().render(source, installation.files ?? files, { release, set, namespace, preparation });
}

/**
 * The first of the chart's other values files with which no value is missing. One that gives a workload is preferred.
 */
function withOtherValues(
  reading: Reading,
  given: Installation,
  first: RenderedSource,
): { installation: Installation; rendered: RenderedSource } | undefined {
  const { source } = given;
  const missing = first.missingValues();
  const isLacking = missing.length > 0 || first.rendering.failures.some(isRefusal);
  if (!isLacking || !missing.every((value) => isGivenElsewhere(reading, given, first, value))) return undefined;
  const candidates =
    missing[0] === undefined ? valueFilesOf(source.path, reading.files) : filesWith(reading, source, missing[0].path);
  let withoutWorkload: { installation: Installation; rendered: RenderedSource } | undefined;
  for (const file of candidates.slice(0, MAX_TRIED_FILES)) {
    const installation = { ...given, source: { ...source, valueFiles: [...source.valueFiles, file] } };
    const rendered = render(reading, installation, {});
    const { documents, failures } = rendered.rendering;
    if (documents.length === 0 || failures.some(isRefusal) || rendered.missingValues().length > 0) continue;
    if (documents.some(({ text }) => /\bcontainers:/.test(text))) return { installation, rendered };
    withoutWorkload ??= { installation, rendered };
  }
  return withoutWorkload;
}

/**
 * The values files that set this value: the chart's own first, and then those of the repository that belong to no other
 * chart.
 */
function filesWith(
  { files, allPaths, root }: Reading,
  { path: chart }: ChartSource,
  path: FieldPath,
): readonly string[] {
  const isOfNoOther = (file: string): boolean =>
    foldersAbove(file).every((folder) => folder === chart || files.text(`${folder}/Chart.yaml`) === undefined);
  const others = allPaths().filter((file) => /values.*\.ya?ml$/.test(file.slice(root.length)) && isOfNoOther(file));
  const rankOf = (file: string): number => environmentRank(file.slice(root.length));
  const all = [valueFilesOf(chart, files), others].flatMap((list) => list.toSorted((a, b) => rankOf(a) - rankOf(b)));
  return [...new Set(all)].filter(
    (file) => (valueAt(readDocument(files.text(file) ?? ''), ['value', ...path]) ?? '') !== '',
  );
}

function completed(
  reading: Reading,
  installation: Installation,
  first: RenderedSource,
  gaps: LeftOut[],
): RenderedSource {
  let rendered = first;
  let values: JsonMap = {};
  const skipped = [...(installation.preparation?.skipped ?? [])];
  const tried = new Set<string>();
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const changes = [...placeholderChanges(installation, rendered, gaps)];
    const mayLack = round < MAX_ROUNDS - 1 && (!installation.hasAllValues || Boolean(rendered.chart?.missing.length));
    for (const value of mayLack ? rendered.missingValues() : []) {
      const key = value.path.join('.');
      // Later renderings have stand-ins, beside which a similar key would look misspelt.
      if (tried.has(key) || !isGivenElsewhere(reading, installation, first, value)) continue;
      tried.add(key);
      const standIn = /image/i.test(key)
        ? standInValue(value.path, imageName(installation, value.path))
        : markedStandIn(value.path);
      changes.push([value.path, value.isCollection ? {} : standIn]);
      gaps.push({ ...leftOut('value', key, value.place, 'unchecked'), standIn: String(standIn) });
    }
    const excused =
      changes.length > 0
        ? []
        : rendered.rendering.failures.filter((failure) => isExcused(installation, rendered, failure, tried));
    if (changes.length + excused.length === 0) break;
    for (const [path, value] of changes) values = withValue(values, rendered.chart?.values(), path, value) as JsonMap;
    for (const { templateFile = '', origin, message } of excused) {
      skipped.push(templateFile);
      const place =
        origin === undefined || isPacked(origin.place) ? { path: templateFile, start: 0, end: 0 } : origin.place;
      const gap = leftOut('template', nameIn(reading, templateFile), place, 'unchecked');
      gaps.push({
        ...gap,
        message,
        text: `${gap.text} Helm says: ${message.replace(/^.*(?:execution error at \(.*?\): |\n +)/s, '')}`,
      });
    }
    rendered = render(reading, installation, {
      values: [{ values }],
      skipped: [...skipped],
      skipsSchema: tried.size > 0,
    });
  }
  return rendered;
}

/** `backend.image.repository` is probably the image of the folder `backend`. */
function imageName({ source }: Installation, path: FieldPath): string {
  return String(path.findLast((step) => !/^(?:images?|repository|name)$/.test(String(step))) ?? nameOf(source.path));
}

/** `name` beside `username` is another value. */
function isMisspelt(key: string, others: readonly string[]): boolean {
  return (
    nearestName(
      key,
      others.filter(({ length }) => Math.abs(length - key.length) <= 2),
    ) !== undefined
  );
}

function isRefusal({ message }: RenderingFailure): boolean {
  return message.includes('execution error at');
}

function isGivenElsewhere(
  reading: Reading,
  { hasAllValues, lacksValues, source }: Installation,
  { chart }: RenderedSource,
  value: MissingValue,
): boolean {
  const { path, isDeclared, isDemanded } = value;
  if (lacksValues || chart?.missing.some(({ prefix }) => prefix.every((step, at) => path[at] === step))) return true;
  if (hasAllValues || isDeclared) return !hasAllValues;
  const depth = path.findIndex((_, at) => valueAt(chart?.values(), path.slice(0, at + 1)) === undefined);
  const parent = valueAt(chart?.values(), path.slice(0, depth)) ?? {};
  const key = path.join('.');
  if (!isMap(parent) || isMisspelt(String(path[depth]), Object.keys(parent))) return false;
  if (
    isDemanded ||
    (depth === 0 && Object.keys(parent).length === 0) ||
    /^global\.|password|token|dockerconfig|secrets?\./i.test(key)
  )
    return true;
  const { allPaths, files } = reading;
  // An app of apps is usually installed from outside its repository, with the private values of the cluster.
  if (value.place !== undefined && /^kind: Application(?:Set)?\s/m.test(files.text(value.place.path) ?? ''))
    return true;
  if (filesWith(reading, source, path).length > 0) return true;
  if (allPaths().some((file) => /\.ya?ml$/.test(file) && hasArgoParameter(files.text(file) ?? '', key))) return true;
  return allPaths().some(
    (file) => INSTRUCTIONS.test(file) && [`${key}=`, `"${key}"`].some((text) => files.text(file)?.includes(text)),
  );
}

/** It reads the text, because the Application may itself be a template. */
function hasArgoParameter(text: string, key: string): boolean {
  const parameters = text.includes('argoproj.io/') ? text.split('parameters:').slice(1).join('') : '';
  return [...parameters.matchAll(/\bname: ["']?([\w.-]+)/g)].some(([, name]) => name === key);
}

/** Whether a template fails only because of what the repository lacks. */
function isExcused(
  { hasAllValues }: Installation,
  { chart }: RenderedSource,
  failure: RenderingFailure,
  standIns: ReadonlySet<string>,
): boolean {
  const { message, templateFile, origin } = failure;
  if (templateFile === undefined || isPacked({ path: templateFile }) || message.startsWith('parse error')) return false;
  if ((isRefusal(failure) && !hasAllValues) || origin?.values.some(({ key }) => standIns.has(key))) return true;
  if (message.includes('/templates/_stand-in.tpl')) return true;
  const absent = /no template "(.*?)"|template "(.*?)" not defined/.exec(message)?.slice(1).join('');
  const isOwn = absent?.startsWith(`${chart?.parts[0]?.chart.metadata.name}.`) === true;
  return (chart?.missing ?? []).some(({ name }) =>
    absent === undefined ? message.includes(`.${name}.`) : !isOwn || absent.startsWith(`${name}.`),
  );
}

/** helm renders the chart again when it installs it, so a placeholder is filled in the value that has it. */
function placeholderChanges(
  { variables }: Installation,
  { rendering, chart }: RenderedSource,
  gaps: LeftOut[],
): readonly Change[] {
  const changed = new Map<string, Change>();
  for (const document of rendering.documents)
    for (const fill of variables === undefined ? [] : fillsIn(document.text, variables)) {
      const written = document.text.slice(fill.start, fill.end);
      // An action in a value that no `tpl` runs is a mistake.
      const origin = written.startsWith('{{') ? undefined : document.originOf(fill.start, fill.end);
      // One in the template itself stays, so its object is not checked and cannot be installed.
      if (fill.isRejected && origin?.values.length === 0) gaps.push(...standInsOf([fill], () => origin.place));
      for (const { key, place } of origin?.values ?? []) {
        const path = (key.match(/(?:\\.|[^.[\]\\])+/g) ?? []).map((step) =>
          /^\d+$/.test(step) ? Number(step) : step.replaceAll('\\', ''),
        );
        const value = changed.get(key)?.[1] ?? valueAt(chart?.values(), path);
        if (place === undefined || typeof value !== 'string' || !value.includes(written)) continue;
        changed.set(key, [path, value.replaceAll(written, () => fill.text)]);
        gaps.push(...standInsOf([fill], () => place));
      }
    }
  return [...changed.values()];
}

/** helm replaces a list as a whole, so its other items are copied from `all`. */
function withValue(own: unknown, all: unknown, [step, ...rest]: FieldPath, value: unknown): unknown {
  if (step === undefined) return value;
  if (!Array.isArray(all))
    return { ...(own as JsonMap), [step]: withValue(valueAt(own, [step]), valueAt(all, [step]), rest, value) };
  return ((own ?? all) as readonly unknown[]).map((item, index) =>
    index === Number(step) ? withValue(item, item, rest, value) : item,
  );
}
