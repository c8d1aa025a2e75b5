// The flags of kubectl, which differ between its releases.
import type { Feature, Release } from '../../../api/shared/releases/release.ts';
import type { CommandLine, Flag as PlainFlag, FlagValues } from '../../../base/text/commands/typed-flags.ts';

export type { CommandLine, FlagValues };

export interface Flag extends PlainFlag {
  /** A kubectl without this feature does not know the flag. */
  readonly needs?: Feature;
  /** What differs in a kubectl with a feature. */
  readonly since?: readonly [Feature, Partial<Flag>];
}

export type Flags = Readonly<Record<string, Flag>>;

/** The flags as a release of kubectl has them. */
export function flagsIn(release: Release, flags: Flags): Flags {
  return Object.fromEntries(
    Object.entries(flags)
      .filter(([, { needs }]) => needs === undefined || release.has(needs))
      .map(([name, flag]) => [
        name,
        flag.since !== undefined && release.has(flag.since[0]) ? { ...flag, ...flag.since[1] } : flag,
      ]),
  );
}
