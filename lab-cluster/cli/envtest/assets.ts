// Writes the scripts of a folder for KUBEBUILDER_ASSETS. It replaces only scripts that it has written.
import { chmodSync, existsSync, lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { makeFolder } from '../../host/node/disk/make-folder.ts';
import { replaceFile } from '../../host/node/disk/replace-file.ts';

interface Assets {
  /** The words that run `kubelab envtest`. */
  readonly command: readonly string[];
  /** The user's flags. */
  readonly flags: readonly string[];
  readonly platform?: NodeJS.Platform;
  readonly searchPath?: string;
}

const MARK = 'Written by kubelab envtest.';
const MAX_SCRIPT_BYTES = 65_536;
const NO_KUBECTL = 'kubelab found no kubectl in PATH. Install one, and run kubelab envtest again.';

const SHELL = {
  ending: '',
  head: `#!/bin/sh\n# ${MARK}\n`,
  run: (words: readonly string[]) =>
    `exec ${words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ')} "$@"\n`,
  fail: `echo ${NO_KUBECTL} >&2\nexit 1\n`,
};
const BATCH: typeof SHELL = {
  ending: '.cmd',
  // The paths in the file are UTF-8.
  head: `@echo off\r\nrem ${MARK}\r\nchcp 65001 >nul\r\n`,
  run: (words) => `${words.map((word) => `"${word.replaceAll('%', '%%')}"`).join(' ')} %*\r\n`,
  fail: `echo ${NO_KUBECTL} >&2\r\nexit /b 1\r\n`,
};

export function writeAssets(folder: string, assets: Assets): void {
  const { command, flags, platform = process.platform, searchPath = process.env['PATH'] ?? '' } = assets;
  const { ending, head, run, fail } = platform === 'win32' ? BATCH : SHELL;
  const foreignFile = (name: string): string | undefined =>
    [ending, '.exe'].map((end) => path.join(folder, name + end)).find(isForeign);
  makeFolder(folder);
  const taken = foreignFile('kube-apiserver') ?? foreignFile('etcd');
  if (taken !== undefined) throw new Error(`${taken} exists, and kubelab did not write it. Name another folder`);
  const write = (name: string, text: string): void => {
    // Tests of another package may start the script meanwhile.
    const file = path.join(folder, name + ending);
    replaceFile(file, head + text, { mode: 0o755 });
    // Other users may run the tests, whatever the umask is.
    chmodSync(file, 0o755);
  };
  write('kube-apiserver', run([...command, '--as', 'kube-apiserver', ...flags, '--']));
  write('etcd', run([...command, '--as', 'etcd', '--']));
  const kubectl = searchPath
    .split(path.delimiter)
    .filter((each) => path.isAbsolute(each))
    .map((each) => path.join(each, platform === 'win32' ? 'kubectl.exe' : 'kubectl'))
    .find((file) => existsSync(file) && statSync(file).isFile() && isForeign(realpathSync(file)));
  if (foreignFile('kubectl') === undefined) write('kubectl', kubectl === undefined ? fail : run([kubectl]));
}

function isForeign(file: string): boolean {
  const found = lstatSync(file, { throwIfNoEntry: false });
  return (
    found !== undefined &&
    !(found.isFile() && found.size < MAX_SCRIPT_BYTES && readFileSync(file, 'utf8').includes(MARK))
  );
}
