// `kubelab confirm` in the simulated shell. It edits the config among the computer's files.
import type { Task } from '../../../base/sim/sim.ts';
import { decodeText } from '../../../base/text/file-text.ts';
import { printable } from '../../../base/text/printable.ts';
import { sourceFilesOf, writeText } from '../../../clients/kubectl/cli/files.ts';
import { withConfirmedNeeds } from '../../../manifests/project/config/confirmed-needs.ts';
import { CONFIG_FILE, rootOf } from '../../../manifests/project/project-root.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { confirmedText, parseConfirm } from '../../cluster-commands/confirm.ts';
import { pathsOf } from './own-cluster.ts';

/** Returns the exit code. Throws an error with a sentence for the user. */
export function* confirmInShell(process: Process, words: readonly string[]): Task<number> {
  const parsed = parseConfirm(words);
  if (typeof parsed === 'string') throw new Error(`${parsed}\nSee 'kubelab confirm --help' for usage.`);
  const { absolute, shown } = pathsOf(process);
  const files = sourceFilesOf(process);
  const folder = absolute(parsed.folder);
  if (files.names(folder) === undefined) throw new Error(`${parsed.folder} is not a folder`);
  const file = `${rootOf({ paths: [folder], workingFolder: absolute('.') }, files)}/${CONFIG_FILE}`;
  const confirmed = withConfirmedNeeds(decodeText(files.bytes(file) ?? '', shown(file)), parsed.needs);
  if (!confirmed.ok) throw new Error(confirmed.problem);
  writeText(process, file, confirmed.text);
  yield* process.print(toBytes(`${printable(confirmedText(parsed.needs, shown(file)))}\n`));
  return 0;
}
