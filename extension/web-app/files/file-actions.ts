// What the user does in the tab Files: create, rename, delete, upload and download files, and add samples.
import { shownText } from '../../../lab-cluster/base/text/file-text.ts';
import { COMPOSE_NAME } from '../../../lab-cluster/manifests/project/compose/compose-files.ts';
import { nameProblem } from '../../terminal/file-names.ts';
import type { Editors } from '../editor/editors.ts';
import { FileType, Uri } from '../values/api-values.ts';
import type { Documents } from './documents.ts';
import type { FileSystem } from './file-system.ts';
import { isWithin, languageOf, nameOf, parentOf } from './paths.ts';
import { shippedFiles } from './shipped-files.ts';
import { download, nameUploads, readUpload } from './transfers.ts';
import type { WorkspaceHost } from './workspace-host.ts';

const MAX_NAME_LENGTH = 200;
const MAX_FILE_MIB = 4;
const SAMPLE_FOLDER = 'walkthroughs/samples';

/** The file or folder of each sample, and in a folder the file that opens. */
const SAMPLES: Readonly<Record<string, readonly [source: string, first?: string]>> = {
  'A Deployment with its Service': ['first-app.yaml'],
  'The same, ready for production': ['production-app.yaml'],
  'A Deployment with a typo': ['deployment.yaml'],
  'A single pod': ['pod.yaml'],
  'An application in its own namespace': ['my-app.yaml'],
  'An Ingress controller': ['traefik.yaml'],
  'GPUs and their driver': ['devices/gpu-pods.yaml', 'devices/gpu-driver.yaml'],
  'A metrics adapter for autoscalers': ['metrics-adapter.yaml'],
  'A Helm chart': ['charts/greeter', 'values.yaml'],
  'A base with overlays for Kustomize': ['overlays', 'prod/kustomization.yaml'],
};

export interface FileServices {
  readonly host: WorkspaceHost;
  readonly files: FileSystem;
  readonly documents: Documents;
  readonly editors: Editors;
}

export async function createFile({ host, files, editors }: FileServices, folder: string): Promise<void> {
  const name = await host.showInputBox({
    title: 'New file',
    prompt: 'File name. A name such as base/web.yaml also creates the folder.',
    value: nameOf(files.saved.freePath(`${folder}/app.yaml`)),
    validateInput: (typed) => newNameProblem(files, folder, typed.trim()),
  });
  if (name === undefined) return;
  const path = files.saved.freePath(`${folder}/${name.trim()}`);
  files.saved.write(path, new Uint8Array());
  await editors.show(Uri.file(path), { preview: false });
}

export async function renameFile(
  { host, files, documents, editors }: FileServices,
  folder: string,
  path: string,
): Promise<void> {
  const value = path.slice(folder.length + 1);
  const validateInput = (typed: string) =>
    typed.trim() === value ? undefined : newNameProblem(files, folder, typed.trim());
  const name = await host.showInputBox({ title: `Rename ${nameOf(path)}`, prompt: 'New name', value, validateInput });
  if (name === undefined) return;
  const [shown, target] = [editors.active?.document.uri.path ?? '', `${folder}/${name.trim()}`];
  documents.saveFiles();
  files.saved.rename(path, target);
  files.renames.fire({ files: [{ oldUri: Uri.file(path), newUri: Uri.file(target) }] });
  if (isWithin(path, shown))
    await editors.show(Uri.file(target + shown.slice(path.length)), { preview: false, preserveFocus: true });
}

export async function deleteFile({ host, files }: FileServices, path: string): Promise<void> {
  const what =
    files.saved.stat(path).type === FileType.File ? nameOf(path) : `the folder ${nameOf(path)} with all its files`;
  const question = `Delete ${what}? This cannot be undone. Objects in the cluster stay as they are.`;
  if (await host.confirm(question, 'Delete')) files.saved.delete(path, { recursive: true });
}

export function downloadFile({ files, documents }: FileServices, path: string): void {
  documents.saveFiles();
  download(nameOf(path), files.saved.read(path));
}

/** Adds all files or none. */
export async function uploadFiles(
  { host, files, editors }: FileServices,
  folder: string,
  chosen: readonly File[],
): Promise<void> {
  const read = new Map<string, Uint8Array>();
  for (const { file, name } of nameUploads(chosen)) {
    const problem = pathProblem(files, folder, name);
    if (problem !== undefined) throw new Error(`${name} cannot be uploaded. ${problem}`);
    read.set(`${folder}/${name}`, await readUpload(file, MAX_FILE_MIB));
  }
  const replaced = [...read]
    .filter(([path, bytes]) => files.saved.has(path) && !files.hasContent(path, bytes))
    .map(([path]) => nameOf(path));
  const names = replaced.length > 3 ? `${replaced.length} files` : replaced.join(', ');
  if (replaced.length > 0 && !(await host.confirm(`The upload replaces ${names}.`, 'Replace'))) return;
  for (const [path, bytes] of read) files.saved.write(path, bytes);
  const first = [...read.keys()].map(Uri.file).find((uri) => languageOf(uri).endsWith('yaml'));
  if (first !== undefined) await editors.show(first, { preview: false });
  const hasManifests = [...read].some(
    ([path, bytes]) => /\.ya?ml$/.test(path) && shownText(bytes).includes('apiVersion'),
  );
  const compose = [...read.keys()].toSorted((a, b) => a.length - b.length).find((path) => COMPOSE_NAME.test(path));
  if (compose === undefined || hasManifests || files.saved.has(`${parentOf(compose)}/k8s`)) return;
  if (
    await host.confirm(`${nameOf(compose)} is a Compose file. Turn it into Kubernetes manifests?`, 'Create Manifests')
  )
    await host.executeCommand('kubelab.createFromCompose', Uri.file(compose));
}

/** A sample never replaces a file. If the user has changed an earlier copy, the new one gets a number. */
export async function addSample({ host, files, editors }: FileServices, folder: string): Promise<void> {
  const sample = SAMPLES[(await host.showQuickPick(Object.keys(SAMPLES), { title: 'Add a sample' })) ?? ''];
  if (sample === undefined) return;
  const [source, first = ''] = [`${SAMPLE_FOLDER}/${sample[0]}`, sample[1]];
  const paths = [...shippedFiles().sizes.keys()].filter((path) => isWithin(source, path));
  const read = await Promise.all(
    paths.map(async (path) => [path.slice(source.length), await shippedFiles().read(path)] as const),
  );
  const usual = `${folder}/${nameOf(source)}`;
  const target = read.every(([rest, bytes]) => files.hasContent(usual + rest, bytes))
    ? usual
    : files.saved.freePath(usual);
  for (const [rest, bytes] of read) files.saved.write(target + rest, bytes);
  await editors.show(Uri.file(`${target}/${first}`), { preview: false });
}

function newNameProblem(files: FileSystem, folder: string, name: string): string | undefined {
  return (
    pathProblem(files, folder, name) ?? (files.saved.has(`${folder}/${name}`) ? `${name} already exists.` : undefined)
  );
}

function pathProblem({ saved }: FileSystem, folder: string, name: string): string | undefined {
  if (name === '') return 'Type a name.';
  if (name.length > MAX_NAME_LENGTH) return `A name can have at most ${MAX_NAME_LENGTH} characters.`;
  const wrong = name.split('/').find((part) => nameProblem(part, 'linux') !== undefined);
  if (wrong === '') return 'A slash needs a name on both sides.';
  if (wrong !== undefined) return `A file or folder cannot be named “${wrong}”.`;
  const typeOf = (relative: string) => saved.has(`${folder}/${relative}`) && saved.stat(`${folder}/${relative}`).type;
  for (let parent = parentOf(name); parent !== ''; parent = parentOf(parent))
    if (typeOf(parent) === FileType.File) return `${parent} is a file, not a folder.`;
  return typeOf(name) === FileType.Directory ? `${name} is a folder.` : undefined;
}
