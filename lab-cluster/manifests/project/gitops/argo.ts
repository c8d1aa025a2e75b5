// What an Application of Argo CD applies.
import { type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { folderOf } from '../../validation/warnings/folders.ts';
import { chartPart } from '../applications/chart-part.ts';
import { manifestPart, overlayPart, pipelineVariables } from '../applications/parts.ts';
import type { Reading } from '../applications/reading.ts';
import type { UnmodelledOption } from '../delivery/delivery-types.ts';
import { listFiles, MANIFEST_NAME } from '../files/listing.ts';
import { isMeantForCluster } from '../files/other-tools.ts';
import { globTest } from '../../../base/text/glob.ts';
import { pathInside } from '../files/patterns.ts';
import { leftOut } from '../left-out.ts';
import type { Content, LeftOut, Part } from '../project-types.ts';
import { forcedName, type Target, typeOf, unmodelledSettings, withOverrides } from './argo-source.ts';
import type { Declared } from './declared.ts';
import { downloadedChart } from './downloaded-chart.ts';
import { componentsOf, type Repository } from './repository.ts';

export function argoApplication(repository: Repository, object: Declared): Content {
  const several = object.list('spec', 'sources').map((_, index) => ['spec', 'sources', index]);
  const createsNamespace = object.list('spec', 'syncPolicy', 'syncOptions').includes('CreateNamespace=true');
  const namespace = object.text('spec', 'destination', 'namespace');
  const gaps: LeftOut[] = [];
  const valueFiles: string[] = [];
  const unmodelled: UnmodelledOption[] = [];
  if (object.at('spec', 'sourceHydrator') !== undefined)
    gaps.push(leftOut('plugin', `the source hydrator of ${object.name}`, object.placeOf('spec', 'sourceHydrator')));
  let empty: Content['empty'];
  const parts = (several.length > 0 ? several : [['spec', 'source']]).flatMap((source) => {
    const [chart, path, url, revision] = ['chart', 'path', 'repoURL', 'targetRevision'].map((field) =>
      object.text(...source, field),
    );
    for (const entry of object.list(...source, 'helm', 'valueFiles').map(String))
      if (entry.startsWith('$'))
        valueFiles.push(...[pathInside(repository.reading.root, entry.replace(/^[^/]*/, '')) ?? []].flat());
    const archive = downloadedChart(repository.reading, object, source);
    if (archive !== undefined) {
      const packed = { object, source, folder: archive, namespace };
      unmodelled.push(...unmodelledSettings(repository.reading, packed));
      return [chartOf(repository.reading, packed, gaps)];
    }
    if (chart !== undefined) gaps.push(leftOut('remote chart', chart, object.placeOf(...source, 'chart')));
    if (chart !== undefined || path === undefined) return [];
    const folder = repository.locate({ url, revision, path }, () => object.placeOf(...source, 'path'));
    if (typeof folder !== 'string') gaps.push(folder);
    else if (object.at(...source, 'plugin') !== undefined)
      gaps.push(
        leftOut(
          'plugin',
          `the plugin ${object.text(...source, 'plugin', 'name') ?? `of ${object.name}`}`,
          object.placeOf(...source, 'plugin'),
        ),
      );
    if (typeof folder !== 'string') return [];
    const target = withOverrides(repository.reading, { object, source, folder, namespace });
    unmodelled.push(...unmodelledSettings(repository.reading, target));
    const found = partsIn(repository.reading, target, gaps);
    if (found.length === 0) empty ??= whyEmpty(repository.reading, target);
    return found;
  });
  return {
    parts: parts.map((part) => ({ ...part, createsNamespace })),
    leftOut: gaps,
    valueFiles,
    unmodelled,
    empty: parts.length + gaps.length === 0 ? empty : undefined,
  };
}

/** Undefined if the folder has files that Argo CD or one of its plugins may render, or that the config excludes. */
function whyEmpty({ files, yamlBelow }: Reading, { object, source, folder }: Target): Content['empty'] {
  const listed = yamlBelow(folder);
  const isUnread = (path: string): boolean =>
    /\.(?:jsonnet|cue|gotmpl)$|\/helmfile\.[^/]*$/.test(path) || (MANIFEST_NAME.test(path) && !listed.includes(path));
  const isRead = (path: string): boolean =>
    object.at(...source, 'directory', 'recurse') === true || folderOf(path) === folder;
  if (listFiles(files, folder).paths.filter(isRead).some(isUnread)) return undefined;
  const manifests = listed.filter((path) => isManifest(files.text(path)));
  return { source, why: manifests.length === 0 ? 'no manifests' : manifests.some(isRead) ? 'patterns' : 'subfolders' };
}

function partsIn(reading: Reading, target: Target, gaps: LeftOut[]): readonly Part[] {
  const { object, source, folder, namespace } = target;
  const { files } = reading;
  const options = { namespace, variables: pipelineVariables(reading) };
  const type = typeOf(reading, target);
  if (type === 'helm') return [chartOf(reading, target, gaps)];
  if (type === 'kustomize') {
    const parent = [...source, 'kustomize'];
    const same = ['namePrefix', 'nameSuffix', 'namespace', 'patches', 'commonAnnotations'].map(
      (field) => [field, object.at(...parent, field)] as const,
    );
    const pairs = object.at(...parent, 'commonLabels');
    const includeSelectors = object.at(...parent, 'labelWithoutSelector') !== true;
    const includeTemplates = object.at(...parent, 'labelIncludeTemplates');
    const additions = object.additions(parent, {
      ...Object.fromEntries(same),
      labels: pairs === undefined ? undefined : [{ pairs, includeSelectors, includeTemplates }],
      components: componentsOf(reading, object, parent, folder),
      images: object.list(...parent, 'images').map((text) => imageChange(String(text))),
      replicas: object
        .list(...parent, 'replicas')
        .map((entry) => ({ name: stringAt(entry, 'name'), count: Number(valueAt(entry, ['count'])) })),
    });
    // Simplified: the settings of Argo CD decide whether a kustomization may read files outside its folder.
    return [overlayPart(reading, folder, { ...options, build: { additions, readsAnyFile: true } })];
  }
  // In these patterns, `*` also matches a slash.
  const testOf = (field: string, fallback: string): ((path: string) => boolean) =>
    globTest((object.text(...source, 'directory', field) ?? fallback).replace(/\*+/g, '{**}'));
  const [isIncluded, isExcluded] = [testOf('include', '*'), testOf('exclude', '')];
  const isRecursive = object.at(...source, 'directory', 'recurse') === true;
  const paths = reading.yamlBelow(folder).filter((path) => {
    const inside = path.slice(folder.length + 1);
    return (
      (isRecursive || !inside.includes('/')) &&
      isIncluded(inside) &&
      !isExcluded(inside) &&
      isManifest(files.text(path))
    );
  });
  return paths.map((path) => manifestPart(reading, path, options));
}

function isManifest(text = ''): boolean {
  return isMeantForCluster(text) && !text.includes('+argocd:skip-file-rendering');
}

function chartOf(reading: Reading, { object, source, folder, namespace }: Target, gaps: LeftOut[]): Part {
  const { root, files } = reading;
  const helm = [...source, 'helm'];
  const { length } = gaps;
  const valueFiles = object.list(...helm, 'valueFiles').flatMap((entry, index) => {
    const written = String(entry);
    const path = pathInside(root, written.replace(/^\$[^/]*/, ''), /^[$/]/.test(written) ? root : folder);
    if (path !== undefined && files.text(path) !== undefined) return [path];
    const place = object.placeOf(...helm, 'valueFiles', index);
    if (/^\$|:\/\//.test(written)) gaps.push(leftOut('remote base', written, place));
    else if (/[*?$]/.test(written)) gaps.push(leftOut('plugin', `the search for ${written}`, place));
    else if (object.at(...helm, 'ignoreMissingValueFiles') !== true)
      gaps.push(leftOut('missing path', written, place, 'warning'));
    return [];
  });
  const setText = (entry: unknown): string =>
    `${stringAt(entry, 'name')}=${stringAt(entry, 'value')?.replace(/(?<!\\|^\{.*),/g, '\\,') ?? ''}`;
  const parameters = object.list(...helm, 'parameters');
  const strings = parameters.filter((entry) => forcedName(entry)?.includes('[') === false);
  return chartPart(reading, {
    source: { type: 'chart', path: folder, valueFiles },
    release: object.text(...helm, 'releaseName') ?? object.name,
    namespace,
    set: parameters.filter((entry) => !strings.includes(entry)).map(setText),
    inline: [
      ...object.valuesAt(...helm, object.at(...helm, 'valuesObject') === undefined ? 'values' : 'valuesObject'),
      ...strings.map((entry) => ({ values: valuesOf(entry) })),
    ],
    skipsSchema: object.at(...helm, 'skipSchemaValidation') === true,
    variables: pipelineVariables(reading),
    hasAllValues: gaps.length === length && object.at(...source, 'plugin') === undefined,
  });
}

function valuesOf(parameter: unknown): JsonMap {
  const keys = (stringAt(parameter, 'name') ?? '').split(/(?<!\\)\./);
  return keys.reduceRight<unknown>(
    (inner, key) => ({ [key.replaceAll('\\', '')]: inner }),
    stringAt(parameter, 'value'),
  ) as JsonMap;
}

/** `old=new:tag` or `name:tag`, as for `kustomize edit set image`. */
function imageChange(text: string): JsonMap {
  const [, name, newName, newTag, digest] = /^(?:([^=]*)=)?(.*?)(?::([^:/@]*))?(?:@(.*))?$/.exec(text) ?? [];
  return { name: name ?? newName, newName, newTag, digest };
}
