// What the rendering of a chart takes and gives.
import type { Rng } from '../../../base/sim/sim.ts';
import type { GoMap } from '../../go-template/values.ts';
import type { Origin, Place, RenderedDocument, Rendering } from '../../rendering/rendering.ts';
import type { Chart } from '../chart/chart.ts';
import type { ValuePath } from '../values/set-flags.ts';
import type { UserValues } from '../values/user-values.ts';
import type { OutputMemory } from './output-memory.ts';

export interface ReleaseFacts {
  readonly name: string;
  readonly namespace: string;
  /** The default is 1. */
  readonly revision?: number;
  readonly isUpgrade?: boolean;
}

export interface Capabilities {
  /** Such as `v1.34.0`. */
  readonly kubeVersion: string;
  /** Such as `apps/v1`. A cluster also has `apps/v1/Deployment`. */
  readonly apiVersions: readonly string[];
}

/**
 * Returns an object, or a list if `name` is empty, or undefined if there is none. `failCall` reports an error of the
 * API server.
 */
export type Lookup = (apiVersion: string, kind: string, namespace: string, name: string) => object | undefined;

export interface ChartOptions {
  readonly release: ReleaseFacts;
  /** The user's values, without the chart's defaults. */
  readonly values?: UserValues | undefined;
  /** The default is `DEFAULT_CAPABILITIES`, which `helm template` has. */
  readonly capabilities?: Capabilities | undefined;
  /** Without it, `lookup` finds nothing, as in `helm template`. */
  readonly lookup?: Lookup | undefined;
  readonly random: Pick<Rng, 'below'>;
  readonly nowMs: number;
  /** For the editor, which renders one chart again and again without `lookup`. */
  readonly memory?: OutputMemory<TemplateOutput> | undefined;
  readonly skipsSchema?: boolean | undefined;
  /**
   * As in `helm lint`: `required` and `fail` only warn, dependencies may be missing, and a library chart is rendered.
   */
  readonly isLint?: boolean | undefined;
}

export interface TemplateOutput {
  readonly template: string;
  readonly source: string;
  readonly text: string;
  originOf(start: number, end: number): Origin;
}

export interface ChartDocument extends RenderedDocument {
  /** What follows `# Source:`, such as `shop/charts/cache/templates/service.yaml`. */
  readonly template: string;
  /** Empty if the document lacks it. */
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
}

export interface HookDocument extends ChartDocument {
  /** Such as `pre-install`. */
  readonly events: readonly string[];
  readonly weight: number;
  readonly deletePolicies: readonly string[];
  readonly outputLogPolicies: readonly string[];
}

/** `documents` has neither hooks nor the files of `crds/`. */
export interface ChartRendering extends Rendering {
  readonly documents: readonly ChartDocument[];
  /** Sorted by kind, as a release stores them. */
  readonly hooks: readonly HookDocument[];
  /** Each is a whole file of `crds/`, which can hold several documents. */
  readonly crds: readonly ChartDocument[];
  readonly notes: string;
  readonly subchartNotes: readonly string[];
  /** The text of each template by its name, before it is split. */
  readonly outputs: ReadonlyMap<string, string>;
  /** What Helm logs while it renders. */
  readonly warnings: readonly string[];
  /** The chart as a release stores it: without disabled subcharts, with aliases as names, and with imported values. */
  readonly chart: Chart;
  /** The user's values with all defaults, before any template changed them. */
  readonly values: GoMap;
  placeOfValue(path: ValuePath): Place | undefined;
}
