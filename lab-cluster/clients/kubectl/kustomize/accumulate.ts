// Collects the objects of one kustomization: its resources and bases, its generators, its components, and then its
// changes.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { applyChanges } from './changes/apply-changes.ts';
import { DEFAULT_FIELDS, type Fields } from './changes/default-fields.ts';
import { schemasIn } from './changes/merge-schema.ts';
import { addVariable, bindVariable } from './changes/variables.ts';
import { attempt, BuildFailure, during, fail, refuse } from './failure.ts';
import { absorb, addData, emptyGenerated } from './generators.ts';
import { addChart } from './helm-charts.ts';
import { runGenerator, runTransformer } from './plugins.ts';
import { configuredBy, noteTransformer, transformersOf } from './provenance.ts';
import { configuredFields, joinedFields } from './reading/configurations.ts';
import { placed, spotOf } from './reading/decode.ts';
import {
  allowedPath,
  type Folder,
  inlineSource,
  isFolder,
  missingFile,
  openFolder,
  pathFromTop,
  readFile,
} from './reading/folder.ts';
import type { Kustomization, Variable } from './reading/kustomization-types.ts';
import { readKustomization } from './reading/kustomization.ts';
import { objectsIn } from './reading/objects.ts';
import { createResource, idOf, type Resource, Resources } from './resources.ts';
import { type Mapping, nodeOf, type Spot } from './tree/nodes.ts';
import { parseDocuments } from './tree/parse.ts';

export interface Accumulated {
  readonly resources: Resources;
  readonly variables: Map<string, Variable>;
  fields: Fields;
}

/** What a kustomization passes to its bases. */
interface Inherited {
  /** For charts that name none. */
  readonly namespace: string;
  readonly buildMetadata: readonly string[];
}

export function nothingAccumulated(): Accumulated {
  return { resources: new Resources(), variables: new Map(), fields: DEFAULT_FIELDS };
}

/** A component gets the objects of the kustomization that names it as `all`. */
export function accumulate(folder: Folder, file: Kustomization, all: Accumulated, given: Inherited): void {
  const { ctx } = folder;
  const inherited = { ...given, namespace: file.namespace || given.namespace };
  const { path: schemaPath, version } = file.openapi ?? {};
  if (version && schemaPath)
    fail('builtin version and custom schema provided, cannot use both', spotOf(file, 'openapi'));
  if (version && version !== 'v1.21.2') fail('the specified OpenAPI version is not built in', spotOf(file, 'openapi'));
  const readSchemas = (): unknown =>
    (ctx.schemas ??= schemasIn(parseDocuments(readFile(folder, schemaPath ?? '', undefined), '1.1')[0]));
  if (schemaPath !== undefined)
    ctx.step(
      () => during(spotOf(file, 'openapi'), readSchemas),
      () => [],
    );
  for (const [entry, spot] of [...placed(file.resources), ...placed(file.bases)])
    ctx.adding(() =>
      during(
        spot,
        () => addEntry(folder, entry, spot, all, inherited),
        (message) => `accumulating resources: ${message}`,
      ),
    );
  ctx.step(
    () => (all.fields = joinedFields(all.fields, configuredFields(folder, file))),
    () => [],
  );
  generate(folder, file, all.resources, inherited);
  for (const [entry, spot] of placed(file.components)) {
    const add = (): void => {
      const inner = during(
        spot,
        () => openFolder(folder, entry, spot),
        (message) => `loader.New ${JSON.stringify(message)}`,
      );
      during(
        spot,
        () => addFolder(inner, 'Component', all, inherited),
        (message) => `accumulateDirectory: ${JSON.stringify(message)}`,
      );
    };
    ctx.adding(() => during(spot, add, (message) => `accumulating components: ${message}`));
  }
  transform(folder, file, all, inherited);
}

function transform(folder: Folder, file: Kustomization, all: Accumulated, inherited: Inherited): void {
  const { ctx } = folder;
  const everything = (): readonly Resource[] => all.resources.all;
  applyChanges(folder, file, all.resources, all.fields);
  const note = (path: string, kind: string, plugin?: Resource): void => {
    if (inherited.buildMetadata.includes('transformerAnnotations'))
      noteTransformer(all.resources, configuredBy(folder, path, kind, plugin));
  };
  for (const kind of transformersOf(file)) note(spotOf(file).source.path, kind);
  for (const [entry, spot] of placed(file.transformers)) {
    const run = (): void => {
      for (const plugin of pluginsOf(folder, entry, spot)) {
        runTransformer(folder, all.resources, plugin);
        note(plugin.source, idOf(plugin).kind, plugin);
      }
    };
    ctx.step(() => during(spot, run), everything);
  }
  for (const [, spot] of placed(file.validators))
    ctx.step(
      () =>
        refuse('cannot run a validator: this kustomize runs no plugins', spot, { type: 'plugin', name: 'a validator' }),
      () => [],
    );
  for (const [variable, spot] of placed(file.vars)) {
    ctx.step(
      () =>
        during(
          spot,
          () => bindVariable(all.resources, variable),
          (message) => `merging vars: ${message}`,
        ),
      () => [],
    );
    ctx.step(
      () => addVariable(all.variables, variable),
      () => [],
    );
  }
}

function addEntry(folder: Folder, entry: string, spot: Spot, all: Accumulated, inherited: Inherited): void {
  const asFile = attempt(() => addFile(folder, entry, spot, all.resources, inherited));
  if (!(asFile instanceof BuildFailure)) return;
  if (asFile.isUnknown || asFile.message.includes('MalformedYAMLError')) throw asFile;
  const add = (): void => {
    const inner = openFolder(folder, entry, spot);
    const base = nothingAccumulated();
    addFolder(inner, 'Kustomization', base, inherited);
    const join = (): void => {
      for (const resource of base.resources.all) all.resources.add(resource);
      for (const variable of base.variables.values()) addVariable(all.variables, variable);
      all.fields = all.fields === DEFAULT_FIELDS ? base.fields : joinedFields(all.fields, base.fields);
    };
    during(spot, join, (message) => `recursed merging from path '${inner.path}': ${message}`);
  };
  during(
    isFolder(folder, entry) ? spot : asFile.spot,
    add,
    (message) => `accumulation err='${asFile.message}': ${message}`,
  );
}

function addFile(folder: Folder, entry: string, spot: Spot, resources: Resources, { buildMetadata }: Inherited): void {
  const reword = (message: string): string =>
    `accumulating resources from '${entry}': ${message.startsWith('yaml: line') ? `MalformedYAMLError: ${message} in File: ${entry}` : message}`;
  for (const resource of during(spot, () => resourcesIn(folder, entry, spot), reword)) {
    if (buildMetadata.length > 0) resource.provenance = yamlText({ path: pathFromTop(folder, resource.source) });
    const add = (): void =>
      during(
        spot,
        () => resources.add(resource),
        (message) => `merging resources from '${entry}': ${message}`,
      );
    folder.ctx.step(folder.ctx.options.draft === undefined ? add : () => attempt(add), () => []);
  }
}

function resourcesIn(folder: Folder, entry: string, spot: Spot): readonly Resource[] {
  const { draft } = folder.ctx.options;
  if (draft === undefined) {
    const source = readFile(folder, entry, spot);
    return objectsIn(source).map((node, index) => createResource(node, source.path, index));
  }
  const path = allowedPath(folder, entry);
  return (draft.manifestsIn(path) ?? missingFile(folder, path)).map((manifest, index) => ({
    ...createResource(nodeOf(manifest, spot) as Mapping, path, index),
    isUnsure: draft.isUnsure(path, index),
  }));
}

function addFolder(folder: Folder, role: 'Kustomization' | 'Component', all: Accumulated, inherited: Inherited): void {
  const { path } = folder;
  const file = during(
    undefined,
    () => readKustomization(folder),
    (message) => `couldn't make target for path '${path}': ${message}`,
  );
  const kind = file.kind || 'Kustomization';
  if (kind !== role)
    fail(
      role === 'Component'
        ? `expected kind 'Component' for path '${path}' but got '${kind}'`
        : `expected kind != 'Component' for path '${path}'`,
    );
  during(
    undefined,
    () => accumulate(folder, file, all, inherited),
    (message) => `recursed accumulation of path '${path}': ${message}`,
  );
}

function generate(
  folder: Folder,
  file: Kustomization,
  resources: Resources,
  { namespace, buildMetadata }: Inherited,
): void {
  const { ctx } = folder;
  for (const [kind, generators] of [
    ['ConfigMap', file.configMapGenerator],
    ['Secret', file.secretGenerator],
  ] as const)
    for (const [generator, spot] of placed(generators)) {
      const generated = emptyGenerated(kind, generator, file.generatorOptions);

      if (buildMetadata.length > 0) generated.provenance = configuredBy(folder, generated.source, `${kind}Generator`);
      ctx.step(
        () => during(spot, () => addData(folder, generated, generator)),
        () => [generated],
      );
      // With only some of its keys, the object would make right references look wrong.
      if (generated.isUnsure && ctx.options.isKeptOut !== undefined) continue;
      const add = (): void =>
        during(
          spot,
          () => absorb(resources, generated, generator.behavior),
          (message) => `merging from generator: ${message}`,
        );
      ctx.step(add, () => resources.named(generator.name ?? ''));
    }
  const shared = { chartHome: file.helmGlobals?.chartHome ?? '', namespace };
  for (const [chart, spot] of placed(file.helmCharts))
    ctx.adding(() => during(spot, () => addChart(folder, resources, chart, shared)));
  if (file.helmChartInflationGenerator !== undefined)
    ctx.adding(() =>
      refuse(
        'helmChartInflationGenerator is not implemented. Use helmCharts.',
        spotOf(file, 'helmChartInflationGenerator'),
      ),
    );
  for (const [entry, spot] of placed(file.generators))
    ctx.adding(() => {
      const plugins = during(
        spot,
        () => pluginsOf(folder, entry, spot),
        (message) => `loading generator plugins: ${message}`,
      );
      for (const plugin of plugins) during(spot, () => runGenerator(folder, resources, plugin));
    });
}

/** An entry is the configuration of plugins, or names a file or a kustomization with such. */
function pluginsOf(folder: Folder, entry: string, spot: Spot): readonly Resource[] {
  if (entry.includes('\n'))
    return objectsIn(inlineSource(entry, spot)).map((node) => createResource(node, spot.source.path));
  if (folder.ctx.options.draft !== undefined && !isFolder(folder, entry))
    return objectsIn(readFile(folder, entry, spot)).map((node) => createResource(node, spot.source.path));
  const found = nothingAccumulated();
  addEntry(folder, entry, spot, found, { namespace: '', buildMetadata: [] });
  return found.resources.all;
}
