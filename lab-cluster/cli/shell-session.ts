// `kubelab shell` without a script: connects the user's real terminal with a simulated one, on a cluster that runs in
// real time.
import { LabCalls } from '../host/lab-calls.ts';
import { LabHost } from '../host/lab-host.ts';
import type { CancellableDownload, DownloadFlags } from '../host/node/downloads/node-downloads.ts';
import { createSecret } from '../host/node/platform.ts';
import type { Screen } from '../host/node/shell-streams.ts';
import type { Platform } from '../host/pace.ts';
import type { LabMethods } from '../host/protocol.ts';
import type {
  FileUpdate,
  NodeSize,
  ReleaseChoice,
  TerminalAnswer,
  TerminalChange,
  TerminalQuestion,
} from '../index.ts';
import { clusterStopped } from '../base/text/internal-error.ts';
import { commandDownload } from './downloads.ts';

const terminal = 1;
const FOLDER = { key: 'files', name: 'workspace' };

export interface ShellStart {
  readonly cluster: ReleaseChoice &
    NodeSize &
    Required<Pick<LabMethods['start']['params'], 'seed' | 'preset' | 'runtime' | 'workers' | 'images'>>;
  readonly files: readonly FileUpdate[];
  readonly downloads: DownloadFlags;
}

/** Resolves with the exit code of the shell. Rejects if the cluster fails. */
export async function runSession(
  { cluster, files, downloads }: ShellStart,
  screen: Screen,
  platform: Platform,
): Promise<number> {
  let [end, fail] = [(_code: number): void => {}, (_error: unknown): void => {}];
  const ended = new Promise<number>((resolve, reject) => ([end, fail] = [resolve, reject]));
  // The cluster may fail while it starts, before anything waits for the end.
  ended.catch(() => undefined);
  const running = new Map<number, AbortController>();
  const byCommand = new Map<string, CancellableDownload>();
  const answer = async (question: TerminalQuestion): Promise<TerminalAnswer> => {
    if (question.type === 'cancelDownload') running.get(question.id)?.abort();
    if (question.type !== 'download') return answerTo(question, files);
    const [download, controller] = [
      byCommand.get(question.command) ?? commandDownload(downloads),
      new AbortController(),
    ];
    byCommand.set(question.command, download);
    running.set(question.id, controller);
    return { download: await download(question.request, controller.signal).finally(() => running.delete(question.id)) };
  };
  const follow = (change: TerminalChange): void => {
    if (change.type === 'output') screen.draw(change.text);
    else if (change.type === 'exit') end(change.exitCode ?? 0);
    else if (change.type === 'question')
      answer(change.question)
        .then((given) => calls.call('answerTerminal', { question: change.number, ...given }))
        .catch(fail);
  };
  const host = new LabHost(
    (message) => {
      if (!('event' in message)) calls.take(message);
      else if (message.event === 'terminal') follow(message.change);
      else if (message.event === 'state' && message.state.failure !== '') fail(clusterStopped(message.state.failure));
    },
    platform,
    { createSecret, waitsForAddons: true },
  );
  const calls: LabCalls = new LabCalls((call) => void host.receive(call));
  if ((await calls.call('start', { ...cluster, speed: 1, timeOfDay: true })).phase === 'failed') return ended;
  await calls.call('openTerminal', { terminal, ...screen.size(), folder: FOLDER, history: [], editor: 'terminal' });
  const giveBack = screen.take({
    onKeys: (text) => void calls.call('typeInTerminal', { terminal, text }).catch(fail),
    onResize: () => void calls.call('resizeTerminal', { terminal, ...screen.size() }).catch(fail),
    onEnd: end,
  });
  try {
    return await ended;
  } finally {
    giveBack();
    for (const controller of running.values()) controller.abort();
    // Otherwise their timers would keep the process alive.
    await Promise.allSettled([calls.call('closeTerminal', { terminal }), calls.call('pause', null)]);
  }
}

/** The terminal gets the files once. Its changes stay in the simulation. */
function answerTo(question: TerminalQuestion, files: readonly FileUpdate[]): TerminalAnswer {
  if (question.type === 'sync') return { updates: question.wantsAll ? files : [] };
  return {
    problems: [
      question.type === 'undo' ? 'this terminal changes no real files' : 'this terminal has no VS Code. Use vi or nano',
    ],
  };
}
