// A finding of any command, as the formats for CI need it.

export interface CiPlace {
  /** Absolute, or from the working directory. Absent, or `-`, if no file has the cause. */
  readonly file?: string | undefined;
  /** Lines and columns start at 1. */
  readonly line?: number | undefined;
  readonly column?: number | undefined;
  readonly endLine?: number | undefined;
  /** The column after the last character. */
  readonly endColumn?: number | undefined;
}

export interface CiFinding extends CiPlace {
  readonly severity: 'error' | 'warning' | 'information';
  /** A lasting name, such as `missing-secret`. */
  readonly rule: string;
  /** One sentence that is true of all findings of the rule. */
  readonly meaning?: string | undefined;
  readonly message: string;
  readonly related?: readonly (CiPlace & { readonly message: string })[] | undefined;
}
