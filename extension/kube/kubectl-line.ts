// Writes the kubectl command that does the same as an action in the editor, and shows it, so that learners pick it up.
import { vscode } from '../vscode.ts';
import { shellLine } from '../../lab-cluster/base/text/shell-word.ts';
import { type ObjectRef, qualified, resourceByPlural as builtIn } from '../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from './resources.ts';

const SHOWN_MS = 10_000;

/** The line names the namespace, so that it works in every context. */
export function kubectlLine(verb: string, { plural, namespace, name }: ObjectRef, ...flags: readonly string[]): string {
  const resource = resourceByPlural(plural);
  const kind = resource?.kind.toLowerCase() ?? plural;
  // A custom kind may have the name of a built-in one.
  const type = resource === undefined || builtIn(plural) !== undefined ? kind : qualified(kind, resource);
  return `kubectl ${verb} ${shellLine([`${type}/${name}`, ...(namespace === undefined ? [] : ['-n', namespace]), ...flags])}`;
}

/** The output channel keeps the line, for copying. */
export function showKubectl(output: { log(...lines: readonly string[]): void }, line: string): void {
  output.log('', `$ ${line}`);
  flashKubectl(line);
}

/** `check` says that the API server has accepted the change. */
export function flashKubectl(line: string, icon: 'terminal' | 'check' = 'terminal'): void {
  vscode.window.setStatusBarMessage(`$(${icon}) ${line}`, SHOWN_MS);
}
