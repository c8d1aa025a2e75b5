// Tells the user why the old content of a file is unknown, and what to do about it.
import type { Revision, UnreadFile } from './revision-types.ts';

export function unreadText(file: string, reason: UnreadFile['reason'], { commit }: Revision): string {
  if (reason === 'sparse')
    return `${file} has changed outside your sparse checkout: "git sparse-checkout add" includes its folder.`;
  const endings = {
    filter: 'needs a Git filter, such as git-crypt or LFS: check it out into a folder, and compare with that',
    dependency:
      'is not in Git: run "helm dependency build" in a checkout of the old chart, and compare with that folder',
    submodule: 'is in a submodule commit that this clone lacks: check the submodule out with its full history',
    'partial clone': `is not in this partial clone: "git diff --stat ${commit.slice(0, 12)}" fetches it`,
  };
  return `The old version of ${file} ${endings[reason]}.`;
}
