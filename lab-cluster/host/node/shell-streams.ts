// The standard streams of `kubelab shell`. A pipe or file gets the exact bytes of a script, and a terminal none of its
// control sequences. Programs at which the user types may draw, but cannot reach the window or the clipboard.
import { StringDecoder } from 'node:string_decoder';
import { printable } from '../../base/text/printable.ts';
import { WindowCommandFilter } from '../../base/text/window-commands.ts';
import { isReaderGone } from './output-failures.ts';

export interface ShellStreams {
  /** Each character of `bytes` is one byte. */
  write(stream: 'stdout' | 'stderr', bytes: string): void;
  /** Whether the reader of the standard output has ended, for example `head`. */
  isClosed(): boolean;
  /** Undefined if the standard input is a pipe or a file. Throws if only the output is one. */
  screen(): Screen | undefined;
}

/** The user's real terminal. */
export interface Screen {
  size(): { readonly columns: number; readonly rows: number };
  draw(text: string): void;
  /** Passes on each key at once, also Ctrl-C. The result gives the terminal back as it was. */
  take(listener: ScreenListener): () => void;
}

export interface ScreenListener {
  onKeys(text: string): void;
  onResize(): void;
  /** The terminal was closed, or another program asks this one to end. */
  onEnd(exitCode: number): void;
}

const EXIT_CODES = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 } as const;
const OTHER_SCREEN = { enter: '\x1b[?1049h', leave: '\x1b[?1049l' };
/** Plain text, a visible cursor, and pasting without marks. */
const USUAL_MODES = '\x1b[0m\x1b[?25h\x1b[?2004l';

const decoders = { stdout: new StringDecoder(), stderr: new StringDecoder() };

export const processStreams: ShellStreams = {
  write(stream, bytes) {
    const buffer = Buffer.from(bytes, 'latin1');
    process[stream].write(process[stream].isTTY ? printable(decoders[stream].write(buffer)) : buffer);
    // A script would otherwise run on after a full disk. `handleOutputFailures` prints the cause.
    if (process.stdout.errored !== null && !isReaderGone(process.stdout.errored)) process.exit(1);
  },
  isClosed: () => isReaderGone(process.stdout.errored),
  screen() {
    if (!process.stdin.isTTY) return undefined;
    if (!process.stdout.isTTY)
      throw new Error('the output is not a terminal, so you cannot type. Name a script, or pipe one in');
    return screenOf(process.stdin, process.stdout);
  },
};

export function screenOf(input: NodeJS.ReadStream, output: NodeJS.WriteStream): Screen {
  const filter = new WindowCommandFilter();
  let isOnOtherScreen = false;
  return {
    size: () => ({ columns: output.columns || 80, rows: output.rows || 24 }),
    draw(text) {
      const passed = filter.pass(text);
      const [entered, left] = [passed.lastIndexOf(OTHER_SCREEN.enter), passed.lastIndexOf(OTHER_SCREEN.leave)];
      if (entered !== left) isOnOtherScreen = entered > left;
      output.write(passed);
    },
    take(listener) {
      const onKeys = (text: string): void => listener.onKeys(text);
      const onResize = (): void => listener.onResize();
      const onClose = (): void => listener.onEnd(EXIT_CODES.SIGHUP);
      const signals = Object.entries(EXIT_CODES).map(([signal, code]) => [signal, () => listener.onEnd(code)] as const);
      const giveBack = (): void => {
        process.off('exit', giveBack);
        for (const [signal, act] of signals) process.off(signal, act);
        output.off('resize', onResize).write((isOnOtherScreen ? OTHER_SCREEN.leave : '') + USUAL_MODES);
        // The listener for errors stays, because a closed terminal reports one here.
        input.off('data', onKeys).off('end', onClose).setRawMode(false).pause();
      };
      // After a crash, too, the user must get a usable terminal back.
      process.on('exit', giveBack);
      for (const [signal, act] of signals) process.on(signal, act);
      output.on('resize', onResize);
      input.setRawMode(true).setEncoding('utf8').on('data', onKeys).on('end', onClose).on('error', onClose).resume();
      return giveBack;
    },
  };
}
