// The Applications that an ApplicationSet of Argo CD generates from lists, and from the folders and files of the
// repository.
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { nameOf } from '../../sources/source-of.ts';
import type { Reading } from '../applications/reading.ts';
import { globTest } from '../../../base/text/glob.ts';
import { leftOut } from '../left-out.ts';
import type { LeftOut } from '../project-types.ts';
import { Declared } from './declared.ts';

type Fill = (value: unknown, parameters: JsonMap) => unknown;

/** A matrix multiplies its generators. */
const MAX_GENERATED = 500;
const MAX_NESTING = 2;
/** Simplified: Argo CD knows only the cluster in which it runs, and each selector matches it. */
const OWN_CLUSTER = { name: 'in-cluster', nameNormalized: 'in-cluster', server: 'https://kubernetes.default.svc' };
const UNRESOLVED = /\{\{|<no value>/;

export function generatedApplications(reading: Reading, set: Declared, gaps: LeftOut[]): readonly Declared[] {
  const render = set.at('spec', 'goTemplate') === true ? loadHelm().createTextRenderer() : renderNames;
  const fill: Fill = (value, parameters) => {
    if (typeof value === 'string') return value.includes('{{') ? (render(value, parameters) ?? value) : value;
    if (Array.isArray(value)) return value.map((item) => fill(item, parameters));
    return isMap(value)
      ? Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, fill(inner, parameters)]))
      : value;
  };
  return set.list('spec', 'generators').flatMap((generator, index) => {
    const all = parametersOf(reading, generator, fill, 0);
    const own = Object.values(isMap(generator) ? generator : {}).map((each) =>
      withoutEmpty(valueAt(each, ['template'])),
    );
    const template = own.reduce(merged, set.at('spec', 'template'));
    const applications = all.slice(0, MAX_GENERATED).flatMap((parameters) => {
      const patch = valueAt(readDocument(String(fill(set.text('spec', 'templatePatch') ?? '', parameters))), ['value']);
      const value = merged(merged({ kind: 'Application' }, fill(template, parameters)), patch);
      const application = new Declared(value, set.file, set);
      const sources = [application.at('spec', 'source'), ...application.list('spec', 'sources')];
      const decisive = [
        application.name,
        application.at('spec', 'destination', 'namespace'),
        sources.map((source) => [stringAt(source, 'path'), valueAt(source, ['helm', 'valueFiles'])]),
      ];
      return UNRESOLVED.test(JSON.stringify(decisive)) ? [] : [application];
    });
    if (applications.length < Math.max(1, all.length))
      gaps.push(
        leftOut('plugin', `a generator of the ApplicationSet ${set.name}`, set.placeOf('spec', 'generators', index)),
      );
    return applications;
  });
}

/** Without `goTemplate`, a template has only names, such as `{{path.basename}}` and `{{path[1]}}`. */
function renderNames(text: string, parameters: JsonMap): string {
  return text.replace(/\{\{ *([\w.-]+)(?:\[(\d+)\])? *\}\}/g, (whole, name: string, index: string | undefined) => {
    const found = parameters[name] ?? valueAt(parameters, name.split('.'));
    const value = isMap(found) ? valueAt(found, index === undefined ? ['path'] : ['segments', Number(index)]) : found;
    return typeof value === 'string' ? value : (JSON.stringify(value) ?? whole);
  });
}

/** A generator's template must spell out the required fields, and its empty ones override nothing. */
function withoutEmpty(value: unknown): unknown {
  if (!isMap(value)) return value;
  const set = Object.entries(value).filter(([, each]) => (Array.isArray(each) ? each.length : each));
  return Object.fromEntries(set.map(([key, each]) => [key, withoutEmpty(each)]));
}

export function merged(base: unknown, patch: unknown): unknown {
  if (!isMap(base) || !isMap(patch)) return patch ?? base;
  return {
    ...base,
    ...Object.fromEntries(Object.entries(patch).map(([key, value]) => [key, merged(base[key], value)])),
  };
}

/** Simplified: the `matchExpressions` of a selector match everything. */
function parametersOf(reading: Reading, generator: unknown, fill: Fill, depth: number): readonly JsonMap[] {
  const wanted = valueAt(generator, ['selector', 'matchLabels']);
  return unselectedParameters(reading, generator, fill, depth).filter((parameters) =>
    Object.entries(isMap(wanted) ? wanted : {}).every(
      ([key, value]) => renderNames(`{{${key}}}`, parameters) === String(value),
    ),
  );
}

function unselectedParameters(reading: Reading, generator: unknown, fill: Fill, depth: number): readonly JsonMap[] {
  const mapsAt = (...path: readonly string[]): readonly JsonMap[] => [valueAt(generator, path)].flat().filter(isMap);
  const inner = (each: unknown): readonly JsonMap[] =>
    depth < MAX_NESTING ? parametersOf(reading, each, fill, depth + 1).slice(0, MAX_GENERATED + 1) : [];
  const [first, second] = mapsAt('matrix', 'generators');
  if (first !== undefined) {
    const all: JsonMap[] = [];
    for (const outer of inner(first))
      if (all.length <= MAX_GENERATED) all.push(...inner(fill(second, outer)).map((own) => ({ ...own, ...outer })));
    return all;
  }
  const [base, ...overrides] = mapsAt('merge', 'generators').map(inner);
  if (base !== undefined) {
    const keys = [valueAt(generator, ['merge', 'mergeKeys'])]
      .flat()
      .map((key) => `{{${String(key)}}}`)
      .join();
    const isFor = (own: JsonMap) => (other: JsonMap) => renderNames(keys, own) === renderNames(keys, other);
    return base.map((own) => overrides.flat().filter(isFor(own)).reduce<unknown>(merged, own) as JsonMap);
  }
  const prefix = stringAt(valueAt(generator, ['git']), 'pathParamPrefix');
  const placed = (path: JsonMap): JsonMap => (prefix ? { [prefix]: { path } } : { path });
  const elements = valueAt(readDocument(stringAt(valueAt(generator, ['list']), 'elementsYaml') ?? ''), ['value']);
  const found = [
    ...mapsAt('list', 'elements'),
    ...(Array.isArray(elements) ? elements.filter(isMap) : []),
    ...mapsAt('clusters').map(() => OWN_CLUSTER),
    ...matching(reading, mapsAt('git', 'directories'), foldersAbove).map((folder) => placed(pathParameters(folder))),
    ...matching(reading, mapsAt('git', 'files'), (file) => [file]).flatMap((file) => {
      const content = valueAt(readDocument(reading.files.text(`${reading.root}/${file}`) ?? ''), ['value']) ?? {};
      return [content]
        .flat()
        .filter(isMap)
        .map((own) => ({
          ...own,
          ...placed({
            ...pathParameters(folderOf(file)),
            filename: nameOf(file),
            filenameNormalized: sanitized(nameOf(file)),
          }),
        }));
    }),
  ];
  const [values] = [...mapsAt('git', 'values'), ...mapsAt('clusters', 'values')];
  return values === undefined
    ? found
    : found.map((parameters) => ({ ...parameters, values: fill(values, parameters) }));
}

/** Paths from the root. */
function matching(
  { root, yamlBelow }: Reading,
  entries: readonly JsonMap[],
  pathsOf: (file: string) => readonly string[],
): readonly string[] {
  if (entries.length === 0) return [];
  const rules = entries.map((entry) => ({
    matches: globTest(stringAt(entry, 'path')?.replace(/^\.\//, '') ?? ''),
    isExcluded: entry['exclude'] === true,
  }));
  return [...new Set(yamlBelow(root).flatMap((file) => pathsOf(file.slice(root.length + 1))))].filter((path) => {
    const matched = rules.filter(({ matches }) => matches(path));
    return !path.startsWith('.') && matched.length > 0 && matched.every(({ isExcluded }) => !isExcluded);
  });
}

function pathParameters(path: string): JsonMap {
  const basename = nameOf(path);
  return { path, basename, basenameNormalized: sanitized(basename), segments: path.split('/') };
}

/** Models `SanitizeName`. */
function sanitized(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^a-z\d.-]/g, '-')
    .slice(0, 253)
    .replace(/^[.-]+|[.-]+$/g, '');
}
