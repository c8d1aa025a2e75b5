// The file in which a data folder remembers its first start: the version of the program, and the variables that count
// only then.
// Simplified: real programs keep both in their own formats.
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { settingsForEarlierData } from '../../../../migrations/data-folders.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import type { Files } from '../../../../unix/files/files.ts';
import type { Bytes, Process } from '../../../../unix/program.ts';
import type { ImageData } from '../../images/conditions/condition-types.ts';
import { resolvePath } from '../../images/conditions/start-paths.ts';
import type { ImageDefinition } from '../../images/image-definition.ts';
import { makeFolders } from '../../make-folders.ts';

export interface FirstStart {
  readonly version: string;
  readonly variables: Readonly<Record<string, string>>;
}

const FILE = 'kubelab-setup.json';

export function readFirstStart(files: Files, folder: string): FirstStart | undefined {
  const content = files.readFile(toBytes(`${folder}/${FILE}`));
  try {
    const value: unknown = content.ok ? JSON.parse(toText(content.value)) : undefined;
    if (!isPlainObject(value) || typeof value['version'] !== 'string' || !isPlainObject(value['variables']))
      return undefined;
    const variables = Object.entries(value['variables']).map(([name, text]) => [name, String(text)] as const);
    return { version: value['version'], variables: Object.fromEntries(variables) };
  } catch {
    return undefined;
  }
}

export function writeFirstStart(files: Files, folder: string, first: FirstStart): void {
  files.writeFile(toBytes(`${folder}/${FILE}`), toBytes(JSON.stringify(first)));
}

/** Whether a simulated server has used the folder. */
export function isSetUp(files: Files, folder: string): boolean {
  return namesIn(files, folder).some((name) => /^kubelab-\w+\.json$/.test(name));
}

export function namesIn(files: Files, folder: string): readonly string[] {
  const names = files.list(toBytes(folder));
  return names.ok ? names.value.map(toText) : [];
}

/**
 * Prepares the data folder of a server, and changes its variables to fit the data there. Returns further options for
 * the server.
 */
export function openDataFolder(process: Process, image: ImageDefinition): readonly Bytes[] {
  const { files, environment, argv, folder: workingDir } = process;
  const variable = (name: string): string => toText(environment.get(name) ?? '');
  const folder = resolvePath('{data}', image, { options: argv.map(toText), variable, workingDir });
  const { variables, options } = settingsForEarlierData(image, folder, (path) => namesIn(files, path));
  for (const [name, value] of Object.entries(variables)) environment.set(name, toBytes(value));
  if (folder !== undefined && image.data !== undefined) restoreFirstStart(process, folder, image.data);
  return options.map(toBytes);
}

/** Gives a server the variables of the first start on its data folder, in place of those of its pod. */
function restoreFirstStart({ files, environment }: Process, folder: string, data: ImageData): void {
  makeFolders(files, toBytes(folder));
  const first = readFirstStart(files, folder);
  if (first === undefined) return;
  for (const name of data.setOnce) {
    const value = first.variables[name];
    if (value === undefined) environment.delete(name);
    else environment.set(name, toBytes(value));
  }
}
