// The version that a change is compared with.

/** What `--from` has named. */
export type Baseline =
  | { readonly type: 'folder'; readonly name: string }
  | { readonly type: 'revision'; readonly name: string; readonly commit: string; readonly isMergeBase: boolean };

export function baselineText(from: Baseline): string {
  if (from.type === 'folder') return `the version in ${from.name}`;
  const commit = from.commit.slice(0, 8);
  if (from.commit.startsWith(from.name)) return `commit ${commit}`;
  return `${from.name} at ${from.isMergeBase ? 'the merge base ' : ''}${commit}`;
}
