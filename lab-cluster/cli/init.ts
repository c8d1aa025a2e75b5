// `kubelab init`: writes the manifests for a Compose file or a Dockerfile, and tries them.
import { appendFileSync, closeSync, mkdirSync, openSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { listed } from '../base/text/phrases.ts';
import { printable } from '../base/text/printable.ts';
import { errorCode, reasonOf } from '../host/node/disk/error-code.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { NewFile } from '../manifests/project/compose/init/create-manifests.ts';
import { loadProject } from '../manifests/project/load-project.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import { askGit } from '../manifests/sources/git/working-tree.node.ts';
import type { InitArguments } from './init-arguments.ts';
import { parseArguments } from './arguments.ts';
import { keyOf } from './project-request.ts';
import { runTry } from './try.ts';

/** Returns the exit code. */
export async function init({ folder, composeFiles, profiles }: InitArguments, output: Output): Promise<number> {
  const fail = (problem: string): number => {
    output.err(`error: ${printable(problem)}`);
    return 1;
  };
  const files = diskFiles();
  if (files.bytes(keyOf(folder)) !== undefined)
    return fail(`${folder} is a file. Name its folder, or use --file ${folder}`);
  const request = { paths: [keyOf(folder)], workingFolder: keyOf('.'), askGit };
  const result = loadProject().createManifests(request, files, { composeFiles: composeFiles.map(keyOf), profiles });
  if (!result.ok) return fail(result.problem);
  const shown = (file: string): string => path.relative('', file);
  try {
    for (const addition of result.additions) appendFileSync(addition.path, addition.text);
    writeAll(result.folder, result.files);
  } catch (error) {
    if (errorCode(error) === undefined) throw error;
    return fail(`kubelab couldn't write the files of ${shown(result.folder)}: ${reasonOf(error)}`);
  }
  const lines = [
    `Created from ${listed(result.sources)}:`,
    ...result.files.map((file) => `  ${shown(file.path)}`),
    ...result.notes,
    'Read the comments in these files. They say what works differently in Kubernetes.',
    '',
  ];
  for (const line of lines) output.out(printable(line));
  const trial = parseArguments(['try', shown(result.folder).replace(/^-/, './-')]);
  if (trial.command === 'try') await runTry(trial, output);
  else if (trial.command === 'wrong') output.err(`warning: kubelab couldn't try the files: ${trial.problem}`);
  return 0;
}

/** It replaces no file. After an error, it removes what it has written. */
function writeAll(folder: string, files: readonly NewFile[]): void {
  const isNew = statSync(folder, { throwIfNoEntry: false }) === undefined;
  if (isNew) mkdirSync(folder);
  const written: string[] = [];
  try {
    for (const file of files) {
      const handle = openSync(file.path, 'wx', file.role === 'private' ? 0o600 : 0o666);
      written.push(file.path);
      try {
        writeFileSync(handle, file.text);
      } finally {
        closeSync(handle);
      }
    }
  } catch (error) {
    for (const file of written.toReversed()) rmSync(file);
    if (isNew) rmdirSync(folder);
    throw error;
  }
}
