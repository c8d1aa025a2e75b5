// Remembers which parts have passed on a commit, so that test:all can resume.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Returns undefined without Git, and in a copy that is not a repository. */
function askGit(checkout, ...words) {
  if (!existsSync(path.join(checkout, '.git'))) return undefined;
  const { status, stdout } = spawnSync('git', words, { cwd: checkout, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** A result holds for one commit, seed and version of Node. With uncommitted changes, none is read or saved. */
export function openPassedParts(checkout, seed) {
  const cleanCommit = () =>
    askGit(checkout, 'status', '--porcelain') === '' ? askGit(checkout, 'rev-parse', 'HEAD') : undefined;
  const commit = cleanCommit();
  const folder = path.join(checkout, 'out/passed', `${commit}-${seed}-${process.version}`);
  const fileOf = (name) => path.join(folder, `${name}.json`);
  return {
    read: (name) => (existsSync(fileOf(name)) ? JSON.parse(readFileSync(fileOf(name), 'utf8')) : undefined),
    forget: (name) => rmSync(fileOf(name), { force: true }),
    save(name, result) {
      // The files may have changed while the part ran.
      if (commit === undefined || cleanCommit() !== commit) return;
      mkdirSync(folder, { recursive: true });
      writeFileSync(`${fileOf(name)}.new`, JSON.stringify(result));
      renameSync(`${fileOf(name)}.new`, fileOf(name));
    },
  };
}
