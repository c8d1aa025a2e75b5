// The content of .kubelab/config.yaml, after it is checked.
import type { ReleaseChoice } from '../../../api/shared/releases/choice.ts';

type Pairs = Readonly<Record<string, string>>;

/** All paths are absolute. */
export interface ProjectConfig extends ReleaseChoice {
  readonly applications: readonly ApplicationSetting[];
  readonly prefer: readonly string[];
  readonly exclude: readonly string[];
  readonly namespace?: string;
  readonly variables?: Pairs;
  readonly tool?: string;
  readonly images?: Readonly<
    Record<
      string,
      | false
      | { readonly dockerfile: string; readonly context?: string; readonly target?: string; readonly args?: Pairs }
    >
  >;
  readonly needs?: Readonly<Record<string, NeedSetting>>;
  /** By command. */
  readonly flags?: Readonly<Record<string, Readonly<Record<string, string | number | boolean | readonly string[]>>>>;
}

/** A list has the keys of a Secret or ConfigMap. A map also has their values, or null for one that stays made up. */
export type NeedSetting = boolean | string[] | Readonly<Record<string, string | null>>;

export interface ApplicationSetting {
  readonly path: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly release?: string;
  readonly values?: readonly string[];
  readonly set?: readonly string[];
  readonly variables?: Pairs;
  readonly tool?: string;
}
