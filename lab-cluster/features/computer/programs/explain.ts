// `kubelab explain` in the simulated shell. It reads one of the computer's files.
import type { Task } from '../../../base/sim/sim.ts';
import { sourceText } from '../../../base/text/file-text.ts';
import { pathProblem } from '../../../clients/kubectl/cli/files.ts';
import { loadFields } from '../../../manifests/fields/load-fields.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import { missingFileText, parseExplain } from '../../cluster-commands/explain.ts';

/** Returns the exit code. Throws an error with a sentence for the user. */
export function* explainInShell(process: Process, words: readonly string[]): Task<number> {
  const parsed = parseExplain(words);
  if (typeof parsed === 'string') throw new Error(`${parsed}\nSee 'kubelab explain --help' for usage.`);
  const { file } = parsed;
  const result = loadFields().commentedFile(file === '-' ? 'standard input' : file, yield* textOf(process, file));
  if ('errors' in result) throw new Error(result.errors.join('\nerror: '));
  yield* process.print(toBytes(result.text.endsWith('\n') ? result.text : `${result.text}\n`));
  return 0;
}

function* textOf(process: Process, file: string): Task<string> {
  const input = process.descriptors.get(0);
  if (file === '-') return input === undefined ? '' : sourceText(yield* readAll(process, input));
  const read = process.files.readFile(toBytes(file));
  if (read.ok) return sourceText(read.value);
  if (read.error === 'ENOENT') throw new Error(missingFileText(file));
  throw new Error(
    read.error === 'EISDIR' ? `${file} is a folder. Name one of its files` : pathProblem('open', file, read.error),
  );
}
