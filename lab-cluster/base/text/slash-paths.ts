// Joins and splits paths that have `/` between their names.
import { cleanPath } from './clean-path.ts';

const namesOf = (path: string): readonly string[] => path.split('/').filter((name) => name !== '');
const basename = (path: string): string => namesOf(path).at(-1) ?? '';

/** As `posix` of `node:path`, but results are clean: only the root ends in a slash. `relative` takes absolute paths. */
export const posix = {
  sep: '/',
  basename,
  join: (...parts: string[]): string => cleanPath(parts.filter((part) => part !== '').join('/')),
  dirname: (path: string): string =>
    cleanPath((path.startsWith('/') ? '/' : '') + namesOf(path).slice(0, -1).join('/')),
  isAbsolute: (path: string): boolean => path.startsWith('/'),
  extname(path: string): string {
    const name = basename(path);
    return name.lastIndexOf('.') < 1 || name === '..' ? '' : name.slice(name.lastIndexOf('.'));
  },
  relative(from: string, to: string): string {
    const [start, end] = [namesOf(cleanPath(from)), namesOf(cleanPath(to))];
    let shared = 0;
    while (shared < start.length && start[shared] === end[shared]) shared++;
    return [...start.slice(shared).fill('..'), ...end.slice(shared)].join('/');
  },
};
