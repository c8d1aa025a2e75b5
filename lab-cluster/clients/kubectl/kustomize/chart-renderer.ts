// What kustomize asks of helm for an entry of `helmCharts`. The caller supplies it, so that helm loads only for such an
// entry.
import type { Rendering, SourceFiles } from '../../rendering/rendering.ts';

export interface ChartEntry {
  readonly folder: string;
  readonly releaseName: string;
  readonly namespace: string;
  /** Later ones win. The path of inline values is that of their kustomization. */
  readonly valuesFiles: readonly { readonly path: string; readonly text: string }[];
  readonly kubeVersion: string | undefined;
  readonly apiVersions: readonly string[];
  readonly includeCRDs: boolean;
  readonly skipHooks: boolean;
  readonly skipTests: boolean;
}

/** Returns what `helm template` prints. */
export type ChartRenderer = (files: SourceFiles, entry: ChartEntry) => Rendering;
