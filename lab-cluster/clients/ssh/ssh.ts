// ssh: runs a shell or a command on a node. The user's computer has it, and so has every node.
import type { Task } from '../../base/sim/sim.ts';
import { atExit } from '../../unix/at-exit.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import { ClientSession, joinProcess } from '../kubectl/client-session.ts';
import type { SessionLink, SessionReceiver } from '../kubectl/cluster-link.ts';
import { noteIgnored } from '../../unix/unsimulated.ts';
import type { ActionMark } from '../../api/shared/requests/action-mark.ts';

export interface Login {
  /** The name or the address of a node. */
  readonly host: string;
  /** A line for the shell. Empty: the shell reads its standard input. */
  readonly command: string;
  readonly stdin: boolean;
  readonly tty: boolean;
  /** The command of the user's computer that logs in. */
  readonly mark?: ActionMark;
}

export type OpenLogin = (login: Login, receiver: SessionReceiver) => SessionLink;

export const SSH_FAILED = 255;
const USAGE = 'usage: ssh [-nqTt] [user@]node [command [argument ...]]\n';
/** Options of OpenSSH. Simplified: a node needs no key, so most of them have no effect. */
const OPTIONS = { withValue: 'BbcEeFIiJlmOoPpQS', withoutValue: '46AaCKknqTtvXxYy' };

export function* runSsh(process: Process, open: OpenLogin): Task<number> {
  const words = process.argv.slice(1).map(toText);
  const letters: string[] = [];
  // Options may stand before and after the host.
  const before = takeOptions(words, letters, OPTIONS);
  const host = words.shift()?.replace(/^.*@/, '');
  const wrong = before ?? takeOptions(words, letters, OPTIONS);
  if (wrong !== undefined || host === undefined) {
    yield* process.complain(
      toBytes(`${wrong === undefined ? '' : `ssh: the option -${wrong} is not simulated\n`}${USAGE}`),
    );
    return SSH_FAILED;
  }
  yield* noteIgnoredOptions(process, letters, /^(?:[6EJOQv]|p (?!22$))/);
  const command = words.join(' ');
  const stdin = !letters.includes('n');
  const wantsTerminal = (command === '' || letters.includes('t')) && !letters.includes('T');
  const terminal = process.descriptors.get(0)?.terminal;
  const tty = wantsTerminal && stdin && terminal !== undefined;
  // A real shell has read all pasted lines before it runs the first, so the later ones are no input of the command.
  const release = atExit(process, (command === '' ? undefined : terminal?.holdTypedAhead?.()) ?? (() => {}));
  const code = yield* runOnNode(process, open, { host, command, stdin, tty });
  release();
  if (tty && code !== SSH_FAILED && !letters.includes('q'))
    yield* process.complain(toBytes(`Connection to ${host} closed.\n`));
  return code;
}

/** `visible` matches the options that would change the result. Settings for ports, proxies and commands always do. */
export function noteIgnoredOptions(process: Process, letters: readonly string[], visible: RegExp): Task<void> {
  const ignored = letters.filter(
    (option) =>
      visible.test(option) || /^o (?:Port\W+(?!22$)\d|Proxy|\w+Forward\b|RemoteCommand|Se(?:t|nd)Env)/i.test(option),
  );
  return noteIgnored(
    process,
    ignored.map((option) => toBytes(`-${option}`)),
  );
}

/** Moves the options at the start of `words` to `letters`, as `q` or `p 22`. Returns the first unknown one. */
export function takeOptions(
  words: string[],
  letters: string[],
  { withValue, withoutValue }: typeof OPTIONS,
): string | undefined {
  while (/^-./.test(words[0] ?? '')) {
    const word = words.shift() ?? '';
    if (word === '--') break;
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      if (withValue.includes(letter)) {
        letters.push(`${letter} ${word.slice(at + 1) || words.shift()}`);
        break;
      }
      if (!withoutValue.includes(letter)) return letter;
      letters.push(letter);
    }
  }
  return undefined;
}

export function* runOnNode(process: Process, open: OpenLogin, login: Login): Task<number> {
  return yield* withSession(process, open, login, (session) => joinProcess(process, session, login));
}

/** `use` copies the streams until the session ends. Returns the exit code of the command. */
export function* withSession(
  process: Process,
  open: OpenLogin,
  login: Login,
  use: (session: ClientSession) => Task<void>,
): Task<number> {
  const session = new ClientSession((receiver) => open(login, receiver));
  atExit(process, () => session.close());
  const answer = yield* session.answer.wait();
  if (typeof answer === 'string' || answer.code !== 101) {
    const lost = `connect to host ${login.host} port 22: Connection ${answer === 'timeout' ? 'timed out' : 'refused'}`;
    yield* process.complain(toBytes(`ssh: ${typeof answer === 'string' ? lost : answer.raw?.text}\n`));
    return SSH_FAILED;
  }
  yield* use(session);
  if (session.exitCode === undefined)
    yield* process.complain(toBytes(`Connection to ${login.host} closed by remote host.\n`));
  return session.exitCode ?? SSH_FAILED;
}
