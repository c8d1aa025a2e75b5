// The version that a change is compared with.
import type { Revision } from '../../../manifests/sources/git/revision-types.ts';

/** What `--from` has named. */
export type Baseline =
  | { readonly type: 'folder'; readonly name: string }
  /** `isSame`: it is the current commit, and no object was edited since. */
  | ({ readonly type: 'revision'; readonly isSame?: boolean } & Pick<
      Revision,
      'name' | 'commit' | 'isMergeBase' | 'insteadOf'
    >);

export function baselineText(from: Baseline): string {
  if (from.type === 'folder') return `the version in ${from.name}`;
  const commit = from.commit.slice(0, 8);
  if (from.commit.startsWith(from.name)) return `commit ${commit}`;
  return `${from.name} at ${from.isMergeBase ? 'the merge base ' : ''}${commit}${from.insteadOf === undefined ? '' : ` (your ${from.insteadOf} is behind it)`}`;
}
