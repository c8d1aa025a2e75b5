// A project as a part of a progress file. Pure.
import { base64Of, isBase64, latinOfBase64 } from '../../../lab-cluster/base/text/base64.ts';
import { toByteArray } from '../../../lab-cluster/base/text/byte-text.ts';
import { isMap } from '../../../lab-cluster/clients/kubectl/values.ts';
import { contentProblem, createNameCheck, nameProblem } from '../../terminal/file-names.ts';
import { isStage, type Stage } from './project-notes.ts';

export interface ExportedProject extends Stage {
  readonly key: string;
  readonly name: string;
  readonly files: ReadonlyMap<string, Uint8Array>;
}

export interface ImportedProject extends ExportedProject {
  /** The paths of the files that this computer cannot have. */
  readonly skipped?: readonly string[];
}

export function projectData({ files, ...project }: ExportedProject): object {
  return { ...project, files: Object.fromEntries([...files].map(([path, bytes]) => [path, base64Of(bytes)])) };
}

/** Says why no computer may import this file. */
export function importProblem(path: string, text: string): string | undefined {
  return path.split('/').flatMap((each) => nameProblem(each, 'linux') ?? [])[0] ?? contentProblem(path, text);
}

/**
 * Returns the project, or what is wrong with it. The file may be a stranger's, and its names become real paths on
 * `platform`.
 */
export function readProject(data: unknown, platform: string): ImportedProject | string {
  if (!isMap(data)) return ' must be a map';
  const { key, name, files } = data;
  if (typeof key !== 'string' || !/^[\da-f]{8}$/.test(key)) return '.key must have 8 hexadecimal digits';
  if (typeof name !== 'string' || !/^[\w-]{1,200}$/.test(name) || nameProblem(name, 'win32') !== undefined)
    return '.name must be a folder name of letters, digits, - and _';
  if (!isStage(data)) return '.begun and .passed must be whole numbers from 0';
  if (!isMap(files)) return '.files must be a map';
  const content = new Map<string, Uint8Array>();
  const skipped: string[] = [];
  const check = createNameCheck(platform);
  for (const [path, encoded] of Object.entries(files)) {
    const field = `.files[${JSON.stringify(path)}]`;
    if (typeof encoded !== 'string' || !isBase64(encoded)) return `${field} must be in Base64`;
    const text = latinOfBase64(encoded);
    const problem = importProblem(path, text);
    if (problem !== undefined) return `${field} is not allowed: ${problem}`;
    if (platform === 'linux' || check(path, text) === undefined) content.set(path, toByteArray(text));
    else skipped.push(path);
  }
  return { key, name, begun: data.begun, passed: data.passed, files: content, skipped };
}
