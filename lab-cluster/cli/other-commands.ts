// Runs the commands that `kubelab run` does not need. They have a bundle of their own, so that it starts sooner.
// The library needs the same host, so it is in this bundle too. So is the sequence diagram, which few runs draw.
import type { Arguments } from './arguments.ts';
import { runCheck } from './check-cluster.ts';
import { confirm } from './confirm.ts';
import { draw } from './draw.ts';
import { envtest } from './envtest/envtest.ts';
import { runSnapshotCommand } from './etcd-snapshot.ts';
import { explain } from './explain.ts';
import { hasHandIns } from './class/class-files.ts';
import { gradeClass } from './class/grade-class.ts';
import { answerOrders } from './class/grader-thread.ts';
import { grade } from './grade.ts';
import { showManual } from './help.ts';
import { init } from './init.ts';
import { kubectlMismatch } from './kubeconfig-files.ts';
import { checkLessons } from './lesson.ts';
import { buildPage } from './page/page.ts';
import { runRehearsal } from './rehearsal.ts';
import { helpRehearsal } from './rehearsal/helper-thread.ts';
import { startCluster } from './library/library-cluster.ts';
import { sequenceOfRun } from './run-sequence.ts';
import { serve, type Signals } from './serve.ts';
import { runOnServedCluster } from './served-cluster.ts';
import { runSessionCommand } from './session-commands.ts';
import { shell } from './shell.ts';
import { runTry } from './try.ts';
import { runWhatIf } from './what-if.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { linkToParent, removeLeftovers } from './server-thread/parent-link.ts';

type OtherArguments = Exclude<Arguments, { readonly command: 'help' | 'version' | 'wrong' | 'run' }>;

export const commands = {
  run: runOtherCommand,
  helpRehearsal,
  answerOrders,
  startCluster,
  sequenceOfRun,
  linkToParent,
  removeLeftovers,
};

/** Returns the exit code. */
async function runOtherCommand(args: OtherArguments, output: Output, signals?: Signals): Promise<number> {
  switch (args.command) {
    case 'shell':
      return shell(args, output);
    case 'check':
      return runCheck(args, output);
    case 'page':
      return buildPage(args, output);
    case 'manual':
      return showManual(args.query, output);
    case 'draw':
      return draw(args, output);
    case 'explain':
      return explain(args, output);
    case 'try':
      return runTry(args, output);
    case 'init':
      return init(args, output);
    case 'confirm':
      return confirm(args, output);
    case 'test':
      return runRehearsal(args, output);
    case 'why':
    case 'flow':
    case 'packet':
    case 'traffic':
    case 'machine':
    case 'component':
    case 'fault':
    case 'control-plane':
    case 'worker':
      return runOnServedCluster(args, output);
    case 'what-if':
      return runWhatIf(args, output);
    case 'replay':
    case 'save':
      return runSessionCommand(args, output);
    case 'etcd':
      return runSnapshotCommand(args.words, output);
    case 'envtest':
      return envtest(args.words, output);
    case 'lesson':
      return checkLessons(args, output);
    case 'grade':
      return hasHandIns(args) ? gradeClass(args, output) : grade(args, output);
    case 'serve': {
      const mismatch = args.kubeconfig === undefined ? undefined : kubectlMismatch(args.kubeconfig);
      if (mismatch !== undefined) output.err(`${mismatch.severity}: ${mismatch.message}`);
      return mismatch?.severity === 'error' ? 1 : serve(args, output, signals);
    }
  }
}
