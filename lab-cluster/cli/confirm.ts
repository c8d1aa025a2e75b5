// `kubelab confirm`: notes in the repository's config that the user's cluster has something.
import { lstatSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { printable } from '../base/text/printable.ts';
import { type ConfirmArguments, confirmedText } from '../features/cluster-commands/confirm.ts';
import { errorCode, reasonOf } from '../host/node/disk/error-code.ts';
import { makeFolder } from '../host/node/disk/make-folder.ts';
import { replaceFile } from '../host/node/disk/replace-file.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { LINKED_CONFIG, withConfirmedNeeds } from '../manifests/project/config/confirmed-needs.ts';
import { CONFIG_FILE, rootOf } from '../manifests/project/project-root.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import { keyOf } from './project-request.ts';

const BYTE_ORDER_MARK = '\uFEFF';

/** Returns the exit code. */
export function confirm({ needs, folder }: ConfirmArguments, output: Output): number {
  const fail = (problem: string): number => {
    output.err(`error: ${printable(problem)}`);
    return 1;
  };
  const files = diskFiles();
  if (files.names(keyOf(folder)) === undefined) return fail(`${folder} is not a folder`);
  const root = rootOf({ paths: [keyOf(folder)], workingFolder: keyOf('.') }, files);
  const file = path.relative('', `${root}/${CONFIG_FILE}`);
  try {
    const problem = addNeeds(file, needs);
    if (problem !== undefined) return fail(problem);
  } catch (error) {
    if (errorCode(error) === undefined) throw error;
    return fail(`${file} cannot be written: ${reasonOf(error)}`);
  }
  output.out(printable(confirmedText(needs, file)));
  return 0;
}

/** Returns why it has left the file alone. */
function addNeeds(file: string, needs: readonly string[]): string | undefined {
  const folder = path.dirname(file);
  if (lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink()) return LINKED_CONFIG;
  const present = lstatSync(file, { throwIfNoEntry: false });
  if (present?.isSymbolicLink()) return LINKED_CONFIG;
  if (present?.isFile() === false) return `${file} is not a regular file`;
  const bytes = present === undefined ? Buffer.alloc(0) : readFileSync(file);
  const text = bytes.toString();
  if (!Buffer.from(text).equals(bytes)) return `${file} is not in UTF-8. Save it as UTF-8, and try again`;
  const mark = text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  const confirmed = withConfirmedNeeds(text.slice(mark.length), needs);
  if (!confirmed.ok) return confirmed.problem;
  makeFolder(folder);
  if (mark + confirmed.text !== text) replaceFile(file, mark + confirmed.text);
  return undefined;
}
