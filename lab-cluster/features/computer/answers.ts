// Tells a lesson which text has come from the cluster. A terminal cannot tell: it shows the output of `echo` in the
// same way.
import type { Answer } from '../../cluster/cluster-types.ts';
import { toText } from '../../unix/bytes.ts';
import type { Bytes, Process } from '../../unix/program.ts';
import type { ContainerSystem } from '../../unix/system/container-system.ts';
import type { Tool } from '../../unix/tool.ts';
import type { ComputerLink } from './computer-link.ts';

/** These can also read files and servers of the computer itself. */
const WEB_CLIENTS = new Set(['curl', 'wget', 'nc']);
const CLUSTER_CLIENTS = new Set(['kubectl', 'helm', 'kubelab', 'ssh', 'crictl', 'etcdctl', 'etcdutl']);
/** What they print does not come from the cluster. A lesson only learns that one of them ran. */
const ENGINES = new Set(['docker', 'podman']);
/** With these arguments, kubectl prints what a file of the user says. */
const PRINTS_FILE = /^(?:--dry-run|--local|config$|kustomize$)|-file(?:=|$)/;
/** The other commands of helm print what a chart says. */
const HELM_READS_CLUSTER = /^(?:get|hist|history|list|ls|status|test)$/;
const MAX_INPUT_BYTES = 4096;

/** A client of the cluster also reports what it prints, wherever that goes. Other tools stay as they are. */
export function reportingAnswers(tool: Tool, link: ComputerLink): Tool {
  const [program = ''] = tool.names;
  if (!WEB_CLIENTS.has(program) && !CLUSTER_CLIENTS.has(program) && !ENGINES.has(program)) return tool;
  return {
    ...tool,
    run(process) {
      if (ENGINES.has(program))
        report(link, { program: 'docker', command: commandOf(process), isError: false, text: '' });
      else if (!printsFile(program, process.argv)) listenTo(process, program, link);
      return tool.run(process);
    },
  };
}

function printsFile(program: string, words: readonly Bytes[]): boolean {
  if (program === 'kubelab') return words[1] === 'help';
  if (program === 'helm') return !words.some((word) => HELM_READS_CLUSTER.test(word));
  return program === 'kubectl' && words.some((word) => PRINTS_FILE.test(word));
}

/** The same link, but it reports what the cluster sends on a connection. A client may save that in a file. */
export function reportingConnections(link: ComputerLink, system: () => ContainerSystem): ComputerLink['visit'] {
  return (visit, receiver) => {
    const command = commandOf(system().current);
    return link.visit(visit, {
      opened: (result) => receiver.opened(result),
      message(message) {
        if (message.type === 'data')
          report(link, { program: 'connection', command, isError: false, text: toText(message.bytes) });
        receiver.message(message);
      },
      end: () => receiver.end(),
    });
  };
}

function listenTo(process: Process, program: string, link: ComputerLink): void {
  const [print, complain, read] = [
    process.print.bind(process),
    process.complain.bind(process),
    process.read.bind(process),
  ];
  let input = '';
  const tell = (bytes: Bytes, stream: 'output' | 'errors'): void => {
    if (WEB_CLIENTS.has(program) && stream === 'output' && !isForwarding(process)) return;
    report(link, {
      program,
      command: commandOf(process) + toText(input),
      isError: stream === 'errors',
      text: toText(bytes),
    });
  };
  // A command that prints nothing can still put a text into the cluster.
  tell('', 'output');
  process.print = (bytes) => {
    tell(bytes, 'output');
    return print(bytes);
  };
  process.complain = (bytes) => {
    tell(bytes, 'errors');
    return complain(bytes);
  };
  process.read = function* (maxBytes) {
    const bytes = yield* read(maxBytes);
    input = (input + bytes).slice(-MAX_INPUT_BYTES);
    tell('', 'output');
    return bytes;
  };
}

/** Then a port of the computer leads into the cluster. */
function isForwarding({ system }: Process): boolean {
  return system.processes.some(
    ({ argv, state }) => state !== 'zombie' && (argv.includes('port-forward') || argv.includes('proxy')),
  );
}

function commandOf(process: Process | undefined): string {
  return toText(`${process?.argv.slice(1).join(' ').slice(0, MAX_INPUT_BYTES) ?? ''}\n`);
}

function report(link: ComputerLink, answer: Answer): void {
  let parts: ComputerLink['cluster']['parts'];
  try {
    ({ parts } = link.cluster);
  } catch {
    // A terminal also works while no cluster runs.
    return;
  }
  parts.answers.recorder?.(answer);
}
