// Words the command with which a user answers "My cluster has it".
import { shellLine } from '../../../base/text/shell-word.ts';

/** `root` is the top of the repository, as the user would type it. */
export function confirmSentence(needs: readonly string[], root: string): string {
  const place = root === '.' ? [] : [`--in=${root}`];
  const command = shellLine(['kubelab', 'confirm', ...needs, ...place]);
  return `To confirm ${needs.length === 1 ? 'it' : 'them all'}, run: ${command}`;
}
