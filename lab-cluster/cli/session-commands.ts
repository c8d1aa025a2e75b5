// `kubelab replay` and `kubelab save`, and what `kubelab serve` does with a session file or objects to import.
import { basename } from 'node:path';
import { LabCalls } from '../host/lab-calls.ts';
import { LabHost } from '../host/lab-host.ts';
import { nodePlatform } from '../host/node/platform.ts';
import type { LabMethods } from '../host/protocol.ts';
import { clockOf } from '../index.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { withServedCluster } from './served-cluster.ts';
import type { SessionArguments } from './session-arguments.ts';
import { EncodingError } from '../base/text/file-text.ts';
import { packSession, readImportFile, readSessionFile } from '../host/node/disk/session-file.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { savedSentences } from '../host/user-files.ts';
import { checkOutput } from './output-file.ts';

type Caller = Pick<LabCalls, 'call'>;

/** Returns the exit code. */
export function runSessionCommand(args: SessionArguments, output: Output): Promise<0 | 1> {
  if (args.command === 'replay') return replay(args.file, output);
  return withServedCluster(args, output, async (ask) => {
    const file = checkOutput(args.file, 'session');
    const session = (await ask({ method: 'saveSessionFile', params: null })) as LabMethods['saveSessionFile']['result'];
    const bytes = await packSession(session.text);
    file.write(bytes);
    const [saved = '', ...warnings] = savedSentences(args.file, bytes.length, session);
    output[file.isStandardOutput ? 'err' : 'out'](saved);
    for (const warning of warnings) output.err(`warning: ${warning}`);
    return 0;
  });
}

/** Reads the files of `serve` before it starts anything. The returned function gives them to the started cluster. */
export async function readStartFiles(
  { session, importFile }: { readonly session: string | undefined; readonly importFile: string | undefined },
  output: Output,
): Promise<(lab: Caller) => Promise<void>> {
  const sessionText = session === undefined ? '' : await named('open', session, readSessionFile(session));
  const objects = importFile === undefined ? '' : await named('import', importFile, readImportFile(importFile));
  return async (lab) => {
    if (session !== undefined)
      output.err((await named('open', session, lab.call('openSessionFile', { text: sessionText }))).text);
    if (importFile === undefined) return;
    const { lines } = await named(
      'import',
      importFile,
      lab.call('importObjects', { text: objects, source: basename(importFile) }),
    );
    for (const line of lines) output.err(line);
  };
}

async function replay(file: string, output: Output): Promise<0 | 1> {
  const host: LabHost = new LabHost((message) => lab.take(message), nodePlatform);
  const lab = new LabCalls((call) => void host.receive(call));
  try {
    const text = await named('open', file, readSessionFile(file));
    await lab.call('start', { workers: 1, paused: true });
    const opened = await named('open', file, lab.call('openSessionFile', { text }));
    const { replay: ran } = opened;
    if (ran !== undefined)
      output.out(
        `hash ${ran.hash}: ${ran.inputs} inputs, ${ran.events} events, ${clockOf(ran.timeUs)} of simulated time`,
      );
    if (opened.hasDiverged) throw new Error(opened.text);
    const { kubernetes } = await lab.call('pause', null);
    output.out(
      `${opened.text} The cluster is at revision ${opened.revision}.${kubernetes ? ` It runs Kubernetes ${kubernetes.minor}.` : ''}`,
    );
    return 0;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

async function named<T>(verb: string, file: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    const reason = error instanceof EncodingError ? error.reason : expectedMessage(error);
    throw new Error(`cannot ${verb} ${file}: ${reason}`);
  }
}
