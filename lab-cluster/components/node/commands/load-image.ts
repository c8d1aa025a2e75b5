// Loads the images of an archive on a node, for `ctr images import` and for `load` of docker, nerdctl and podman.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Process } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import { readImageArchive } from '../images/built/read-archive.ts';
import type { CommandHost } from './command.ts';
import { askRuntime } from './local-runtime.ts';

export interface LoadOrder {
  /** Undefined or `-`: standard input. */
  readonly path: string | undefined;
  /** The user has named containerd's namespace k8s.io. */
  readonly isForKubernetes: boolean;
}

/** Returns the full names of the images, or a problem. */
export function* loadImages(
  host: CommandHost,
  process: Process,
  { path = '-', isForKubernetes }: LoadOrder,
): Task<readonly string[] | string> {
  const input = process.descriptors.get(0);
  const read = path === '-' ? undefined : process.files.readFile(toBytes(path));
  if (read?.ok === false) return `open ${path}: ${errorText(read.error).toLowerCase()}`;
  const images = yield* readImageArchive(
    read?.value ?? (input === undefined || input.isTerminal ? '' : yield* readAll(process, input)),
  );
  if (typeof images === 'string') return images;
  const named = images.flatMap(({ image, names }) => names.map((name) => ({ image, name })));
  for (const each of named) {
    const answer = yield* askRuntime(host, { op: 'load', ...each, isForKubernetes });
    if (!answer.ok) return answer.problem;
  }
  return named.length === 0 ? 'the archive has no image with a name' : named.map(({ name }) => name);
}
