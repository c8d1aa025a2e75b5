// Tests which files the editor leaves out, wherever the workspace is in its repository.
import { expect, test } from 'vitest';
import { GitRepository } from '../../lab-cluster/testing/fixtures/git-repository.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { Uri } from '../test/stand-in/values.ts';
import type { vscode } from '../vscode.ts';
import { ignoredAmong } from './ignored-files.ts';

test.each([
  ['a subfolder', 'repository/app', ''],
  ['a linked worktree', 'second', 'app/'],
  ['a subfolder of a linked worktree', 'second/app', ''],
])('in %s, an ignored file is left out, and a tracked one is not', async (_, opened, below) => {
  const repository = new GitRepository().commit({ 'app/tracked.yaml': '' }).commit({ '.gitignore': '*.yaml' });
  repository.git('worktree', 'add', '../second');
  repository.write({ 'app/built.yaml': '', '../second/app/built.yaml': '' });
  const folder = Uri.joinPath(Uri.file(repository.top), '..', opened);
  const uris = ['built.yaml', 'tracked.yaml'].map(
    (name) => Uri.joinPath(folder, below + name) as unknown as vscode.Uri,
  );
  await withUser({ hasCluster: false }, async (user) => {
    user.window.files.folders = [folder];
    expect(await user.does('searches', () => ignoredAmong(uris))).toEqual(new Set([uris[0]]));
  });
});
