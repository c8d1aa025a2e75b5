// Moves files between the page and the user's computer.
import { isLeftOut } from '../../terminal/file-names.ts';

/** A full download cache fits. */
const MAX_UPLOAD_MIB = 96;
const MAX_UPLOADED_FILES = 500;
const DOWNLOAD_MS = 60_000;

export function download(name: string, bytes: Uint8Array): void {
  const href = URL.createObjectURL(new Blob([bytes.slice()], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
}

/** Opens the browser's dialog. The result is empty if the user cancels. */
export function chooseFiles(
  options: Partial<Pick<HTMLInputElement, 'accept' | 'multiple' | 'webkitdirectory'>>,
): Promise<readonly File[]> {
  const input = Object.assign(document.createElement('input'), { type: 'file', hidden: true }, options);
  document.body.append(input);
  return new Promise((resolve) => {
    input.onchange = input.oncancel = () => {
      input.remove();
      resolve([...(input.files ?? [])]);
    };
    input.click();
  });
}

/** The names begin with that of a chosen folder. As in the terminal, folders such as `.git` are left out. */
export function nameUploads(chosen: readonly File[]): readonly { readonly file: File; readonly name: string }[] {
  const named = chosen
    .map((file) => ({ file, name: file.webkitRelativePath || file.name }))
    .filter(({ name }) => !name.split('/').some(isLeftOut));
  if (named.length > MAX_UPLOADED_FILES)
    throw new Error(`You can upload at most ${MAX_UPLOADED_FILES} files at once, not ${named.length}.`);
  return named;
}

export async function readUpload(file: File, maxMib = MAX_UPLOAD_MIB): Promise<Uint8Array> {
  if (file.size > maxMib * 2 ** 20)
    throw new Error(`${file.name} is too large. A file can have at most ${maxMib} MiB.`);
  return new Uint8Array(await file.arrayBuffer());
}
