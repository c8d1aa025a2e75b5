// The main program of `kubelab`: runs the command that the arguments name.
import { version } from '../../package.json';
import { parseArguments } from './arguments.ts';
import { check } from './check.ts';
import { runSnapshotCommand } from './etcd-snapshot.ts';
import { grade } from './grade.ts';
import { kubectlMismatch } from './kubeconfig-files.ts';
import { checkLessons } from './lesson.ts';
import { run } from './run.ts';
import { serve } from './serve.ts';
import { runOnServedCluster } from './served-cluster.ts';
import { runSessionCommand } from './session-commands.ts';
import { terminalOutput as output } from '../host/node/terminal-output.ts';

async function main(): Promise<number> {
  const args = parseArguments(process.argv.slice(2));
  switch (args.command) {
    case 'help':
      output.out(args.usage);
      return 0;
    case 'version':
      output.out(version);
      return 0;
    case 'wrong':
      output.err(`error: ${args.problem}\nSee '${args.see}' for usage.`);
      return 1;
    case 'run':
      return run(args, output);
    case 'check':
      return check(args, output);
    case 'why':
    case 'packet':
    case 'machine':
    case 'component':
    case 'fault':
    case 'control-plane':
      return runOnServedCluster(args, output);
    case 'replay':
    case 'save':
      return runSessionCommand(args, output);
    case 'etcd':
      return runSnapshotCommand(args.words, output);
    case 'lesson':
      return checkLessons(args, output);
    case 'grade':
      return grade(args, output);
    case 'serve': {
      const mismatch = args.kubeconfig === undefined ? undefined : kubectlMismatch(args.kubeconfig);
      if (mismatch !== undefined) output.err(`${mismatch.severity}: ${mismatch.message}`);
      return mismatch?.severity === 'error' ? 1 : serve(args, output);
    }
  }
}

// The reader of the output has ended, for example `head`, or the terminal was closed.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE' && error.code !== 'EIO') throw error;
  process.exit(process.exitCode ?? 0);
});

// If a warning cannot be printed, the server must still end properly.
process.stderr.on('error', () => {});

// Node would print the error itself, with any control sequence that its message quotes.
process.on('uncaughtException', (error: unknown) => {
  output.err(`error: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
  process.exit(1);
});

void main().then((code) => {
  process.exitCode = code;
});
