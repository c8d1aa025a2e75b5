// Determines the role of a file from the files around it: part of a Helm chart, or a patch or configuration of a
// kustomization.
import { isMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';

/**
 * `manifest`: complete objects, if it has any. `template`: Helm renders it first. `patch`: contains only changed
 * fields. `configuration`: belongs to a tool, even if it looks like a manifest. `rendered`: the output of a chart or an
 * overlay, all of which goes to the API server.
 */
export type FileRole = 'manifest' | 'template' | 'patch' | 'configuration' | 'rendered';

/** Reads a text file. Returns undefined if the file does not exist. */
export type ReadFile = (path: string) => string | undefined;

/** The number of parent folders to search for a chart or a kustomization. */
export const MAX_FOLDERS = 8;

export const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Fields of a kustomization that name files, with the role of these files. Items are paths, or maps with a `path`. */
const FILE_FIELDS: readonly (readonly [field: string, role: FileRole])[] = [
  ['patches', 'patch'],
  ['patchesStrategicMerge', 'patch'],
  ['patchesJson6902', 'patch'],
  ['configurations', 'configuration'],
  ['generators', 'configuration'],
  ['transformers', 'configuration'],
  ['validators', 'configuration'],
  ['replacements', 'configuration'],
];

/** `path` is absolute, with `/` between folders. */
export function roleOf(path: string, readFile: ReadFile): FileRole {
  const steps = path.split('/');
  for (let depth = 1; depth <= MAX_FOLDERS && depth < steps.length; depth++) {
    const folder = steps.slice(0, -depth).join('/');
    const inside = steps.slice(-depth);
    const named = roleInKustomization(folder, path, readFile);
    if (named !== undefined) return named;
    if (readFile(`${folder}/Chart.yaml`) !== undefined) return roleInChart(inside, () => readFile(path) ?? '');
  }
  return 'manifest';
}

export function roleInChart(inside: readonly string[], read: () => string): FileRole {
  const [first = ''] = inside;
  if (first === 'templates') return 'template';
  if (inside.length > 1 && first !== 'ci') return 'manifest';
  // Values can have any name and any keys. A manifest beside them has all keys of an object.
  const text = /values/i.test(inside.at(-1) ?? '') ? '' : read();
  return [/^apiVersion:/m, /^kind:/m, /^metadata:/m].every((key) => key.test(text)) ? 'manifest' : 'configuration';
}

function roleInKustomization(folder: string, path: string, readFile: ReadFile): FileRole | undefined {
  for (const name of KUSTOMIZATIONS) {
    const text = readFile(`${folder}/${name}`);
    const read = text === undefined ? undefined : readDocument(text);
    if (read?.ok !== true) continue;
    for (const [field, role] of FILE_FIELDS) {
      const entries = valueAt(read.value, [field]);
      if (!Array.isArray(entries)) continue;
      if (entries.some((entry: unknown) => isNamed(folder, path, isMap(entry) ? stringAt(entry, 'path') : entry)))
        return role;
    }
  }
  return undefined;
}

function isNamed(folder: string, path: string, entry: unknown): boolean {
  if (typeof entry !== 'string' || entry.includes('\n')) return false;
  const named = resolved(`${folder}/${entry}`);
  // A generator may be a folder with its own kustomization.
  return named === path || path.startsWith(`${named}/`);
}

/** Without the steps `.` and `..`. */
export function resolved(path: string): string {
  const steps: string[] = [];
  for (const step of path.split('/')) {
    if (step === '..') steps.pop();
    else if (step !== '.') steps.push(step);
  }
  return steps.join('/');
}
