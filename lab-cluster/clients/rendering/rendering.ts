// What a chart or a kustomization becomes: YAML documents that know where each of their fields was written.

/** The characters [start, end) of a user's file. `path` is absolute, with `/` between folders. */
export interface Place {
  readonly path: string;
  readonly start: number;
  readonly end: number;
}

/** The files that may be read. All paths are absolute, with `/` between folders. */
export interface SourceFiles {
  /** As `sourceText` reads it. Undefined if there is no such file. */
  text(path: string): string | undefined;
  /** The content of a file that need not be text, such as a packed chart. */
  bytes(path: string): Uint8Array | undefined;
  /** The names in a folder. Undefined if there is no such folder. */
  names(folder: string): readonly string[] | undefined;
  /** The path without symbolic links. Undefined if nothing is there. Absent if the files have no links. */
  realPath?(path: string): string | undefined;
}

/** A value of a chart that went into a field. */
export interface ValueOrigin {
  /** As `--set` names it, such as `image.tag`. */
  readonly key: string;
  /** Where the value that counts was written. Undefined for `--set`, and for a value that nothing sets. */
  readonly place: Place | undefined;
}

export interface Origin {
  /**
   * What wrote the field: text or an action of a template, a field of a resource or a patch, or an entry of a
   * kustomization.
   */
  readonly place: Place;
  /** The ways there, from the nearest: the `include` of a named template, or the entry that names a patch. */
  readonly through: readonly Place[];
  readonly values: readonly ValueOrigin[];
}

export interface RenderedDocument {
  readonly text: string;
  /** The template or resource file that it comes from, or the kustomization that generates it. */
  readonly source: string;
  /** The origin of the characters [start, end) of `text`. */
  originOf(start: number, end: number): Origin;
}

export interface RenderingFailure {
  /** In the words of helm or kustomize. */
  readonly message: string;
  readonly origin: Origin | undefined;
  /** The template whose run has failed. */
  readonly templateFile?: string;
  /** What the real kustomize would have fetched, read or run. */
  readonly lacks?: { readonly type: 'remote base' | 'remote chart' | 'private file' | 'plugin'; readonly name: string };
}

export interface Rendering {
  /**
   * In the order in which they are applied. A template's text that is no valid YAML is among them, and also a failure.
   */
  readonly documents: readonly RenderedDocument[];
  /** With one of them, helm or kustomize would refuse the whole. */
  readonly failures: readonly RenderingFailure[];
  /** What the real program would do and this one cannot, such as reading a base from the internet. */
  readonly unknown: readonly RenderingFailure[];
}
