// Tells the usual ways to leave an exec, attach or ssh session from the failure of its command.

const CTRL_C_EXIT_CODE = 130;
/** The terminal has gone, because the user has closed it, or has gone back in time. */
const HANG_UP_EXIT_CODE = 129;
/** Higher codes tell of a signal, such as the kill of the container. */
const MAX_PLAIN_EXIT_CODE = 128;
const SHELL = /^(?:sudo )?(?:\S*\/)?(?:ba|a|da|z)?sh(?: -[il]+| --login)*$|^sudo -[is]$/;

/**
 * A shell passes on the code of the last command that was typed into it, and Ctrl+C is how one ends a program such as
 * `tail -f`. Neither says that anything is wrong with the pod or the node.
 */
export function hasUserLeft(
  exitCode: number,
  { command, tty }: { readonly command: string; readonly tty: boolean },
): boolean {
  if (exitCode === CTRL_C_EXIT_CODE) return true;
  if (exitCode === HANG_UP_EXIT_CODE) return tty;
  return tty && SHELL.test(command) && exitCode <= MAX_PLAIN_EXIT_CODE;
}
