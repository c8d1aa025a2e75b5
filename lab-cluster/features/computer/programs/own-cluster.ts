// What `kubelab test` and `kubelab try` share in the simulated shell. Both read the computer's files, and run clusters
// of their own.
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { decodeText } from '../../../base/text/file-text.ts';
import { printable } from '../../../base/text/printable.ts';
import { readBytes, sourceFilesOf } from '../../../clients/kubectl/cli/files.ts';
import { resolved } from '../../../manifests/validation/file-role.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { readImageText } from '../../../components/node/images/image-file.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import type { ComputerLink } from '../computer-link.ts';
import type { ReleaseChoice } from '../../../api/shared/releases/choice.ts';

const STYLES = { plain: 0, good: 32, bad: 31, risky: 33, actor: 36, strong: 1, faint: 2 } as const;
const CLEAR_LINE = '\r\x1b[K';

export function pathsOf(process: Process): Readonly<Record<'absolute' | 'shown', (text: string) => string>> {
  const folder = `${toText(process.folder).replace(/\/$/, '')}/`;
  return {
    absolute: (path) =>
      path === '-' ? path : resolved(path.startsWith('/') ? path : folder + path).replace(/\/+$/, ''),
    shown: (text) => (folder === '/' ? text : text.replaceAll(folder, '')),
  };
}

/** For a project whose config names no version. */
export function runningChoice({ parts: { store } }: ComputerLink['cluster']): ReleaseChoice {
  return { kubernetes: store.release.version, featureGates: store.release.switches };
}

export function imagesIn(process: Process, folder: string): readonly ImageDefinition[] {
  const names = (sourceFilesOf(process).names(folder) ?? []).filter((name) => /\.ya?ml$/.test(name));
  if (names.length === 0) throw new Error(`--images ${folder}: no file there ends in .yaml or .yml`);
  return names.sort().map((name) => {
    const file = `${folder}/${name}`;
    const read = readImageText(decodeText(readBytes(process, file), file));
    if (!read.ok) throw new Error(read.problems.map((problem) => `${file}: ${problem}`).join('\n'));
    return read.image;
  });
}

/** After each line of progress, `work` goes on only when the process asks for it. So Ctrl+C ends it. */
export function* stepByStep<T>(
  process: Process,
  waitFor: NonNullable<ComputerLink['waitFor']>,
  work: (progress: (line: string) => Promise<'continue'>) => Promise<T>,
): Task<T> {
  type Stop = string | { readonly result: T } | Error;
  let stopAt: (stop: Stop) => void;
  const progress = (line: string): Promise<'continue'> =>
    new Promise((resolve) => {
      goOn = () => resolve('continue');
      stopAt(line);
    });
  let goOn = (): void =>
    void work(progress).then(
      (result) => stopAt({ result }),
      (error: Error) => stopAt(error),
    );
  for (;;) {
    const next = new Promised<Stop>();
    const step = (): Promise<Stop> =>
      new Promise((resolve) => {
        stopAt = resolve;
        goOn();
      });
    waitFor(step, (reached) => next.settle(reached));
    const stop = yield* next.wait();
    if (isTerminal(process, 2)) yield* process.complain(CLEAR_LINE + (typeof stop === 'string' ? toBytes(stop) : ''));
    if (stop instanceof Error) throw stop;
    if (typeof stop !== 'string') return stop.result;
  }
}

export function styled(
  process: Process,
  { text, tone }: { readonly text: string; readonly tone: keyof typeof STYLES },
): string {
  return isTerminal(process, 1) ? `\x1b[${STYLES[tone]}m${printable(text)}\x1b[0m` : printable(text);
}

export function isTerminal({ descriptors }: Process, descriptor: number): boolean {
  return descriptors.get(descriptor)?.isTerminal === true;
}
