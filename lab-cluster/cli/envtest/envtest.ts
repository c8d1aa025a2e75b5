// `kubelab envtest DIR` writes the scripts that controller-runtime's envtest starts. They call
// `kubelab envtest --as PROGRAM … -- FLAGS`.
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { chosenRelease } from '../../index.ts';
import { loadControlPlane } from '../../components/control-plane/load-control-plane.ts';
import { readCommandLine } from '../../features/cluster-commands/command-line.ts';
import { errorCode } from '../../host/node/disk/error-code.ts';
import type { Output } from '../../host/node/terminal-output.ts';
import { processSignals, type Signals } from '../serve.ts';
import { expandPath } from '../user-paths.ts';
import { runApiServer } from './api-server.ts';
import { writeAssets } from './assets.ts';
import { type Choices, readChoices } from './choices.ts';
import { runEtcdPort } from './etcd-port.ts';
import { expectedMessage } from '../../base/text/internal-error.ts';
import { RELEASE_FLAGS } from '../../features/cluster-commands/release-arguments.ts';

const FLAGS = new Set(['--controllers', '--nodes', '--images', '--as', ...RELEASE_FLAGS]);
const SEE_HELP = "\nSee 'kubelab envtest --help' for usage.";
const PARENT_CHECK_MS = 1_000;

/** Returns the exit code. */
export async function envtest(words: readonly string[], output: Output, signals = processSignals): Promise<number> {
  try {
    const dashes = words[0] === '--as' && words.includes('--') ? words.indexOf('--') : words.length;
    const line = readCommandLine(words.slice(0, dashes), FLAGS, ['--scheduler']);
    if (typeof line === 'string') throw new Error(`${line}${SEE_HELP}`);
    if (line.given.length > line.values.size)
      throw new Error('give each flag once. --controllers takes names with commas between them');
    const choices = readChoices(line.values);
    for (const warning of choices.warnings) output.err(`warning: ${warning}`);
    const program = line.values.get('--as');
    if (program !== undefined) return await standIn([program, ...words.slice(dashes + 1)], choices, output, signals);
    const [given, other] = line.words;
    if (!given || other !== undefined)
      throw new Error(`name one folder, for example: kubelab envtest bin/kubelab${SEE_HELP}`);
    const folder = path.resolve(expandPath(given));
    writeAssets(folder, {
      command: [process.execPath, realpathSync(process.argv[1] ?? ''), 'envtest'],
      flags: choices.words,
    });
    output.out(folder);
    return 0;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

async function standIn(
  argv: readonly [string, ...string[]],
  choices: Choices,
  output: Output,
  signals: Signals,
): Promise<number> {
  const [program] = argv;
  if (program !== 'etcd' && program !== 'kube-apiserver')
    throw new Error(`--as takes etcd or kube-apiserver, not "${program}"`);
  const exit = loadControlPlane().standalone.exitOf(argv, chosenRelease(choices.release));
  if (exit !== undefined) {
    for (const line of exit.lines) (exit.exitCode === 0 ? output.out : output.err)(line);
    return exit.exitCode;
  }
  const cleanUps: (() => void)[] = [];
  const end = new Promise<void>((resolve) =>
    cleanUps.push(
      signals.onEnd(() => resolve()),
      onParentEnd(resolve),
    ),
  );
  try {
    await (program === 'etcd' ? runEtcdPort(argv, output, end) : runApiServer(argv, choices, output, end));
    return 0;
  } finally {
    for (const cleanUp of cleanUps) cleanUp();
  }
}

/** A test that panics or times out sends no signal. On Windows, envtest can end only the script. */
function onParentEnd(act: () => void): () => void {
  const parent = process.ppid;
  const timer = setInterval(() => {
    try {
      process.kill(parent, 0);
    } catch (error) {
      if (errorCode(error) === 'ESRCH') act();
    }
  }, PARENT_CHECK_MS);
  return () => clearInterval(timer);
}
