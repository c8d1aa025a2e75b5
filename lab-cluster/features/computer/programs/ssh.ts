// The programs `ssh` and `crictl` of the simulated shell, which run commands on a node.
import { ClientSession, joinProcess } from '../../../clients/kubectl/client-session.ts';
import type { Login } from '../../../cluster/inputs/logins.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { atExit } from '../../../unix/at-exit.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import type { ComputerLink } from '../computer-link.ts';
import { printChoices } from './choices.ts';

const SSH_FAILED = 255;
const USAGE = 'usage: ssh [-nqTt] [user@]node [command [argument ...]]\n';
/** Options of OpenSSH. Simplified: a node needs no key, so most of them have no effect. */
const WITH_VALUE = 'BbcEeFIiJlmOoPpQS';
const WITHOUT_VALUE = '46AaCKknqTtvXxYy';
const DEFAULT_NODE = 'node-1';

export function createSsh(link: ComputerLink): Tool {
  return defineTool({
    names: ['ssh'],
    folder: '/usr/bin',
    *run(process) {
      const words = process.argv.slice(1).map(toText);
      if (words[0] === '__complete')
        return yield* printChoices(process, words.length > 2 ? [] : link.cluster.parts.machines.nodes.map(({ name }) => name));
      const letters: string[] = [];
      // Options may stand before and after the host.
      const before = takeOptions(words, letters);
      const host = words.shift()?.replace(/^.*@/, '');
      const wrong = before ?? takeOptions(words, letters);
      if (wrong !== undefined || host === undefined) {
        yield* process.complain(toBytes(`${wrong === undefined ? '' : `ssh: the option -${wrong} is not simulated\n`}${USAGE}`));
        return SSH_FAILED;
      }
      const command = words.join(' ');
      const stdin = !letters.includes('n');
      const wantsTerminal = (command === '' || letters.includes('t')) && !letters.includes('T');
      const tty = wantsTerminal && stdin && process.descriptors.get(0)?.isTerminal === true;
      const code = yield* runOnNode(process, link, { host, command, stdin, tty });
      if (tty && code !== SSH_FAILED && !letters.includes('q')) yield* process.complain(toBytes(`Connection to ${host} closed.\n`));
      return code;
    },
  });
}

/** Runs on the node that `--node NAME` or the variable CRICTL_NODE names. */
export function createCrictl(link: ComputerLink): Tool {
  return defineTool({
    names: ['crictl'],
    folder: '/usr/local/bin',
    *run(process) {
      const words = process.argv.slice(1).map(toText);
      const at = words.findIndex((word) => word === '--node' || word.startsWith('--node='));
      const flag = at < 0 ? undefined : words.splice(at, words[at] === '--node' ? 2 : 1).join('=');
      const chosen = flag?.slice('--node='.length) ?? (toText(process.environment.get('CRICTL_NODE') ?? '') || undefined);
      if (chosen === '') {
        yield* process.complain('crictl: --node needs the name of a node\n');
        return 1;
      }
      if (chosen === undefined && process.descriptors.get(2)?.isTerminal === true)
        yield* process.complain(`crictl runs on ${DEFAULT_NODE}. Choose another node with: crictl --node NAME\n`);
      const command = ['crictl', ...words.map((word) => `'${word.replaceAll("'", "'\\''")}'`)].join(' ');
      return yield* runOnNode(process, link, { host: chosen ?? DEFAULT_NODE, command, stdin: false, tty: false });
    },
  });
}

/** Moves the options at the start of `words` to `letters`. Returns the first unknown one. */
function takeOptions(words: string[], letters: string[]): string | undefined {
  while (/^-./.test(words[0] ?? '')) {
    const word = words.shift() ?? '';
    if (word === '--') break;
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      if (WITH_VALUE.includes(letter)) {
        if (at === word.length - 1) words.shift();
        break;
      }
      if (!WITHOUT_VALUE.includes(letter)) return letter;
      letters.push(letter);
    }
  }
  return undefined;
}

function* runOnNode(process: Process, link: ComputerLink, login: Login): Task<number> {
  const session = new ClientSession((receiver) => link.login(login, receiver));
  atExit(process, () => session.close());
  const answer = yield* session.answer.wait();
  if (typeof answer === 'string' || answer.code !== 101) {
    const lost = `connect to host ${login.host} port 22: Connection ${answer === 'timeout' ? 'timed out' : 'refused'}`;
    yield* process.complain(toBytes(`ssh: ${typeof answer === 'string' ? lost : answer.raw?.text}\n`));
    return SSH_FAILED;
  }
  yield* joinProcess(process, session, login);
  if (session.exitCode === undefined) yield* process.complain(toBytes(`Connection to ${login.host} closed by remote host.\n`));
  return session.exitCode ?? SSH_FAILED;
}
