// Creates a workspace with a copy of the samples, so that the originals do not change.
import { cpSync, existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { samples } from './paths.mjs';

/** `parent` is an existing folder, by default a new temporary one. */
export function copySamples(parent = mkdtempSync(path.join(tmpdir(), 'kubelab-workspace-'))) {
  const folder = path.join(parent, 'kubernetes-samples');
  if (!existsSync(samples)) throw new Error(`The samples are missing in ${samples}`);
  cpSync(samples, folder, { recursive: true });
  return folder;
}
