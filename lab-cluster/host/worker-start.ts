// The messages with which a page or VS Code for the web hands a new web worker its code. Paths are below the
// extension's folder.

export type WorkerKind = 'cluster' | 'manifests';

/** What the program in the worker gets. */
export interface WorkerSetup {
  readonly kind: WorkerKind;
  readonly warmsUp?: boolean;
  /** False: the cluster does not use the browser's storage. */
  readonly keepsClusters?: boolean;
}

/** A shipped file as a script, with an address that the owner of the worker has made for it. */
export interface WorkerScript<Content> {
  readonly content: Content;
  readonly url?: string;
}

export interface CodeMessage<Content> {
  readonly code: Readonly<Record<string, WorkerScript<Content>>>;
  /**
   * Only in the first message. `gzipUrls` are for the files that the worker needs before a message has brought them.
   */
  readonly start?: {
    readonly program: string;
    readonly setup: WorkerSetup;
    readonly gzipUrls: Readonly<Record<string, string>>;
  };
}

/** The parts of a script that gives a bundle or a JSON file to the worker's loader. */
export function scriptParts<Part>(path: string, content: readonly Part[]): (Part | string)[] {
  const head = `self.kubelabBundle = (function (module, require) {${path.endsWith('.json') ? 'module.exports = ' : ''}`;
  return [head, ...content, `\n});\n//# sourceURL=${path}`];
}
