// Builds a kustomization whose files are given as texts, for programs that have no file system.
import { filesOf } from '../../../unix/files/volume-files.ts';
import { Volume } from '../../../unix/files/volume.ts';
import { writeText } from '../cli/files.ts';
import { kustomized } from './build.ts';

/** `texts` maps relative paths to contents. Throws a KubectlError if the build fails. */
export function kustomizeFiles(texts: Readonly<Record<string, string>>, folder: string): string {
  const process = { files: filesOf(new Volume(), { nowS: 0 }), environment: new Map<string, string>() };
  for (const [path, text] of Object.entries(texts)) writeText(process, `/${path}`, text);
  return kustomized(process, `/${folder}`);
}
