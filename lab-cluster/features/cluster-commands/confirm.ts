// The help, the arguments and the words of `kubelab confirm`, for the real command and for the simulated shell.
import { listed } from '../../base/text/phrases.ts';
import { readCommandLine } from './command-line.ts';

export interface ConfirmArguments {
  readonly command: 'confirm';
  /** Keys for `needs` in the config. */
  readonly needs: readonly string[];
  /** Any folder of the repository. */
  readonly folder: string;
}

export const CONFIRM_USAGE = `kubelab confirm KIND/NAMESPACE/NAME… [--in DIR]

Answers an open question of "kubelab try" or "kubelab test" with "My cluster has it". It adds the object under "needs" in
.kubelab/config.yaml, and leaves the rest of that file as it is. Commit the file, so that CI doesn't ask again.

  KIND/NAMESPACE/NAME  a Secret, ConfigMap, PersistentVolumeClaim, Service or ServiceAccount, such as Secret/shop/db
  --in DIR             a folder of the repository (default: the working folder)

Exits with 0 if the config has the answer, otherwise with 1.`;

const NEED = /^(?:Secret|ConfigMap|PersistentVolumeClaim|Service|ServiceAccount)(?:\/[^/\s]+){2}$/;

/** A text says what is wrong. */
export function parseConfirm(words: readonly string[]): ConfirmArguments | string {
  const line = readCommandLine(words, new Set(['--in']));
  if (typeof line === 'string') return line;
  if (line.words.length === 0) return 'name what your cluster has, such as Secret/shop/db-login';
  const wrong = line.words.find((word) => !NEED.test(word));
  if (wrong !== undefined)
    return `"${wrong}" must be KIND/NAMESPACE/NAME, where KIND is Secret, ConfigMap, PersistentVolumeClaim, Service or ServiceAccount`;
  return { command: 'confirm', needs: line.words, folder: line.values.get('--in') ?? '.' };
}

export function confirmedText(needs: readonly string[], file: string): string {
  return `${file} now says that your cluster has ${listed([...new Set(needs)], Infinity)}.`;
}
