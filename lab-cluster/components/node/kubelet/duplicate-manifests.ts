// Records which files of a node define the same static pod. A real kubelet runs one of them without a word, so only
// `why` can tell the user about the others.
import type { Machine } from '../../../base/sim/machine.ts';

const SLOT = 'duplicate static pod manifests';

export interface DuplicateManifests {
  /** `namespace/name` of the pod. */
  readonly pod: string;
  /** The path of the file whose pod runs. */
  readonly used: string;
  readonly ignored: readonly string[];
}

/**
 * The kubelet reads its folder in the order of the names, into a store that has one entry for each pod. So the last
 * file wins, and that's usually the backup. Models extractFromDir and replaceStore in pkg/kubelet/config/file.go.
 */
export function findDuplicates(
  files: readonly { readonly path: string; readonly pod: string }[],
): readonly DuplicateManifests[] {
  const paths = new Map<string, readonly string[]>();
  for (const { path, pod } of files) paths.set(pod, [...(paths.get(pod) ?? []), path].sort());
  return [...paths]
    .filter(([, all]) => all.length > 1)
    .map(([pod, all]) => ({ pod, used: all.at(-1) ?? '', ignored: all.slice(0, -1) }));
}

export function recordDuplicates({ kernel }: Machine, duplicates: readonly DuplicateManifests[]): void {
  if (duplicates.length === 0) kernel.delete(SLOT);
  else kernel.set(SLOT, duplicates);
}

/** What the machine's kubelet found when it last read its folder. `pod` is `namespace/name`. */
export function duplicatesOf({ kernel }: Machine, pod: string): DuplicateManifests | undefined {
  return (kernel.get(SLOT) as readonly DuplicateManifests[] | undefined)?.find((each) => each.pod === pod);
}
