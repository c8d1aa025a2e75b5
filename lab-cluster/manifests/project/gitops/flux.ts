// What a Kustomization or a HelmRelease of Flux applies.
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import { foldersAbove } from '../../validation/warnings/folders.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { kustomizationIn } from '../../sources/source-of.ts';
import { chartPart } from '../applications/chart-part.ts';
import { overlayPart } from '../applications/parts.ts';
import type { Reading } from '../applications/reading.ts';
import { isMeantForCluster } from '../files/other-tools.ts';
import { cached } from '../files/listing.ts';
import { sourceIgnoreVerdict } from '../files/ignore-patterns.ts';
import { pathInside } from '../files/patterns.ts';
import { leftOut } from '../left-out.ts';
import type { Content, LeftOut } from '../project-types.ts';
import type { Variables } from '../values/placeholders.ts';
import { Declared } from './declared.ts';
import { downloadedChart } from './downloaded-chart.ts';
import { componentsOf, type Repository } from './repository.ts';

const MAX_RELEASE_NAME = 53;

export function fluxKustomization(repository: Repository, object: Declared): Content {
  const { reading } = repository;
  const folder = locate(repository, object, ['spec'], 'path');
  if (typeof folder !== 'string') return { parts: [], leftOut: [folder] };
  const pairs = object.at('spec', 'commonMetadata', 'labels');
  const strayFiles: string[] = [];
  const additions = object.additions(['spec'], {
    ...Object.fromEntries(
      ['patches', 'images', 'namePrefix', 'nameSuffix'].map((field) => [field, object.at('spec', field)]),
    ),
    components: componentsOf(reading, object, ['spec'], folder),
    namespace: object.text('spec', 'targetNamespace'),
    labels: pairs === undefined ? undefined : [{ pairs }],
    resources:
      kustomizationIn(folder, reading.files) === undefined ? generatedResources(reading, folder, strayFiles) : [],
  });
  const unsetVariables = new Set<string>();
  const variables = variablesOf(repository, object, unsetVariables);
  const part = overlayPart(reading, folder, { variables, build: { additions, readsAnyFile: true } });
  return { parts: [{ ...part, dropsUnknownFields: true }], leftOut: [], unsetVariables, strayFiles };
}

/** The Kustomization that the Flux Operator creates for a FluxInstance. Simplified: without the instance's patches. */
export function rootOfInstance(instance: Declared): readonly Declared[] {
  const [path, kind, name] = ['path', 'kind', 'name'].map((field) => instance.text('spec', 'sync', field));
  const namespace = instance.text('metadata', 'namespace');
  const metadata = { name: name ?? namespace ?? 'flux-system', namespace };
  // The operator uninstalls Flux without pruning. The source `flux-system` stands for this repository.
  const spec = {
    path,
    prune: true,
    deletionPolicy: 'Orphan',
    interval: '10m',
    sourceRef: { kind, name: name ?? 'flux-system' },
  };
  return path === undefined || /[${]/.test(path)
    ? []
    : [new Declared({ kind: 'Kustomization', metadata, spec }, instance.file)];
}

export function helmRelease(repository: Repository, object: Declared): Content {
  const { reading } = repository;
  const spec = ['spec', 'chart', 'spec'];
  const archive = downloadedChart(reading, object, ['spec']);
  if (archive === undefined && object.text(...spec, 'sourceRef', 'kind') !== 'GitRepository') {
    const name = object.text(...spec, 'chart') ?? object.text('spec', 'chartRef', 'name') ?? object.name;
    return { parts: [], leftOut: [leftOut('remote chart', name, object.placeOf(...spec, 'chart'))] };
  }
  const path = archive ?? locate(repository, object, spec, 'chart');
  if (typeof path !== 'string') return { parts: [], leftOut: [path] };
  const valueFiles = object
    .list(...spec, 'valuesFiles')
    .flatMap((file) => pathInside(reading.root, String(file)) ?? [])
    .filter(
      (file) => object.at(...spec, 'ignoreMissingValuesFiles') !== true || reading.files.text(file) !== undefined,
    );
  // The values in a Secret stay unknown, so that no message can show them.
  const referenced = object.list('spec', 'valuesFrom').map((entry) => {
    const isWhole = stringAt(entry, 'kind') === 'ConfigMap' && stringAt(entry, 'targetPath') === undefined;
    return isWhole
      ? repository
          .find('ConfigMap', stringAt(entry, 'name'))
          ?.valuesAt('data', stringAt(entry, 'valuesKey') ?? 'values.yaml')
      : undefined;
  });
  const target = object.text('spec', 'targetNamespace');
  const part = chartPart(reading, {
    source: { type: 'chart', path, valueFiles },
    release: shortened(
      object.text('spec', 'releaseName') ?? (target === undefined ? object.name : `${target}-${object.name}`),
    ),
    namespace: target ?? object.text('metadata', 'namespace'),
    inline: [...referenced.flatMap((values) => values ?? []), ...object.valuesAt('spec', 'values')],
    skipsSchema: ['install', 'upgrade'].some((action) => object.at('spec', action, 'disableSchemaValidation') === true),
    hasAllValues: !referenced.includes(undefined),
  });
  const hasPostRenderers = object.list('spec', 'postRenderers').length > 0;
  // Flux puts these files in place of the chart's values.yaml.
  const defaults = `${path}/values.yaml`;
  const dropsDefaults =
    valueFiles.length > 0 && !valueFiles.includes(defaults) && reading.files.text(defaults) !== undefined;
  return {
    unmodelled: dropsDefaults ? [object.option(...spec, 'valuesFiles')] : [],
    parts: [{ ...part, createsNamespace: object.at('spec', 'install', 'createNamespace') === true }],
    leftOut: hasPostRenderers
      ? [leftOut('plugin', `the post-renderer of ${object.name}`, object.placeOf('spec', 'postRenderers'))]
      : [],
  };
}

function shortened(release: string): string {
  if (release.length <= MAX_RELEASE_NAME) return release;
  const suffix = `-${hexOf(sha256(release)).slice(0, 12)}`;
  return release.slice(0, MAX_RELEASE_NAME - suffix.length) + suffix;
}

function locate(repository: Repository, object: Declared, parent: FieldPath, field: string): string | LeftOut {
  const name = object.text(...parent, 'sourceRef', 'name');
  const kind = object.text(...parent, 'sourceRef', 'kind');
  const source = repository.find(kind, name);
  const path = object.text(...parent, field) ?? '.';
  // An artifact is often made of one folder. For that of another project, a path of one step is too little evidence.
  const above = foldersAbove(object.file.path)
    .filter((folder) => isBelow(folder, repository.reading.root))
    .toReversed();
  const address = {
    url: source?.text('spec', 'url'),
    revision: source?.text('spec', 'ref', 'tag') ?? source?.text('spec', 'ref', 'branch'),
    path,
    isOwn: name === 'flux-system',
    tops:
      kind === 'GitRepository' ||
      (source !== undefined && name !== 'flux-system' && !path.replace(/^\.?\//, '').includes('/'))
        ? []
        : above,
  };
  return repository.locate(address, () => object.placeOf(...parent, field));
}

/**
 * All manifests below the folder. A subfolder with a kustomization counts as one. `strays` gets the YAML files at which
 * Flux fails.
 */
function generatedResources({ files, root, yamlBelow }: Reading, top: string, strays: string[]): readonly string[] {
  const testOf = cached((folder: string) =>
    sourceIgnoreVerdict(folder, files.text(`${folder}/.sourceignore`)?.split(/\r?\n/) ?? []),
  );
  // The nearest file with a matching pattern decides.
  const isIgnored = (path: string): boolean =>
    foldersAbove(path).flatMap((folder) => (isBelow(folder, root) ? (testOf(folder)(path) ?? []) : []))[0] === true;
  const entries = yamlBelow(top).flatMap((path) => {
    const folders = foldersAbove(path).filter((folder) => isBelow(folder, top));
    if (isIgnored(path) || folders.some((folder) => files.text(`${folder}/Chart.yaml`) !== undefined)) return [];
    const base = folders.findLast((folder) => kustomizationIn(folder, files) !== undefined);
    if (base !== undefined || !/\.ya?ml$/.test(path)) return base ?? [];
    const text = files.text(path) ?? '';
    if (isMeantForCluster(text)) return path;
    // Flux ignores the hidden files of common tools by default.
    if (/^\w/m.test(text) && !/^kind:/m.test(text) && !path.slice(top.length).includes('/.')) strays.push(path);
    return [];
  });
  return [...new Set(entries)].map((path) => path.slice(top.length + 1));
}

/** Undefined if Flux substitutes nothing. The values of a Secret stay unknown, so that no message can show them. */
function variablesOf(repository: Repository, object: Declared, unset: Set<string>): Variables | undefined {
  const values = new Map<string, string | undefined>();
  const add = (map: unknown, visibility: 'known' | 'secret'): void => {
    for (const [name, value] of Object.entries(isMap(map) ? map : {})) {
      const text = String(value).replaceAll('\n', '');
      values.set(name, visibility === 'secret' || /^ENC\[|\$\{/.test(text) ? undefined : text);
    }
  };
  const sources = object
    .list('spec', 'postBuild', 'substituteFrom')
    .map((entry) => repository.find(stringAt(entry, 'kind'), stringAt(entry, 'name')));
  for (const source of sources)
    for (const field of ['data', 'stringData'])
      add(valueAt(source?.value, [field]), source?.kind === 'Secret' ? 'secret' : 'known');
  add(object.at('spec', 'postBuild', 'substitute'), 'known');
  if (values.size + sources.length === 0 && object.at('spec', 'postBuild', 'substituteStrategy') !== 'Always')
    return undefined;
  add(repository.reading.config.variables, 'known');
  return {
    values,
    unset,
    filler: sources.includes(undefined) ? 'flux with unknown sources' : 'flux',
    hasStandIns: true,
  };
}
