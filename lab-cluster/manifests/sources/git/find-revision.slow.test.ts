// Tests which commit a name stands for, with the real git.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { chmodSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { GitRepository } from '../../../testing/fixtures/git-repository.ts';
import { findRevision, usualRevisions } from './find-revision.node.ts';

/** The branch `work` is checked out, and `main` has moved on. */
function forked(): GitRepository {
  const repository = new GitRepository().commit({ 'app/a': '1' }).commit({ b: '2' });
  repository.git('checkout', '-b', 'work', 'main~');
  return repository.commit({ c: '3' });
}

test('a branch stands for the merge base, and a tag or a commit for itself', () => {
  const repository = forked();
  const { top } = repository;
  const [base, tip, head] = repository.git('rev-parse', 'main~', 'main', 'HEAD').split('\n');
  repository.git('tag', '--annotate', '--message', 'one', 'v1', 'main');
  expect(findRevision(`${top}/app/gone/file`, 'main')).toEqual({ top, name: 'main', commit: base, isMergeBase: true });
  expect(findRevision(top, 'v1')).toMatchObject({ commit: tip, isMergeBase: false });
  expect(usualRevisions(`${top}/app/a`)).toMatchObject({
    lastCommit: { commit: head },
    mainBranch: { name: 'main', commit: base },
  });
  repository.git('merge', '--no-commit', 'main');
  expect(findRevision(top, 'main')).toMatchObject({ commit: tip });
});

test('a fork uses the main branch of the original only where that hides none of its own work', () => {
  const original = new GitRepository().commit({ a: '1' });
  const mine = new GitRepository('clone', new GitRepository('clone', original.top).top);
  original.commit({ b: '2' });
  mine.git('remote', 'add', '--fetch', 'source', original.top);
  mine.git('checkout', '-b', 'work', 'source/main');
  mine.commit({ c: '3' }).git('update-ref', 'refs/remotes/friend/main', 'HEAD');
  expect(findRevision(mine.top, 'main')).toMatchObject({ name: 'source/main', insteadOf: 'main' });
  expect(usualRevisions(mine.top).mainBranch).toMatchObject({ name: 'source/main' });
  expect(findRevision(mine.top, 'origin/main')).toMatchObject({ name: 'origin/main' });
  mine.git('checkout', 'main');
  mine.commit({ own: '4' }).git('checkout', 'work');
  expect(findRevision(mine.top, 'main')).toMatchObject({ name: 'main' });
});

test('an editor gets its revisions in a subfolder of a linked worktree', () => {
  const repository = forked();
  repository.git('worktree', 'add', '--detach', '../second');
  const top = `${path.posix.dirname(repository.top)}/second`;
  expect(usualRevisions(`${top}/app`)).toMatchObject({ lastCommit: { top }, mainBranch: { top, name: 'main' } });
});

test('a wrong name gets one sentence with the remedy', () => {
  const repository = forked();
  const { top } = repository;
  expect(findRevision(top, 'master')).toMatch(/^"master" is not a folder, a branch.* --from main$/);
  for (const name of ['--all', '-h', '^main', 'main..work', 'main\nwork'])
    expect(findRevision(top, name)).toContain('single Git revision');
  expect(findRevision(path.posix.dirname(top), 'main')).toContain('is not in a Git repository: name a folder');
  repository.git('checkout', '--orphan', 'pages');
  expect(findRevision(repository.commit().top, 'main')).toMatch(/shares no history.* --from \w{12}$/);
  expect(findRevision(new GitRepository().top, 'HEAD')).toContain('commit the old version first');
});

test('the remedies for a clone in CI work', () => {
  const url = pathToFileURL(forked().top).href;
  const clone = new GitRepository('clone', '--depth=1', url);
  const advice = findRevision(clone.top, 'main') as string;
  expect(advice).toMatch(/^this shallow clone does not have "main".*fetch-depth: 0/);
  clone.git(...(/"git (.*?)"/.exec(advice)?.[1]?.replaceAll("'", '').split(' ') ?? []));
  expect(findRevision(clone.top, 'main')).toBe('this clone has no local branch "main": use --from origin/main');
  expect(findRevision(clone.top, 'origin/main')).toMatchObject({ isMergeBase: true });
  const wide = new GitRepository('clone', '--depth=1', '--no-single-branch', url);
  expect(findRevision(wide.top, 'origin/main')).toContain(
    'lacks the merge base with "origin/main": run "git fetch --unshallow"',
  );
});

test('a git that only a relative entry of PATH leads to is not used', () => {
  const { top } = new GitRepository().write({ 'bin/git': '', 'bin/git.exe': '' });
  chmodSync(`${top}/bin/git`, 0o755);
  vi.stubEnv(
    'PATH',
    ['', '.', path.relative('', `${top}/bin`)].filter((each) => !path.isAbsolute(each)).join(path.delimiter),
  );
  expect(findRevision(top, 'main')).toContain('git is not on the PATH: install Git');
  expect(usualRevisions(top)).toEqual({});
});
