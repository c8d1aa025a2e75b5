// The requests about charts and overlays that the manifest worker answers. All paths are absolute, with `/` between
// folders.
import type { ReleaseChoice, Status } from '../../lab-cluster/index.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { ChartPreparation } from '../../lab-cluster/clients/helm/release/release-requests.ts';
import type { ManifestNames } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { JsonMap } from '../../lab-cluster/clients/kubectl/values.ts';
import type { FieldPath } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import type { Problem } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import type { Completions, Source } from '../../lab-cluster/manifests/sources/source-types.ts';
import type { Preview } from '../../lab-cluster/pictures/draft/draft-types.ts';

/** The texts that differ from the disk, by path. */
export type Unsaved = Readonly<Record<string, string>>;

/** What a file or folder is a part of. */
export interface Membership {
  /** With the file itself in `valueFiles`, if it goes on top of values.yaml. */
  readonly source: Source;
  /** The chart, or the folder of the nearest kustomization. The user's choices are remembered for it. */
  readonly home: string;
  /**
   * For a chart, the files that can go on top of values.yaml. Otherwise the kustomizations that can be applied with
   * this file.
   */
  readonly options: readonly string[];
  /** A file speaks for the overlay that uses it. A user who picks the folder of a base may mean the base alone. */
  readonly isFile?: boolean;
  /** The file has complete objects of its own. */
  readonly isManifest?: boolean;
  /** The name in Chart.yaml. */
  readonly chartName: string;
  /** The name of its release, unless the user chooses another. */
  readonly releaseName: string;
}

/** All that decides which objects a chart or an overlay gives. */
export interface Target {
  readonly source: Source;
  readonly namespace: string;
  /** Only for a chart. */
  readonly release?: string;
  readonly set?: readonly string[];
  /**
   * The workspace folder that has the source. No symbolic link out of it is followed. Default: the folder of the
   * source.
   */
  readonly project?: string;
  /** `project` is the folder of a shared link, so an overlay reads nothing outside it. */
  readonly isSealed?: true;
  /** In a lesson, nothing is filled or left out. The same holds without `project`. */
  readonly isLiteral?: true;
  /** Only for a chart. It replaces the one that the files alone lead to, and may have made-up values. */
  readonly preparation?: ChartPreparation;
}

export interface Question {
  readonly target: Target;
  readonly unsaved: Unsaved;
}

/** Both count from 0. */
export type Point = readonly [line: number, character: number];

/** A range of a file that need not be open. */
export interface Spot {
  readonly path: string;
  readonly start: Point;
  readonly end: Point;
}

export interface SpotProblem extends Spot, Pick<Problem, 'severity' | 'message' | 'explanation' | 'original' | 'code'> {
  /** It is a warning about the application, which the manual explains. */
  readonly isAboutApplication: boolean;
  readonly related: readonly (Spot & { readonly message: string })[];
  readonly fixes: readonly {
    readonly title: string;
    readonly changes: readonly (Spot & { readonly text: string })[];
  }[];
}

/** Why helm or kustomize gives no objects. */
export interface Failure {
  readonly message: string;
  readonly spot: Spot | undefined;
}

export interface SourceCheck {
  readonly problems: readonly SpotProblem[];
  readonly objects: readonly ManifestNames[];
  readonly failure: Failure | undefined;
  /** A sentence for each part that is not in the repository, and each value that is made up. */
  readonly leftOut: readonly string[];
  /** With it, helm installs what was checked. */
  readonly preparation: ChartPreparation | undefined;
  /** False if the files of a chart cannot be read. No cluster changes that. */
  readonly isLoaded: boolean;
  /** False while the worker lacks the settings of the warnings about applications. */
  readonly hasWarnings: boolean;
  /** The files and folders that the result depends on. */
  readonly paths: readonly string[];
}

export interface Field {
  readonly object: ManifestNames;
  /** The first path that the object has counts. Without any, the first. */
  readonly paths: readonly FieldPath[];
}

export interface SpotHelp {
  readonly markdown: string;
  readonly start: number;
  readonly end: number;
  readonly spots: readonly Spot[];
}

export interface SourcePreview {
  readonly preview: Omit<Preview, 'title'>;
  /** The path for each name of a file. */
  readonly paths: Readonly<Record<string, string>>;
}

type At = Question & { readonly path: string; readonly offset: number };

/** The worker loads the code for these at the first request. */
export interface SourceMethods {
  /** For a .kubelab/config.yaml. */
  checkConfig: {
    params: { readonly path: string; readonly text: string };
    result: {
      readonly problems: readonly Pick<Problem, 'start' | 'end' | 'message'>[];
      readonly choice: ReleaseChoice;
    };
  };
  checkSource: { params: Question; result: SourceCheck };
  /** The result has the text of the objects, unless they have a failure. */
  renderSource: { params: Question; result: string | Failure };
  /** The files that helm needs. */
  chartFiles: { params: Question; result: Readonly<Record<string, string | Uint8Array>> };
  refusedInSource: {
    params: Question & { readonly refusals: readonly { readonly object: ManifestNames; readonly status: Status }[] };
    result: readonly (readonly SpotProblem[])[];
  };
  fieldsInSource: { params: Question & { readonly fields: readonly Field[] }; result: readonly (Spot | null)[] };
  /** Null if the worker lacks the settings of the warnings. */
  drawSource: { params: Question & { readonly cluster: Diagram | undefined }; result: SourcePreview | null };
  /** `offset` is in the text of `renderSource`. */
  helpInRendered: { params: Question & { readonly offset: number }; result: SpotHelp | null };
  helpInSource: { params: At; result: SpotHelp | null };
  definitionsInSource: { params: At; result: readonly Spot[] };
  completeInSource: { params: At; result: Completions | null };
  /** Finds the files that have given a release its values. `otherKeys` are the values that none of them has. */
  explainValues: {
    params: { readonly values: JsonMap; readonly candidates: readonly string[]; readonly unsaved: Unsaved };
    result: { readonly valueFiles: readonly string[]; readonly otherKeys: readonly string[] };
  };
}

export interface SearchMethods {
  /** Whether this very path is a chart or an overlay. */
  isSource: { params: { readonly path: string }; result: boolean };
  /** Null for a file that is applied as it is. The search for overlays stays inside `project`. */
  sourceOf: {
    params: { readonly path: string; readonly unsaved: Unsaved; readonly project?: string };
    result: Membership | null;
  };
  /** The charts and kustomizations in these folders and below them. */
  sourcesIn: { params: { readonly folders: readonly string[] }; result: readonly Source[] };
}
