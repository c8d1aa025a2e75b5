// Turns a folder into a Git repository with one commit on the branch main.
import { execFileSync } from 'node:child_process';

export function commitAll(folder: string): void {
  const settings = ['user.name=Ada', 'user.email=ada@example.com', 'commit.gpgSign=false'].flatMap((each) => [
    '-c',
    each,
  ]);
  // In a Git hook, these would name the repository of kubelab.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')));
  for (const line of ['init --quiet --initial-branch=main', 'add --all', 'commit --quiet --message=first'])
    execFileSync('git', [...settings, ...line.split(' ')], { cwd: folder, env });
}
