// Finds and runs plugins: the programs on the PATH whose names begin with `kubectl-`.
// Models HandlePluginCommand of kubectl/pkg/cmd.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Process } from '../../../unix/program.ts';
import { KubectlError } from './errors.ts';

export interface PluginFile {
  readonly name: string;
  readonly path: string;
  /** `kubectl-view_secret-all` is the command `view-secret all`. */
  readonly words: readonly string[];
  readonly isExecutable: boolean;
}

/** In the order of the PATH. */
export function pluginFiles({ environment, files }: Process): readonly PluginFile[] {
  const folders = new Set((environment.get('PATH') ?? '').split(':').filter((folder) => folder !== ''));
  return [...folders].flatMap((folder) => {
    const names = files.list(folder);
    return (names.ok ? names.value : [])
      .filter((name) => name.startsWith('kubectl-'))
      .flatMap((name) => {
        const path = `${folder.replace(/\/$/, '')}/${name}`;
        const facts = files.facts(path);
        if (!facts.ok || facts.value.type !== 'file') return [];
        const words = toText(name).split('-').slice(1).map(withDashes);
        return [{ name: toText(name), path: toText(path), words, isExecutable: files.mayAccess(path, 'execute') }];
      });
  });
}

/**
 * Replaces kubectl by the plugin with the longest matching name. Returns only if there is none. `unknown`: the word
 * that is no command.
 */
export function* runPlugin(process: Process, line: readonly string[], unknown: string): Task<void> {
  const plugins = pluginFiles(process).filter(
    ({ isExecutable, words }) => isExecutable && words.includes(withDashes(unknown)),
  );
  if (line[0]?.startsWith('-') && plugins.length > 0)
    failToStart(`flags cannot be placed before plugin name: ${line[0]}`);
  const [plugin] = plugins
    .filter(({ words }) => words.every((word, at) => word === withDashes(line[at] ?? '')))
    .sort((left, right) => right.words.length - left.words.length);
  if (plugin === undefined) return;
  failToStart(
    errorText(yield* process.exec([plugin.path, ...line.slice(plugin.words.length)].map(toBytes))).toLowerCase(),
  );
}

function withDashes(word: string): string {
  return word.replaceAll('_', '-');
}

function failToStart(message: string): never {
  throw new KubectlError(message, { printed: `Error: ${message}` });
}
