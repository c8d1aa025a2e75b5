// What a saved cluster needs of a browser's storage: named lists of records, which only their holder changes.

export interface ListChange {
  readonly name: string;
  /** The present length of the list, or 0 to replace it. */
  readonly from: number;
  readonly values: readonly unknown[];
}

export interface RecordFolder {
  /** An `Error` stands for a record that cannot be read. */
  read(name: string): Promise<readonly unknown[]>;
  /** Stores all changes, or none. */
  write(changes: readonly ListChange[]): Promise<void>;
  close(): Promise<void>;
}

export function isStorageFull(error: unknown): boolean {
  return error instanceof Error && error.name === 'QuotaExceededError';
}

export function isStorageBlocked(error: unknown): boolean {
  return error instanceof Error && error.name === 'SecurityError';
}

/** The end of a sentence for the user. */
export function storageProblem(error: unknown): string {
  if (isStorageFull(error)) return "the browser's storage is full";
  if (isStorageBlocked(error)) return 'the browser blocks its storage for this page';
  return `the browser's storage fails (${(error instanceof Error ? error.message : String(error)).replace(/\.$/, '')})`;
}
