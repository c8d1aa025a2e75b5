// The arguments of `kubelab replay` and `kubelab save`.
import type { Values } from '../features/cluster-commands/command-line.ts';

export type SessionArguments =
  | { readonly command: 'replay'; readonly file: string }
  | {
      readonly command: 'save';
      readonly file: string;
      readonly kubeconfig: string | undefined;
      readonly context: string | undefined;
    };

/** Returns a sentence if the arguments have an error. */
export function sessionArguments(
  command: SessionArguments['command'],
  [file, other]: readonly string[],
  values: Values,
): SessionArguments | string {
  if (file === undefined || file === '-') return 'name a session file, for example demo.kubelab';
  if (other !== undefined) return `name one file, not also "${other}"`;
  return command === 'replay'
    ? { command, file }
    : { command, file, kubeconfig: values.get('--kubeconfig'), context: values.get('--context') };
}
