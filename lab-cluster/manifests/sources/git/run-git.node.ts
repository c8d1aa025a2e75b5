// Runs the user's git to read a repository. The repository may come from someone else, so its config must not start any
// program.
import { spawnSync } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import path from 'node:path';

/** With the flags that we pass, none of them writes, or runs a hook, a filter or a textconv program. */
type Reader =
  'cat-file' | 'check-attr' | 'config' | 'for-each-ref' | 'ls-files' | 'ls-tree' | 'merge-base' | 'rev-parse';

interface GitAnswer {
  readonly isOk: boolean;
  readonly output: Buffer;
  /** The first line of its error, in English. */
  readonly error: string;
}

const SETTINGS = {
  GIT_NO_LAZY_FETCH: '1',
  // Older versions ignore the setting above. Without an allowed protocol, their fetch ends before it connects.
  GIT_ALLOW_PROTOCOL: 'none',
  GIT_OPTIONAL_LOCKS: '0',
  GIT_TERMINAL_PROMPT: '0',
  LC_ALL: 'C',
};
/** Git sets these for a hook. They would be wrong in another folder, or in a submodule. */
const INHERITED = /^GIT_(?:DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|PREFIX|\w+_PATHSPECS)$/i;
const MAX_OUTPUT_BYTES = 500_000_000;
const TIMEOUT_MS = 120_000;

/** Only absolute entries of PATH count. Windows would otherwise prefer a git.exe in the working folder. */
export function gitProgram(): string | undefined {
  const name = process.platform === 'win32' ? 'git.exe' : 'git';
  const folders = (process.env['PATH'] ?? '').split(path.delimiter).map((folder) => folder.replace(/^"(.*)"$/, '$1'));
  return folders.flatMap((folder) => (path.isAbsolute(folder) ? [path.join(folder, name)] : [])).find(isProgram);
}

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

export function runGit(folder: string, words: readonly [Reader, ...string[]], input = ''): GitAnswer {
  const program = gitProgram();
  if (program === undefined) return { isOk: false, output: Buffer.alloc(0), error: 'git is not on the PATH' };
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !INHERITED.test(name))),
    ...SETTINGS,
  };
  const options = { env, input, maxBuffer: MAX_OUTPUT_BYTES, timeout: TIMEOUT_MS, windowsHide: true };
  const { status, stdout, stderr, error } = spawnSync(
    program,
    ['-C', `${folder}/`, '-c', 'core.fsmonitor=', ...words],
    options,
  );
  const reason = /^(?:fatal|error): (.*)/m.exec(String(stderr))?.[1] ?? error?.message ?? '';
  return { isOk: status === 0, output: stdout ?? Buffer.alloc(0), error: reason };
}

/** The lines that git prints, or its records with `-z`. Undefined if it fails. */
export function gitLines(folder: string, words: readonly [Reader, ...string[]]): readonly string[] | undefined {
  const { isOk, output } = runGit(folder, words);
  const lines = output.toString().split(words.includes('-z') ? '\0' : '\n');
  return isOk ? lines.filter((line) => line !== '') : undefined;
}
