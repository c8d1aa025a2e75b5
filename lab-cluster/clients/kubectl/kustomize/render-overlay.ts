// Builds a kustomization for the editor and the command.
import { filesOf } from '../../../unix/files/volume-files.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { Rendering, SourceFiles } from '../../rendering/rendering.ts';
import { caught } from '../cli/errors.ts';
import { writeText } from '../cli/files.ts';
import { kustomized } from './build.ts';

/** `folder` is absolute, and has the kustomization. */
export function renderOverlay(files: SourceFiles, folder: string): Rendering {
  const process = { files: filesOf(new Volume(), { nowS: 0 }), environment: new Map<string, string>() };
  const copy = (path: string): void => {
    for (const name of files.names(path) ?? []) copy(`${path}/${name}`);
    const text = files.text(path);
    if (text !== undefined) writeText(process, path, text);
  };
  copy(folder.split('/').slice(0, -2).join('/') || folder);
  const source = `${folder}/kustomization.yaml`;
  const origin = { place: { path: source, start: 0, end: 1 }, through: [], values: [] };
  try {
    const texts = kustomized(process, folder).split(/^---\n/m);
    return { documents: texts.map((text) => ({ text, source, originOf: () => origin })), failures: [], unknown: [] };
  } catch (error) {
    return { documents: [], failures: [{ message: caught(error).message, origin }], unknown: [] };
  }
}
