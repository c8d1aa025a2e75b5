// A chart in memory, from a folder or from an archive. Models pkg/chart/v2.
import type { GoMap } from '../../go-template/values.ts';
import type { Place, RenderingFailure } from '../../rendering/rendering.ts';

export interface ChartFile {
  /** Within its chart, such as `templates/service.yaml`. */
  readonly name: string;
  /** A Go string: `bytesOfString` gives the bytes of a binary file. */
  readonly text: string;
  /** The user's file. For a file in an archive, it is the archive. */
  readonly path: string;
  /** The offset of `text` in that file: 1 after a byte order mark. Undefined in an archive. */
  readonly offset: number | undefined;
}

export interface Dependency {
  readonly name: string;
  readonly version?: string;
  readonly repository: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly unknown[];
  readonly alias?: string;
}

/** Chart.yaml, as Helm writes it in JSON: in this order, and without empty fields. */
export interface ChartMetadata {
  readonly name: string;
  readonly home?: string;
  readonly sources?: readonly string[];
  readonly version: string;
  readonly description?: string;
  readonly keywords?: readonly string[];
  readonly maintainers?: readonly { readonly name?: string; readonly email?: string; readonly url?: string }[];
  readonly icon?: string;
  readonly apiVersion: string;
  readonly condition?: string;
  readonly tags?: string;
  readonly appVersion?: string;
  readonly deprecated?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly kubeVersion?: string;
  readonly dependencies?: readonly Dependency[];
  readonly type?: string;
}

export interface Chart {
  readonly metadata: ChartMetadata;
  /** Every file that .helmignore leaves, also Chart.yaml, values.yaml and those below `charts/`. */
  readonly raw: readonly ChartFile[];
  readonly templates: readonly ChartFile[];
  /** What `.Files` offers, with `crds/`. */
  readonly files: readonly ChartFile[];
  /** The content of values.yaml. It is shared: copy it before you change it. */
  readonly values: GoMap;
  /** The charts in `charts/`. */
  readonly dependencies: readonly Chart[];
  /** Only in a project: the dependencies that `charts/` lacks, as Chart.yaml has them. */
  readonly unresolved?: readonly Dependency[];
  /** Only in a project: the checks that its preparation turns off. */
  readonly waived?: { readonly kubeVersion: boolean; readonly refusals: readonly string[] };
}

export type LoadedChart =
  | { readonly ok: true; readonly chart: Chart; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly failure: RenderingFailure };

/** Stops the loading or the rendering of a chart. `loadChart` and `renderChart` return it as a failure. */
export class ChartError extends Error {
  readonly place: Place | undefined;

  constructor(message: string, place?: Place) {
    super(message);
    this.place = place;
  }

  get failure(): RenderingFailure {
    return {
      message: this.message,
      origin: this.place === undefined ? undefined : { place: this.place, through: [], values: [] },
    };
  }
}

/** A file such as `values.yaml` or `values.schema.json`. */
export function fileOf(chart: Pick<Chart, 'raw'>, name: string): ChartFile | undefined {
  return chart.raw.find((file) => file.name === name);
}

/** The characters [start, end) of `file.text`. In an archive, every place is the start of the archive. */
export function placeIn({ path, offset }: ChartFile, start: number, end: number): Place {
  return offset === undefined ? { path, start: 0, end: 0 } : { path, start: start + offset, end: end + offset };
}

/** The first line that matches, without its indentation. Otherwise the first line of the file. */
export function placeOfLine(file: ChartFile, matches: (line: string, index: number) => boolean): Place {
  const lines = file.text.split('\n');
  const index = Math.max(0, lines.findIndex(matches));
  const start = lines.slice(0, index).reduce((length, line) => length + line.length + 1, 0);
  const line = lines[index]?.trimEnd() ?? '';
  return placeIn(file, start + line.length - line.trimStart().length, start + line.length);
}
