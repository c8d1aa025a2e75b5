// Passes the download of a program to the editor, which asks the user. The end of the program cancels it.
import type { Task } from '../../base/sim/sim.ts';
import { atExit } from '../../unix/at-exit.ts';
import type { DownloadRequest, DownloadResult } from '../../unix/download-types.ts';
import type { Process } from '../../unix/program.ts';
import type { LiveTerminal } from './live-terminal.ts';

const NOT_TYPED = 'Only commands that you run in an open terminal can download from the real internet.';

export function* downloadInTerminal(
  process: Process | undefined,
  terminal: LiveTerminal | undefined,
  { request, id }: { readonly request: DownloadRequest; readonly id: number },
): Task<DownloadResult> {
  const command = process && terminal?.commandOf(process);
  if (process === undefined || terminal === undefined || command === undefined)
    return { ok: false, reason: 'off', sentence: NOT_TYPED };
  let isAnswered = false;
  const release = atExit(
    process,
    () => void (isAnswered || terminal.ask({ type: 'cancelDownload', id }, () => undefined)),
  );
  const { download, problems } = yield* terminal.askEditor({ type: 'download', id, command, request });
  isAnswered = true;
  release();
  if (download?.ok === true && download.note !== undefined) terminal.note(download.note);
  return (
    download ?? {
      ok: false,
      reason: 'off',
      sentence: problems?.[0] ?? 'This terminal cannot download from the real internet.',
    }
  );
}
