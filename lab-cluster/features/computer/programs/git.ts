// git on the user's computer. Simplified: it only clones public GitHub repositories, and a clone has files but no
// `.git`.
import type { Task } from '../../../base/sim/sim.ts';
import { scanFlags } from '../../../base/text/flags.ts';
import { removeTree } from '../../../components/node/saved-files.ts';
import type { ArchivedFile, FolderArchive } from '../../../unix/archive/folder-archive.ts';
import { downloadRepository, parseGitHubAddress } from '../../../unix/archive/github-archive.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Attempt, Files } from '../../../unix/files/files.ts';
import { withoutLogin } from '../../../unix/http/url.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { Options } from '../../../unix/text/options.ts';
import { ToolFailure } from '../../../unix/text/tool-failure.ts';
import { defineTool } from '../../../unix/tool.ts';
import { makeParents } from '../../../unix/tools/shared/make-parents.ts';

const USAGE = `usage: git clone [-b BRANCH|TAG] [--depth N] [-q] https://github.com/OWNER/NAME [FOLDER]

Downloads the files of a public repository, without its history. The other commands of git are not simulated.
`;
const BRING_FILES = 'Clone or download it outside kubelab, then open the folder or upload its files.';
const OTHER_VERSION = 'For another version, clone again: git clone -b BRANCH URL FOLDER';
const WITH_VALUE = new Set(['-b', '--branch', '--revision', '--depth', '--filter', '-o', '--origin']);
const SWITCHES =
  /^(?:-[qv]|--(?:quiet|verbose|progress|(?:no-)?single-branch|no-tags|recursive|(?:recurse|shallow)-submodules))$/;
const FATAL = 128;
const MISUSE = 129;

export const git = defineTool({
  names: ['git'],
  folder: '/usr/bin',
  *run(process) {
    const [, command = 'help', ...words] = process.argv;
    try {
      if (/^(?:-v|(?:--)?version)$/.test(command))
        yield* process.print('git version 2.47.3 (simulated by kubelab, with only git clone)\n');
      else if (command === 'help' || process.argv.some((word) => word === '-h' || word === '--help'))
        yield* process.print(USAGE);
      else if (command === 'clone') yield* clone(process, readFlags(words));
      else {
        const advice = /^(?:checkout|switch|pull|fetch|reset)$/.test(command)
          ? OTHER_VERSION
          : 'Run it in a terminal outside kubelab.';
        throw new ToolFailure(`'git ${command}' is not simulated: kubelab has only 'git clone'. ${advice}`);
      }
      return 0;
    } catch (error) {
      if (!(error instanceof ToolFailure)) throw error;
      yield* process.complain(`fatal: ${error.message}\n${error.exitCode === MISUSE ? `\n${USAGE}` : ''}`);
      return error.exitCode ?? FATAL;
    }
  },
});

function readFlags(words: readonly Bytes[]): Options {
  const given: Options['given'][number][] = [];
  const operands: Bytes[] = [];
  const tokens = scanFlags(words, {
    style: 'getopt',
    find: (written) => (WITH_VALUE.has(written) || SWITCHES.test(written) ? written : undefined),
    valueKind: (flag) => (WITH_VALUE.has(flag) ? 'required' : 'none'),
  });
  for (const token of tokens) {
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag') given.push({ letter: token.flag, value: token.value ?? '' });
    else if (token.type !== 'dashes')
      throw new ToolFailure(
        `the option ${token.written} ${token.type === 'unknown' ? 'is not simulated' : 'requires a value'}`,
        MISUSE,
      );
  }
  return new Options(given, operands);
}

function* clone(process: Process, options: Options): Task<void> {
  const { files } = process;
  const [url, named, extra] = options.operands;
  if (url === undefined) throw new ToolFailure('You must specify a repository to clone.', MISUSE);
  if (extra !== undefined) throw new ToolFailure('Too many arguments.', MISUSE);
  const depth = options.value('--depth') ?? '1';
  if (!/^[1-9]\d*$/.test(depth)) throw new ToolFailure(`depth ${depth} is not a positive number`);
  const shown = withoutLogin(url);
  const address = parseGitHubAddress(url);
  if (address === undefined)
    throw new ToolFailure(`cloning '${shown}' is not simulated: kubelab clones only from github.com. ${BRING_FILES}`);
  if (!url.includes(':')) throw new ToolFailure(`repository '${shown}' does not exist`);
  if (address.path !== '' || url.includes('?')) throw new ToolFailure(`repository '${shown}' not found`);
  const folder = named || address.repository.replace(/^.*\//, '');
  requireEmpty(files, folder);
  const isQuiet = options.has('-q') || options.has('--quiet');
  if (!isQuiet) yield* process.complain(`Cloning into '${folder}'...\n`);
  if (url.includes('@'))
    yield* process.complain('warning: kubelab sends no password or SSH key, so the repository must be public.\n');
  const ref = options.value('-b') ?? options.value('--branch') ?? options.value('--revision') ?? '';
  const archive = yield* downloadRepository(process, { ...address, ref });
  if (!archive.ok) throw new ToolFailure(`unable to access '${shown}': ${archive.sentence}`);
  writeClone(files, folder, archive);
  for (const path of archive.leftOut)
    yield* process.complain(`warning: left out ${JSON.stringify(path)}, which could lead out of the folder\n`);
  if (archive.entries.has('.gitmodules'))
    yield* process.complain('warning: submodules are not simulated. Clone those in .gitmodules one by one.\n');
  if (!isQuiet) yield* process.complain('Done. kubelab downloaded only the files, so the folder has no Git history.\n');
}

function requireEmpty(files: Files, folder: Bytes): void {
  const names = files.list(folder);
  if (names.ok ? names.value.length > 0 : files.linkFacts(folder).ok)
    throw new ToolFailure(`destination path '${folder}' already exists and is not an empty directory.`);
}

/** Writes all files or none. */
function writeClone(files: Files, folder: Bytes, { entries }: FolderArchive): void {
  // The folder may have changed during the download.
  requireEmpty(files, folder);
  makeParents(files, folder);
  const isNew = files.makeFolder(folder).ok;
  for (const [path, entry] of entries) {
    const written = writeEntry(files, `${folder}/${path}`, entry);
    if (written.ok) continue;
    for (const name of entries.keys()) if (!name.includes('/')) removeTree(files, `${folder}/${name}`);
    if (isNew) files.removeFolder(folder);
    throw new ToolFailure(`unable to create '${folder}/${path}': ${errorText(written.error)}`);
  }
}

function writeEntry(files: Files, path: Bytes, entry: ArchivedFile): Attempt<void> {
  if (entry.type === 'folder') return files.makeFolder(path);
  if (entry.type === 'link') return files.symbolicLink(entry.target, path);
  const written = files.writeFile(path, entry.content);
  return written.ok && entry.isExecutable ? files.changeMode(path, 0o755) : written;
}
