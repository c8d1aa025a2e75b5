// The messages with which a page or VS Code for the web hands a new web worker its code. Paths are below the extension's folder.

export type WorkerKind = 'cluster' | 'manifests';

/** What the program in the worker gets. */
export interface WorkerSetup {
  readonly kind: WorkerKind;
  readonly warmsUp?: boolean;
  /** False: the cluster does not use the browser's storage. */
  readonly keepsClusters?: boolean;
}

export interface CodeMessage<Content> {
  readonly code: Readonly<Record<string, Content>>;
  /** Only in the first message. `gzipUrls` are for the files that the worker needs before a message has brought them. */
  readonly start?: { readonly program: string; readonly setup: WorkerSetup; readonly gzipUrls: Readonly<Record<string, string>> };
}
