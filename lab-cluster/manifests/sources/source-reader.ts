// Renders charts and overlays. It remembers the checks of their documents, so that a keystroke repeats only those that
// it changes.
import { builtInCatalogOf } from '../../api/catalog.ts';
import { loadHelm } from '../../clients/helm/load-helm.ts';
import { loadKustomize } from '../../clients/kubectl/kustomize/load-kustomize.ts';
import { Definitions } from '../validation/definitions.ts';
import { ManifestReader } from '../validation/manifest-reader.ts';
import type { CheckObject } from '../validation/manifest-types.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import { ChartModel } from './chart/chart-model.ts';
import { CheckedSource } from './checked-source.ts';
import type { SharedRenderings } from './shared-renderings.ts';
import { releaseNameOf } from './source-of.ts';
import type { RenderedSource, RenderOptions, Source } from './source-types.ts';
import type { Release } from '../../api/shared/releases/release.ts';

/**
 * The checks predict `helm install`. `helm template` knows no kinds and has removed versions, so charts choose old
 * versions there.
 */
function apiVersionsOf(release: Release): readonly string[] {
  return [
    ...new Set(
      builtInCatalogOf(release).kinds.flatMap(({ apiVersion, kind }) => [apiVersion, `${apiVersion}/${kind}`]),
    ),
  ];
}

const UNSHARED: Pick<SharedRenderings, 'get'> = { get: (_, inputs, render) => render(inputs) };

export class SourceReader {
  readonly #check: CheckObject;
  readonly #definitions: Definitions;
  readonly #reader: ManifestReader;
  readonly #renderings: typeof UNSHARED;

  /** `definitions` are those outside the source. */
  constructor(check: CheckObject, definitions = new Definitions(), renderings = UNSHARED) {
    this.#renderings = renderings;
    this.#check = check;
    this.#definitions = definitions;
    this.#reader = new ManifestReader(check, definitions, 'command');
  }

  /** The Kubernetes that it renders and checks for. */
  get release(): Release {
    return this.#definitions.release;
  }

  render(source: Source, given: SourceFiles, options: RenderOptions = {}): RenderedSource {
    const {
      release = releaseNameOf(source),
      namespace = 'default',
      set,
      values,
      preparation,
      build,
      rewrite,
    } = options;
    const paths = new Set<string>();
    const files = remembering(given, paths);
    const common = {
      kubernetes: this.release,
      source,
      files,
      paths,
      namespace,
      check: this.#check,
      reader: this.#reader,
    };
    if (source.type === 'overlay') {
      const built = this.#renderings.get([source.path, this.release.minor], { files, build }, (inputs) =>
        loadKustomize().renderOverlay(inputs.files, source.path, {
          ...inputs.build,
          renderChart: (own, entry) => loadHelm().renderChartEntry(own, entry, this.release),
        }),
      );
      return new CheckedSource({ ...common, rendering: rewrite?.(built) ?? built });
    }
    const kubeVersion = `v${this.release.minor}.0`;
    const request = { chart: source.path, valueFiles: source.valueFiles, name: release, namespace, set, preparation };
    const asked = { ...request, kubeVersion, apiVersions: apiVersionsOf(this.release) };
    const { rendering, loaded } = this.#renderings.get([asked, values], { files }, (inputs) =>
      loadHelm().previewChart(inputs.files, asked, values),
    );
    return new CheckedSource({ ...common, request, rendering, chart: loaded && new ChartModel(loaded, source, files) });
  }
}

/** Reads each text once, so that all offsets belong to one state of its file. */
function remembering(files: SourceFiles, paths: Set<string>): SourceFiles {
  const texts = new Map<string, string | undefined>();
  const noted = (path: string): string => (paths.add(path), path);
  return {
    text(path) {
      if (!texts.has(path)) texts.set(path, files.text(noted(path)));
      return texts.get(path);
    },
    bytes: (path) => files.bytes(noted(path)),
    names: (folder) => files.names(noted(folder)),
    realPath: (path) => files.realPath?.(noted(path)),
  };
}
