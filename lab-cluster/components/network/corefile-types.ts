// The parts of a Corefile: servers for zones, each with its plugins.

export interface ServerBlock {
  /** Names without a dot at the end. The root is empty. */
  readonly zones: readonly string[];
  readonly port: number;
  readonly plugins: readonly PluginBlock[];
}

export interface PluginBlock {
  readonly name: string;
  /** Its line in the file, from 1. */
  readonly line: number;
  readonly options: readonly string[];
  /** The lines between its braces. */
  readonly lines: readonly (readonly string[])[];
}

/** Whether the running CoreDNS is older than a release. */
export type IsBefore = (release: string) => boolean;
