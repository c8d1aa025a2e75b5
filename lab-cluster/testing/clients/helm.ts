// Finds and runs an unmodified helm.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import type { ServedLab } from '../fixtures/served-lab.ts';
import { type Ran, runKubectl } from './kubectl.ts';

/** Finds a helm of this major version in HELM_DIR or PATH. Undefined if there is none. */
export function findHelm(major: string): string | undefined {
  const folders = [process.env['HELM_DIR'], process.env['PATH']].flatMap((list) => list?.split(path.delimiter) ?? []);
  return folders.map((folder) => path.join(folder, 'helm')).find((file) => versionOf(file).startsWith(`v${major}.`));
}

function versionOf(file: string): string {
  try {
    return execFileSync(file, ['version', '--template', '{{.Version}}'], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
  } catch {
    return '';
  }
}

/** It gets folders of its own, and reaches only the served cluster. */
export function runRealHelm(binary: string, lab: ServedLab, args: readonly string[]): Promise<Ran> {
  const home = path.join(lab.dir, 'helm');
  const env = { HELM_CACHE_HOME: home, HELM_CONFIG_HOME: home, HELM_DATA_HOME: home };
  return runKubectl(binary, args, { kubeconfig: lab.kubeconfig, cacheDir: home, env });
}
