// Lists the templates of a chart and of its subcharts, each with the dot that it gets. Models recAllTpls of
// pkg/engine/engine.go.
import type { TemplateSource } from '../../go-template/trace.ts';
import { fromJson, type GoMap, type GoValue, isMap, typed } from '../../go-template/values.ts';
import type { Chart, ChartFile, ChartMetadata } from '../chart/chart.ts';
import { capabilitiesValue } from './capabilities.ts';
import { filesValue } from './chart-files.ts';
import type { Capabilities, ReleaseFacts } from './render-types.ts';

/** Its name is such as `shop/charts/cache/templates/service.yaml`. */
export interface ChartTemplate extends TemplateSource {
  readonly file: ChartFile;
  readonly basePath: string;
  /** All templates of one chart share it, so one of them can leave something there for the next. */
  readonly dot: GoMap;
  /** What the dot had as `Values` at first. */
  readonly values: GoMap;
}

/**
 * In the order in which Helm parses and runs them: the deepest first, so that a parent's definitions replace those of a
 * subchart.
 */
export function templatesOf(
  root: Chart,
  values: GoMap,
  release: ReleaseFacts,
  capabilities: Capabilities,
): readonly ChartTemplate[] {
  const templates = new Map<string, ChartTemplate & { readonly depth: number }>();
  const shared = { Release: releaseValue(release), Capabilities: capabilitiesValue(capabilities) };
  const visit = (chart: Chart, folder: string, own: GoValue | undefined): GoMap => {
    const Values: GoMap = isMap(own) ? own : new Map();
    const Subcharts: GoMap = new Map();
    const Chart = metadataValue(chart.metadata).set('IsRoot', chart === root);
    const dot: GoMap = new Map(Object.entries({ ...shared, Chart, Files: filesValue(chart.files), Values, Subcharts }));
    for (const subchart of chart.dependencies) {
      const { name } = subchart.metadata;
      Subcharts.set(name, visit(subchart, `${folder}/charts/${name}`, Values.get(name)));
    }
    for (const file of chart.templates) {
      const name = `${folder}/${file.name}`;
      if (chart.metadata.type !== 'library' || isPartial(name))
        templates.set(name, {
          name,
          text: file.text,
          file,
          basePath: `${folder}/templates`,
          dot,
          values: Values,
          depth: name.split('/').length,
        });
    }
    return dot;
  };
  visit(root, root.metadata.name, values);
  return [...templates.values()].sort((left, right) => right.depth - left.depth || (left.name < right.name ? 1 : -1));
}

/** A partial only defines templates. */
export function isPartial(name: string): boolean {
  return name[name.lastIndexOf('/') + 1] === '_';
}

function releaseValue({ name, namespace, revision = 1, isUpgrade = false }: ReleaseFacts): GoMap {
  const fields = {
    Name: name,
    Namespace: namespace,
    IsUpgrade: isUpgrade,
    IsInstall: !isUpgrade,
    Revision: BigInt(revision),
    Service: 'Helm',
  };
  return new Map(Object.entries(fields));
}

/** Helm 4 gives templates a map with the names of its struct. */
function metadataValue(metadata: ChartMetadata): GoMap {
  const map = fromJson({
    Name: metadata.name,
    Home: metadata.home ?? '',
    Sources: metadata.sources ?? [],
    Version: metadata.version,
    Description: metadata.description ?? '',
    Keywords: metadata.keywords ?? [],
    Maintainers: (metadata.maintainers ?? []).map(({ name = '', email = '', url = '' }) => ({
      Name: name,
      Email: email,
      URL: url,
    })),
    Icon: metadata.icon ?? '',
    APIVersion: metadata.apiVersion,
    Condition: metadata.condition ?? '',
    Tags: metadata.tags ?? '',
    AppVersion: metadata.appVersion ?? '',
    Deprecated: metadata.deprecated ?? false,
    KubeVersion: metadata.kubeVersion ?? '',
    Dependencies: (metadata.dependencies ?? []).map((dependency) => ({
      Name: dependency.name,
      Version: dependency.version ?? '',
      Repository: dependency.repository,
      Condition: dependency.condition ?? '',
      Tags: dependency.tags ?? [],
      Enabled: dependency.enabled ?? false,
      ImportValues: dependency['import-values'] ?? [],
      Alias: dependency.alias ?? '',
    })),
    Type: metadata.type ?? '',
  }) as GoMap;
  // Simplified: `toJson` writes missing annotations as `{}`, where Helm writes `null`.
  return map.set('Annotations', typed('map[string]string', fromJson(metadata.annotations ?? {}) as GoMap));
}
