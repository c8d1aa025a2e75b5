// What the reader of a project makes of a folder. All paths are absolute, with `/` between folders.
import type { Application } from '../application/application.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import type { ChartPreparation, InlineValues } from '../../clients/helm/release/release-requests.ts';
import type { Definitions } from '../validation/definitions.ts';
import type { FileRole } from '../validation/file-role.ts';
import type { TextChange } from '../validation/manifest-types.ts';
import type { FieldPath, Range } from '../validation/field-ranges.ts';
import type { ChartArguments } from '../sources/application-files.ts';
import type { Place, SourceFiles } from '../../clients/rendering/rendering.ts';
import type { SharedRenderings } from '../sources/shared-renderings.ts';
import type { ChartSource, RenderedSource } from '../sources/source-types.ts';
import type { ProjectConfig } from './config/config-types.ts';
import type { Delivery, ToolChoice } from './delivery/delivery-types.ts';
import type { Declared } from './gitops/declared.ts';
import type { ResourceSet } from './gitops/resource-sets.ts';
import type { Need } from './needs/need-types.ts';
import type { ReleaseChoice } from '../../api/shared/releases/choice.ts';

/** What Git says about the paths of a checkout. */
export interface GitCheckout {
  isIgnored(path: string): boolean;
  isTracked(path: string): boolean;
}

export interface ProjectRequest extends ReleaseChoice {
  /** For a project whose config names no version either. */
  readonly usual?: ReleaseChoice | undefined;
  /** Files and folders. `-` is standard input, if the files have a text for it. */
  readonly paths: readonly string[];
  readonly chart?: ChartArguments | undefined;
  readonly namespace?: string | undefined;
  /** The folder that an editor has open. No symbolic link out of it is followed. Default: each named folder. */
  readonly project?: string | undefined;
  /** `project` is the folder of a shared link, so nothing outside it is read. */
  readonly isSealed?: true | undefined;
  /**
   * Whether Git tracks a real path. A link in a named chart may lead to such a file, because it has the same authors.
   */
  readonly isTracked?: ((path: string) => boolean) | undefined;
  /** The files and folders that Git itself calls ignored. Default: those that `askGit` gives. */
  readonly ignoredPaths?: readonly string[] | undefined;
  /** Asks Git about the checkout at `top`. Without an answer, its patterns and its index are read from the files. */
  readonly askGit?: ((top: string) => GitCheckout | undefined) | undefined;
  /** The top of a repository without `.git` is searched up to this folder. */
  readonly workingFolder?: string | undefined;
  /** In place of the config's: the names or paths of the alternatives to choose. */
  readonly prefer?: readonly string[] | undefined;
  /** In place of the config's: the tool that applies the files. */
  readonly tool?: ToolChoice | undefined;
  /**
   * For an old version: the config of the new one. A tool that only it names corrects the detection, and is no change.
   */
  readonly newer?: Pick<Project, 'root' | 'config'> | undefined;
  /** For a change: what the other version has rendered already. */
  readonly renderings?: SharedRenderings | undefined;
  /** The files, overlays and charts of the versions that the user has not chosen. */
  readonly without?: readonly string[] | undefined;
  /** The paths of the archives of remote charts, by `downloadKey`. */
  readonly downloadedCharts?: ReadonlyMap<string, string> | undefined;
  /** The whole repository is searched for the Flux or Argo CD objects that apply the named files. */
  readonly findsTool?: boolean | undefined;
  /** Without a given namespace, the folder's only one is used if its references need that. */
  readonly findsNamespace?: boolean | undefined;
  /** For `kubelab run`: nothing gets a stand-in, and a folder's files are applied as kubectl applies them. */
  readonly isLiteral?: boolean | undefined;
  /**
   * For `kubelab check`: each named file of a chart or an overlay stands for all of it, also a patch or a complete
   * object.
   */
  readonly readsOwners?: boolean | undefined;
  /**
   * The named files are those of a commit. They may belong to other tools, and one of a base stands for the overlays
   * that use it.
   */
  readonly skipsOtherFiles?: boolean | undefined;
  /** The user has typed the paths. Texts keep their line ends, and a named patch is taken as it is. */
  readonly commandLine?:
    | {
        nameOf(path: string): string;
        /** To follow `the path "…"`. Undefined for a pipe or a device in a folder. */
        whyUnreadable(path: string): string | undefined;
      }
    | undefined;
}

export interface Project {
  /** The top of the repository, which can lie above the named folder. */
  readonly root: string;
  readonly files: SourceFiles;
  /** For the parts that have no namespace of their own. */
  readonly namespace: string;
  /** The reader has chosen it, because the references of the files need it. */
  readonly isNamespaceFound?: true;
  /** In the order in which they are applied. */
  readonly applications: readonly ProjectApplication[];
  /** Of all versions, without examples and what is switched off. */
  readonly owners: readonly Owner[];
  /** The YAML and JSON files of other tools. */
  readonly otherFiles: readonly string[];
  /** Sentences about what the search has skipped. */
  readonly searchNotes: readonly string[];
  /** Whether a search skips the file or folder: for the config's `exclude`, or because it is outside Git. */
  readonly isExcluded: (path: string) => boolean;
  /** With one of them, a command must fail. */
  readonly errors: readonly string[];
  /** The folders that were searched for manifests. */
  readonly folders: readonly string[];
  /** The plain files to check: those of all applications, and those that nothing applies. */
  readonly manifests: readonly CheckedManifest[];
  readonly config: ProjectConfig;
  /** The Kubernetes that it is checked for, and that its clusters get. */
  readonly choice: ReleaseChoice;
  readonly definitions: Definitions;
  /** Of all applications. The first call of `definitions` builds them. */
  images(): ProjectImages;
  /** The services of the Compose files that describe the same application. */
  composed(): readonly ComposedService[];
  /** Of the applications that are no alternative. A caller that has their model saves reading them again. */
  needs(model?: Application): readonly Need[];
  /** The same project with only these applications, and their images and needs. */
  narrowedTo(applications: readonly ProjectApplication[]): Project;
}

/** What a Flux or Argo CD object applies. */
export interface Content {
  readonly parts: readonly Part[];
  readonly leftOut: readonly LeftOut[];
  /** An Application's folder that gives no manifest. `source` is the path of its entry in the object. */
  readonly empty?: { readonly source: FieldPath; readonly why: 'subfolders' | 'patterns' | 'no manifests' } | undefined;
  /** Settings with which the tool may render other objects than `parts` has. */
  readonly unmodelled?: Delivery['unmodelled'];
  /** Flux's variables that have neither a value nor a default. */
  readonly unsetVariables?: ReadonlySet<string>;
  /** The YAML files without manifests that Flux reads, because their folder has no kustomization. */
  readonly strayFiles?: readonly string[];
  /** The files of this repository that a remote chart gets. */
  readonly valueFiles?: readonly string[];
}

/** A Kustomization, HelmRelease or Application, also one whose content is not in the repository. */
export interface Owner extends Content {
  readonly object: Declared;
  readonly delivery: Delivery;
  /** The part that has the object, and the owner of that part. */
  readonly writtenIn: Part;
  readonly parent: Owner | undefined;
  readonly entryPoint: string;
  /** The cluster that it writes to. Empty for the one in which the tool runs. */
  readonly cluster: string;
}

/** What is applied together. */
export interface ProjectApplication {
  /** Its folder from the root, or the name of the Flux or Argo CD object that names it. Unique in the project. */
  readonly name: string;
  /** In the order in which they are applied. */
  readonly parts: readonly Part[];
  /** For the objects that name none. */
  readonly namespace: string | undefined;
  /** The application that runs in its place, as dev does for prod. All applications without one can share a cluster. */
  readonly alternativeTo?: string;
  /** Why it is an alternative. */
  readonly reason?: 'version' | 'example' | 'unused';
  /** The path of the request that has led to it. */
  readonly named: string;
  /** A Flux or Argo CD object names it. */
  readonly isDelivered: boolean;
  /** If it is delivered: the file or folder with the first of the objects that lead to it. */
  readonly entryPoint?: string;
  readonly owner?: Owner | undefined;
  /** A whole sentence, if the files do not show that it is deployed in this way. */
  readonly assumption?: string;
  /** With that of its parts. */
  readonly leftOut: readonly LeftOut[];
}

export type Part = ManifestPart | RenderedPart;

export interface Variables {
  /** Undefined for a variable that is set to an unknown value, as in a Secret. */
  readonly values: ReadonlyMap<string, string | undefined>;
  /**
   * Flux knows only `${NAME}`. If all its sources are in the repository, it is certain that another variable is empty.
   */
  readonly filler: 'pipeline' | 'flux' | 'flux with unknown sources';
  /** Without them, a placeholder without a value stays as it is. */
  readonly hasStandIns: boolean;
  /** Collects the names for which Flux has neither a value nor a default. */
  readonly unset?: Set<string>;
}

interface PartFacts {
  /** For a file or an overlay of which only some documents are needed: their texts. */
  readonly only?: readonly string[] | undefined;
  /** From an Argo CD or Flux object, or the user's choice. `deliveryOf` also knows the default. */
  readonly delivery?: Delivery | undefined;
  /** Those with which a file or an overlay was filled. */
  readonly variables?: Variables | undefined;
  /** For its objects that name none. Default: that of the project. */
  readonly namespace?: string | undefined;
  /** Argo CD or Flux creates that namespace. */
  readonly createsNamespace?: boolean;
  /** Flux converts built-in kinds to their Go types, so the API server never sees their unknown fields. */
  readonly dropsUnknownFields?: true;
  /** Its files that install another project. Only their namespaces and definitions are applied. */
  readonly vendored?: readonly string[];
  readonly leftOut?: readonly LeftOut[];
}

export interface ManifestPart extends PartFacts {
  readonly path: string;
  /** As written. */
  readonly text: string;
  readonly fills?: readonly Fill[];
  /** Another tool must render it, so it gives no objects. */
  readonly isTemplate?: boolean;
}

/** The value of a variable, or the stand-in of a placeholder. */
export interface Fill extends TextChange {
  /** Only for a stand-in: the text that it replaces. */
  readonly placeholder?: string;
  /** The API server would reject the placeholder. */
  readonly isRejected?: boolean;
}

export interface CheckedManifest extends ManifestPart {
  readonly named: string;
  readonly role: FileRole;
  /** An example, which need not be checkable. */
  readonly isOptional: boolean;
}

/** What a chart is rendered with. */
export interface Installation {
  readonly source: ChartSource;
  readonly release?: string | undefined;
  readonly namespace?: string | undefined;
  readonly set?: readonly string[] | undefined;
  readonly inline?: readonly InlineValues[];
  readonly variables?: Variables;
  readonly skipsSchema?: boolean;
  /** All values of the installer are known, so a missing one is a mistake. */
  readonly hasAllValues: boolean;
  /** Each missing value gets a stand-in, also one that looks like a mistake. */
  readonly lacksValues?: boolean;
  /** In place of those of the project. */
  readonly files?: SourceFiles;
  readonly preparation?: Omit<ChartPreparation, 'root' | 'values' | 'skipsSchema'>;
}

/** A chart or an overlay. `release` and `set` are those with which the chart was rendered. */
export interface RenderedPart extends PartFacts {
  readonly rendered: RenderedSource;
  readonly files: SourceFiles;
  readonly release?: string | undefined;
  readonly set?: readonly string[] | undefined;
  /** For a chart: neither the user nor the files name the namespace of its release. */
  readonly isNamespaceAssumed?: boolean;
  /** The file that was added because it has the values that the chart requires. */
  readonly guessedValues?: string | undefined;
  /** Their objects are among its documents. */
  readonly resourceSets?: readonly ResourceSet[];
  /** The variables that Flux replaces with nothing or cannot parse, each with the text of its document. */
  readonly emptied?: readonly {
    readonly name: string;
    readonly isMalformed: boolean;
    readonly document: string;
    readonly place: Place;
  }[];
  /** Only for a chart. A `preparation` adds to the one that it has. */
  readonly renderedWith?: (changes: Partial<Installation>) => RenderedPart;
}

export interface FilePlace extends Place {
  /** From 1. */
  readonly line: number;
  /**
   * The YAML document in that file, if it is the object as written. Absent for charts, overlays and items of a List.
   */
  readonly document?: Range | undefined;
}

/** A part that is not in the repository, or a value that has a stand-in. */
export interface LeftOut {
  readonly type:
    | 'remote base'
    | 'remote chart'
    | 'dependency'
    | 'plugin'
    | 'private file'
    | 'missing path'
    | 'template'
    | 'value'
    | 'placeholder';
  readonly name: string;
  readonly place: Place | undefined;
  /** Whole sentences for the user. */
  readonly text: string;
  /**
   * For a value or a placeholder: the text that kubelab has made up. It may be a private default, so no report shows
   * it.
   */
  readonly standIn?: string;
  /** In the words of helm or kustomize. */
  readonly message?: string;
  /** What `check` makes of it. Absent if the files are right as they are. */
  readonly report?: 'unchecked' | 'warning';
}

/** What a Compose file says about one service. */
export interface ComposedService {
  readonly name: string;
  readonly image: string;
  /** From the top of the repository. Absent for an image that Compose pulls. */
  readonly dockerfile?: string | undefined;
  /** It has a command or a build target of its own, which may well be a server for development. */
  readonly hasOwnStart: boolean;
  /** Only those that a cluster probably needs too. */
  readonly variables: readonly ComposedVariable[];
  readonly ports: readonly (ComposeLine & { readonly port: number })[];
  readonly health?: (ComposeLine & { readonly path: string }) | undefined;
}

export interface ComposeLine {
  readonly place: FilePlace;
  /** Such as `compose.yaml:5`. */
  readonly at: string;
}

interface ComposedVariable extends ComposeLine {
  readonly name: string;
  /** The service's code reads it, and has no default. */
  readonly isRequired: boolean;
  /** Absent if a cluster usually has another value than a developer's computer. */
  readonly value?: string | undefined;
}

export interface ProjectImages {
  readonly matches: readonly ImageMatch[];
  /** The files that decide how an image starts, apart from its program's code. */
  readonly settingFiles: (match: ImageMatch) => readonly string[];
  /** One for each match, for a catalogue or a cluster. The first call builds them. */
  readonly definitions: () => readonly ImageDefinition[];
}

/** An image of the manifests that a Dockerfile of the project builds. */
export interface ImageMatch {
  readonly image: string;
  readonly dockerfile: string;
  readonly context: string;
  /** The stage and the arguments of its build. */
  readonly target?: string;
  readonly args?: Readonly<Record<string, string>>;
  /** The names of further arguments, whose values are private or unknown. */
  readonly unknownArgs?: readonly string[];
  /** The file that connects the two. Absent if only their names do. */
  readonly through?: string;
  /** The image is not built, and stays assumed. */
  readonly isDoubtful?: true;
  /** The config names the image, or a build gives it the same registry, owner and tag. */
  readonly isExact?: true;
}
