// Runs the kustomize within kubectl, for `-k` and `kubectl kustomize`.
import type { Task } from '../../../base/sim/sim.ts';
import { loadDownloads } from '../../../components/network/downloads/load-downloads.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { loadKustomize } from './load-kustomize.ts';
import type { BuildSettings } from './program/build-folder.ts';

/** Returns the objects as YAML documents, unless the settings name an output. */
export function* kustomized({ process, release }: Context, folder: string, settings: BuildSettings = {}): Task<string> {
  const built = yield* loadKustomize().buildFolder(
    process,
    folder,
    { ...settings, version: release.has('Kustomize58') ? '5.8' : '5.7' },
    loadDownloads,
  );
  return built.ok ? built.text : fail(built.problem);
}
