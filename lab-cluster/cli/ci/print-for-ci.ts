// Prints the findings of `check`, `test` and `try` for CI. Services look for each file from the top of the repository.
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Output } from '../../host/node/terminal-output.ts';
import type { CiFinding, CiPlace } from './ci-finding.ts';
import { githubAnnotation } from './github.ts';
import { sarifLog } from './sarif.ts';

/** `folder` is the working directory. */
export function printForCi(
  format: 'sarif' | 'github',
  findings: readonly CiFinding[],
  output: Output,
  folder = process.cwd(),
): void {
  const top = repositoryAround(folder) ?? folder;
  const moved = <T extends CiPlace>(place: T): T => {
    if (place.file === undefined || place.file === '-') return { ...place, file: undefined };
    const absolute = path.resolve(folder, place.file);
    const steps = path.relative(top, absolute).split(path.sep);
    return { ...place, file: steps[0] === '..' ? absolute : steps.join('/') || '.' };
  };
  const all = findings.map((finding) => ({ ...moved(finding), related: finding.related?.map(moved) }));
  if (format === 'sarif') output.out(sarifLog(all));
  else for (const finding of all) output.out(githubAnnotation(finding));
}

function repositoryAround(folder: string): string | undefined {
  if (existsSync(path.join(folder, '.git'))) return folder;
  return path.dirname(folder) === folder ? undefined : repositoryAround(path.dirname(folder));
}
