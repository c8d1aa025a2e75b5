// The help, the arguments and the words of `kubelab confirm`, for the real command and for the simulated shell.
import { listed } from '../../base/text/phrases.ts';
import { readCommandLine } from './command-line.ts';

export interface ConfirmArguments {
  readonly command: 'confirm';
  /** Each is an object, perhaps with its keys. */
  readonly needs: readonly string[];
  /** Any folder of the repository. */
  readonly folder: string;
}

export const CONFIRM_USAGE = `kubelab confirm KIND/NAMESPACE/NAME[:KEYS]… [--in DIR]

Answers an open question of "kubelab try" or "kubelab test" with "My cluster has it". It adds the object under "needs" in
.kubelab/config.yaml, and leaves the rest of that file as it is. Commit the file, so that CI doesn't ask again.

  KIND/NAMESPACE/NAME  a Secret, ConfigMap, PersistentVolumeClaim, Service or ServiceAccount, such as Secret/shop/db
  KEYS                 the keys of a Secret or ConfigMap, as in Secret/shop/db:user,password. Any other key stays a question
  --in DIR             a folder of the repository (default: the working folder)

Exits with 0 if the config has the answer, otherwise with 1.`;

const NEED = /^(?:Secret|ConfigMap|PersistentVolumeClaim|Service|ServiceAccount)(?:\/[^/\s:]+){2}(?=:|$)/;
const KEYS = /^(?:Secret|ConfigMap)\/[^:]+:[-.\w]+(?:,[-.\w]+)*$/;

/** A text says what is wrong. */
export function parseConfirm(words: readonly string[]): ConfirmArguments | string {
  const line = readCommandLine(words, new Set(['--in']));
  if (typeof line === 'string') return line;
  if (line.words.length === 0) return 'name what your cluster has, such as Secret/shop/db-login';
  const wrong = line.words.find((word) => !NEED.test(word));
  if (wrong !== undefined)
    return `"${wrong}" must be KIND/NAMESPACE/NAME, where KIND is Secret, ConfigMap, PersistentVolumeClaim, Service or ServiceAccount`;
  const withKeys = line.words.find((word) => word.includes(':') && !KEYS.test(word));
  if (withKeys !== undefined)
    return `"${withKeys}" must be a Secret or ConfigMap with a list of keys, such as Secret/shop/db:user,password`;
  return { command: 'confirm', needs: line.words, folder: line.values.get('--in') ?? '.' };
}

export function confirmedText(needs: readonly string[], file: string): string {
  const texts = [...new Set(needs)].map((need) => {
    const [object = '', list] = need.split(':');
    const keys = list?.split(',') ?? [];
    return keys.length === 0
      ? object
      : `${object} with the ${keys.length === 1 ? 'key' : 'keys'} ${listed(keys, Infinity)}`;
  });
  return `${file} now says that your cluster has ${listed(texts, Infinity)}.`;
}
