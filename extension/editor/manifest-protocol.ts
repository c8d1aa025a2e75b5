// The requests to the worker that reads YAML. Without it, typing in a file with 500 manifests would block the extension
// host.
import type { ReadObjects } from '../../lab-cluster/clients/kubectl/read-objects.ts';
import type {
  CustomResourceDefinition,
  ImageDefinition,
  ReleaseChoice,
  Status,
  TypeName,
} from '../../lab-cluster/index.ts';
import type { ManifestNames } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { JsonMap } from '../../lab-cluster/clients/kubectl/values.ts';
import type { ExplainedField, FieldUse, LineNote } from '../../lab-cluster/manifests/fields/field-types.ts';
import type { Completions } from '../../lab-cluster/manifests/validation/assist/completion.ts';
import type { Definition } from '../../lab-cluster/manifests/validation/assist/definition.ts';
import type { LineField } from '../../lab-cluster/manifests/validation/assist/field-of-line.ts';
import type { FieldHelp } from '../../lab-cluster/manifests/validation/assist/hover.ts';
import type { FieldPath, Range } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import type {
  ManifestOutline,
  Problem,
  Reading,
  TextChange,
} from '../../lab-cluster/manifests/validation/manifest-types.ts';
import type { ReadingChange } from '../../lab-cluster/manifests/validation/reading-change.ts';
import type { Diagram, LinkTarget, PicturePart } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Preview } from '../../lab-cluster/pictures/draft/draft-types.ts';
import type { ProjectFacts } from '../project/project-settings.ts';
import type { SearchMethods, SourceMethods } from '../sources/source-protocol.ts';
import type { ChangedField } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { RefactorMethods } from './refactor/refactor-protocol.ts';

/** A position in the text of a file. */
export interface Position {
  readonly file: string;
  readonly text: string;
  readonly offset: number;
  /** The namespace of objects that name none. */
  readonly namespace: string;
  /** What an earlier answer needed: objects of the cluster, and the images that the workspace describes. */
  readonly outside?: { readonly objects: readonly JsonMap[]; readonly images: readonly string[] };
}

export type Answer<T> = { readonly result: T } | { readonly needs: Needs };

export interface Needs {
  /** The kinds whose objects are needed. */
  readonly kinds: readonly string[];
  readonly images: boolean;
  /** The types whose definitions are needed. Null stands for all. */
  readonly types: readonly (TypeName | null)[];
}

/**
 * The present text of a file: the whole text, or the edits since it was last sent, in order, with the new length of the
 * text.
 */
export type SentText = { readonly whole: string } | { readonly edits: readonly TextChange[]; readonly length: number };

/**
 * The answer to a whole text is its reading. The answer to edits is the change of the previous reading. `lost`: the
 * edits do not fit the worker's text, or newer edits cancelled the reading. The whole text must then be sent again.
 */
export type ReadingAnswer = { readonly reading: Reading } | { readonly change: ReadingChange } | 'lost';

/** What the warnings about applications depend on, besides the files. */
export interface WarningSettings {
  /** The namespace of objects that name none. */
  readonly namespace: string;
  readonly ignored: readonly string[];
  readonly images: readonly ImageDefinition[];
  /** The objects of the cluster, as JSON text. */
  readonly objects: string;
}

/** The files that a draft is drawn from. */
export interface DraftFiles {
  /** The files that the user has open. Of two versions of an object, that of the earlier file counts. */
  readonly anchors: readonly string[];
  /** `related` adds the files that the anchors are linked with, and `application` all that are applied together. */
  readonly extent: 'alone' | 'related' | 'application';
  /** The namespace of objects that name none. */
  readonly namespace: string;
  /** Related files that would change an object of the cluster. */
  readonly unwanted?: readonly string[];
}

/** One manifest of a draft, as Apply would send it. */
export interface DraftDocument {
  readonly file: string;
  readonly text: string;
  /** The line of the file in which the text begins, counted from 1. */
  readonly firstLine: number;
}

export interface PreviewAnswer {
  readonly preview: Preview;
  /** The URI for each name of a file. */
  readonly uris: Readonly<Record<string, string>>;
  /** Absent if the objects are the result of a build. */
  readonly documents?: readonly DraftDocument[];
  readonly hasError?: boolean;
  readonly hasPlaceholders?: boolean;
}

/** What "Apply" of a preview sends. */
export interface PreviewManifests {
  readonly title: string;
  readonly manifests: readonly unknown[];
  readonly files: readonly AppliedFile[];
  /** The result of the kustomization, if the files have one. */
  readonly built?: string;
  /** `web.yaml, line 12` for each invalid manifest. */
  readonly leftOut: readonly string[];
}

export interface AppliedFile {
  readonly uri: string;
  readonly name: string;
  readonly text: string;
  readonly outlines: readonly Pick<ManifestOutline, 'apiVersion' | 'kind' | 'name' | 'start' | 'end'>[];
}

export interface ManifestMethods extends SearchMethods, SourceMethods, RefactorMethods {
  /** A ReadingAnswer as JSON text. For a thousand outlines, that takes a tenth of the time of a structured clone. */
  read: { params: { readonly file: string; readonly text: SentText }; result: string };
  /** Cancels the reading of a file that has changed meanwhile. Its answer is `lost`. */
  cancel: { params: { readonly file: string }; result: null };
  fixAll: {
    params: { readonly file: string; readonly text: string; readonly isJson: boolean };
    result: readonly TextChange[];
  };
  forget: { params: { readonly file: string }; result: null };
  setRelease: { params: ReleaseChoice; result: null };
  /** `configureWarnings` must follow. The result says whether the open files must be read again. */
  configureProjects: { params: readonly ProjectFacts[]; result: boolean };
  /** The result has a hint for each ignored name that no warning has. */
  configureWarnings: { params: WarningSettings; result: readonly string[] };
  /** The warnings about the application in a file that has been read. Null if the worker lacks the settings. */
  warnings: { params: { readonly file: string }; result: readonly Problem[] | null };
  /** The picture of these files. `cluster` has the looks that are taken. Null if the worker lacks the settings. */
  preview: { params: DraftFiles & { readonly cluster: Diagram | undefined }; result: PreviewAnswer | null };
  /** A text says why the preview cannot be applied. */
  previewManifests: { params: DraftFiles; result: PreviewManifests | string | null };
  /** The file and those that belong to it, or the folder of their kustomization. Empty for an unknown file. */
  applicationParts: { params: { readonly anchor: string }; result: readonly string[] };
  /** `source` is the file's name in messages. */
  objects: { params: { readonly text: string; readonly source: string }; result: ReadObjects };
  /** Finds the positions of the fields that a server rejected, in the text of one manifest. */
  refused: { params: { readonly text: string; readonly status: Status }; result: readonly Problem[] };
  render: { params: { readonly object: unknown }; result: string };
  help: { params: Position; result: Answer<FieldHelp | null> };
  /** Null unless the offset is on a field that has a sentence. */
  explainField: { params: Pick<Position, 'file' | 'text' | 'offset'>; result: ExplainedField | null };
  /** The same for any offset on the field's line. */
  explainLine: ManifestMethods['explainField'];
  /** These two are about the manifest at the offset. Lines count from 1. */
  usedLines: {
    params: Pick<Position, 'file' | 'text' | 'offset'> & { readonly use: FieldUse };
    result: readonly number[];
  };
  shownLines: {
    params: Pick<Position, 'file' | 'text' | 'offset'> & { readonly part: PicturePart | LinkTarget };
    result: readonly number[];
  };
  notes: { params: Pick<Position, 'file' | 'text'>; result: readonly LineNote[] };
  complete: { params: Position; result: Answer<Completions> };
  definitions: { params: Position; result: Answer<readonly Definition[]> };
  /** Finds a field in the text of one object. */
  locate: { params: { readonly text: string; readonly path: FieldPath }; result: Range };
  /** The same for the text that a warning would underline: the value, if that is short. */
  locateValue: { params: { readonly text: string; readonly path: FieldPath }; result: Range };
  /** The edit that gives a manifest the changed field of a What if, and that field alone as YAML. */
  changeField: {
    params: { readonly text: string; readonly changes: readonly ChangedField[] };
    result: TextChange | undefined;
  };
  fieldFragment: { params: { readonly changes: readonly ChangedField[] }; result: string };
  /** The object and field that a line sets, or why there is none. Lines count from 0. */
  fieldOfLine: {
    params: { readonly text: string; readonly line: number; readonly namespace: string };
    result: LineField | string;
  };
  lineOfField: { params: { readonly text: string; readonly field: string }; result: number };
  /** The objects of these kinds that the other files of the workspace describe. */
  namesElsewhere: {
    params: { readonly file: string; readonly kinds: readonly string[] };
    result: readonly ManifestNames[];
  };
  /** Updates files of the workspace; null removes one. `count` is the number of files that the worker has. */
  index: {
    params: { readonly files: readonly { readonly file: string; readonly text: string | null }[] };
    result: { readonly count: number; readonly hasNewDefinitions: boolean };
  };
  /**
   * The names of the cluster's definitions, and those that the worker lacks. The result is the number that the worker
   * has.
   */
  clusterDefinitions: {
    params: { readonly names: readonly string[]; readonly changed: readonly CustomResourceDefinition[] };
    result: number;
  };
}

export type ManifestMethod = keyof ManifestMethods;
