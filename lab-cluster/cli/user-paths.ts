// Expands what a shell has left in the paths of a command line: the home folder, and patterns. PowerShell and cmd
// expand neither, and no shell expands `--flag=~/file`.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

/** `~`, and the variables for the home folder as sh, PowerShell and cmd write them. */
const HOME =
  /^(?:~|\$HOME|\$\{HOME\}|\$env:(?:HOME|USERPROFILE)|%(?:HOME|USERPROFILE|HOMEDRIVE%%HOMEPATH)%)(?=[\\/]|$)/i;
const OTHER_HOME = /^~[^\\/]*(?=[\\/])/;
const VARIABLE = /(?<=^|[\\/])(?:\$(?:env:)?[a-z_]\w*|\$\{[\w:]+\}|(?:%[a-z_]\w*%)+)(?=[\\/]|$)/i;

/**
 * Throws if the path has another user's home folder or a variable. A command would otherwise create a folder with that
 * name.
 */
export function expandPath(given: string, { sep, join }: Pick<typeof path, 'sep' | 'join'> = path): string {
  const home = HOME.exec(given)?.[0];
  const rest = given.slice(home?.length ?? 0);
  const hasHome = home !== undefined && (sep === '\\' || !rest.startsWith('\\'));
  const expanded = hasHome ? join(homedir(), rest) : given;
  const left =
    (hasHome ? undefined : OTHER_HOME.exec(given)) ??
    (existsSync(expanded) ? undefined : VARIABLE.exec(hasHome ? rest : given));
  if (left)
    throw new Error(`your shell has not expanded ${left[0]} in "${given}". Write the full path, or begin it with ~/`);
  return expanded;
}

/**
 * Like `expandPath`, with `*`, `?` and `**` for any folders. A path that exists is not a pattern. Throws if nothing
 * matches.
 */
export function expandPattern(given: string): readonly string[] {
  const pattern = expandPath(given);
  const { root } = path.parse(pattern);
  const steps = pattern.slice(root.length).split(path.sep === '/' ? '/' : /[\\/]/);
  if (!steps.some((step) => /[*?]/.test(step)) || existsSync(pattern)) return [pattern];
  let found: readonly string[] = [root];
  for (const step of steps) found = [...new Set(found.flatMap((folder) => matchesIn(folder, step)))];
  if (found.length === 0) throw new Error(`no file matches "${given}"`);
  return found.map((file) => path.normalize(file)).sort();
}

function matchesIn(folder: string, step: string): readonly string[] {
  if (!/[*?]/.test(step)) return [path.join(folder, step)].filter((file) => existsSync(file));
  if (statSync(folder || '.', { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  // As in a shell, a pattern matches hidden files only if it begins with a dot.
  const entries = readdirSync(folder || '.', { withFileTypes: true }).filter(
    ({ name }) => !name.startsWith('.') || step.startsWith('.'),
  );
  if (step === '**')
    return [
      folder,
      ...entries.flatMap((entry) => (entry.isDirectory() ? matchesIn(path.join(folder, entry.name), step) : [])),
    ];
  const source = step.replaceAll(/\*+|\W/g, (sign) => (sign.startsWith('*') ? '.*' : sign === '?' ? '.' : `\\${sign}`));
  const matcher = new RegExp(`^${source}$`, process.platform === 'win32' ? 'is' : 's');
  return entries.filter(({ name }) => matcher.test(name)).map(({ name }) => path.join(folder, name));
}
