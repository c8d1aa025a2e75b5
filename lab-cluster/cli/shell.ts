// `kubelab shell`: the simulated terminal on a new cluster. It runs a script, or lets the user type.
import { decodeText, EncodingError } from '../base/text/file-text.ts';
import { readBytes } from '../manifests/validation/manifest-file.node.ts';
import { errorCode } from '../host/node/disk/error-code.ts';
import { nodePlatform } from '../host/node/platform.ts';
import { processStreams, type ShellStreams } from '../host/node/shell-streams.ts';
import type { Output } from '../host/node/terminal-output.ts';
import {
  bootWithAddons,
  newClusterWarnings,
  choiceOrUsual,
  chosenRelease,
  createCluster,
  historyLimits,
  nodeSizeIn,
  ScriptRunner,
} from '../index.ts';
import type { ShellArguments } from './arguments.ts';
import { commandDownload } from './downloads.ts';
import { readUserImages } from './image-folder.ts';
import { readShellFiles } from './shell-files.ts';
import { runSession, type ShellStart } from './shell-session.ts';
import { expectedMessage } from '../base/text/internal-error.ts';

/** As long as an exam. */
const SCRIPT_LIMIT_MS = 7_200_000;

/** Resolves with the exit code of the script or the shell, or with 1 if it did not start. */
export async function shell(
  args: ShellArguments,
  output: Output,
  streams: ShellStreams = processStreams,
): Promise<number> {
  try {
    const { seed, preset, runtime, nodes } = args;
    for (const warning of newClusterWarnings(args)) output.err(`warning: ${warning}`);
    const images = readUserImages(args.images, [args.files ?? '.']);
    const files =
      args.files === undefined ? [] : readShellFiles(args.files, (problem) => output.err(`warning: ${problem}`));
    const start = {
      cluster: { seed, preset, runtime, workers: nodes, images, ...nodeSizeIn(args), ...choiceOrUsual(args) },
      files,
      downloads: args.downloads,
    };
    const screen = args.script === undefined ? streams.screen() : undefined;
    if (screen === undefined) return await runScript(readScript(args.script ?? '-'), start, streams, output);
    screen.draw(`The cluster runs Kubernetes ${chosenRelease(start.cluster).minor}.\r\n`);
    // The session's own text stays as it is: it may be a file in an editor.
    screen.draw('If a message names a page in docs/, run "kubelab help PAGE" in another terminal.\r\n');
    return await runSession(start, screen, nodePlatform);
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

function readScript(file: string): string {
  let text: string;
  try {
    text = decodeText(readBytes(file), file);
  } catch (error) {
    const code = errorCode(error);
    if (code === 'EISDIR')
      throw new Error(`"${file}" is a folder, not a script. To copy it into the terminal, use --files`);
    const reason = error instanceof EncodingError ? error.reason : expectedMessage(error);
    throw new Error(`the script "${file}" ${code === 'ENOENT' ? 'does not exist' : `cannot be read: ${reason}`}`);
  }
  if (text.includes('\0')) throw new Error(`"${file}" is not a script: it has binary data`);
  return text.replaceAll('\r\n', '\n');
}

async function runScript(script: string, start: ShellStart, streams: ShellStreams, output: Output): Promise<number> {
  const clusterOptions = { ...start.cluster, ...historyLimits() };
  const cluster = bootWithAddons(createCluster(clusterOptions));
  const runner = new ScriptRunner(cluster, {
    canWait: true,
    awaitedDownload: commandDownload(start.downloads, output),
    hasStartTime: true,
    clusterOptions,
    onBytes: (stream, bytes) => streams.write(stream, bytes),
    reasonToStop: () => (streams.isClosed() ? 'has lost the reader of its output' : undefined),
  });
  runner.copyIn(start.files);
  return (await runner.runWaiting(script, SCRIPT_LIMIT_MS)).exitCode;
}
