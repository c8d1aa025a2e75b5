// The tab Files: the files of the playground or of a lesson, with their buttons and menus.
import { html, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icon } from '../../../webview/theme/icons.ts';
import { FileType, Uri } from '../values/api-values.ts';
import {
  addSample,
  createFile,
  deleteFile,
  downloadFile,
  type FileServices,
  renameFile,
  uploadFiles,
} from './file-actions.ts';
import './files-tab.css';
import { isWithin, menuKeys, nameOf, parentOf, WORKSPACE } from './paths.ts';
import { chooseFiles } from './transfers.ts';
import { attempt } from './workspace-host.ts';

export class FilesTab {
  readonly element = Object.assign(document.createElement('div'), { className: 'files-tab' });
  /** It is only as high as the buttons and the list. */
  readonly content = this.element.appendChild(document.createElement('div'));
  readonly #services: FileServices;
  readonly #collapsed = new Set<string>();
  #folder = WORKSPACE;
  #isOutdated = false;

  constructor(services: FileServices) {
    this.#services = services;
    services.files.saved.onDidChange(
      ({ change, path }) => change !== 'changed' && isWithin(this.#folder, path) && this.#update(),
    );
    services.editors.onDidChangeTabs(() => this.#update());
    this.element.addEventListener('dragover', (event) => event.preventDefault());
    this.element.addEventListener('drop', (event) => {
      event.preventDefault();
      attempt(services.host, () => uploadFiles(services, this.#folder, [...(event.dataTransfer?.files ?? [])]));
    });
    this.#update();
  }

  /** Undefined means the playground. */
  showFolder(uri: Uri | undefined): void {
    this.#folder = uri?.path ?? WORKSPACE;
    this.#update();
  }

  /** Each pasted manifest gets a new folder, because the files of one folder are drawn and applied together. */
  addPasted(text: string, name: string): Uri {
    const { saved } = this.#services.files;
    const path = `${saved.freePath(`${WORKSPACE}/pasted`)}/${name}`;
    saved.write(path, new TextEncoder().encode(text));
    return Uri.file(path);
  }

  #update(): void {
    if (!this.#isOutdated) queueMicrotask(() => this.#draw());
    this.#isOutdated = true;
  }

  #draw(): void {
    this.#isOutdated = false;
    const [services, folder] = [this.#services, this.#folder];
    const hadFocus = this.element.contains(document.activeElement);
    const button = (label: string, act: () => unknown) =>
      html`<button class="link" @click=${() => attempt(services.host, act)}>${label}</button>`;
    const paths = services.files.saved.pathsBelow(folder);
    render(
      html`<div class="file-tools">
          ${button('New file', () => createFile(services, folder))}
          ${button('Add a sample', () => addSample(services, folder))}
          ${button('Upload', async () => uploadFiles(services, folder, await chooseFiles({ multiple: true })))}
          ${button('Upload a folder', async () => uploadFiles(services, folder, await chooseFiles({ webkitdirectory: true })))}
        </div>
        ${paths.length === 0 ? html`<p>No files yet. Add a sample, or drop your own manifests here. They stay in this browser.</p>` : this.#list(folder, paths)}`,
      this.content,
    );
    // The row with the focus may be gone.
    if (hadFocus && !this.element.contains(document.activeElement)) this.element.querySelector('button')?.focus();
  }

  #list(folder: string, paths: readonly string[]): TemplateResult {
    const own = paths.filter((path) => parentOf(path) === folder);
    return html`<ul aria-label="Files in ${nameOf(folder)}">${repeat(own, String, (path) => this.#row(path, paths))}</ul>`;
  }

  #row(path: string, paths: readonly string[]): TemplateResult {
    const { host, files, editors } = this.#services;
    const name = nameOf(path);
    const isFolder = files.saved.stat(path).type === FileType.Directory;
    const isExpanded = isFolder && !this.#collapsed.has(path);
    const toggle = (): void => {
      if (!this.#collapsed.delete(path)) this.#collapsed.add(path);
      this.#update();
    };
    const open = (): void => attempt(host, () => editors.show(Uri.file(path)));
    const showMenu = (event: Event): void => {
      event.preventDefault();
      const keys = { ...menuKeys(Uri.file(path)), explorerResourceIsFolder: isFolder };
      const own = Object.entries({
        'Rename…': () => renameFile(this.#services, this.#folder, path),
        ...(!isFolder && { Download: () => downloadFile(this.#services, path) }),
        'Delete…': () => deleteFile(this.#services, path),
      }).map(([label, act]) => ({ label, run: () => attempt(host, act) }));
      host.showMenu('explorer/context', event.currentTarget as HTMLElement, keys, Uri.file(path), own);
    };
    return html`<li>
      <div class="file-row" @contextmenu=${showMenu}>
        ${
          isFolder
            ? html`<button class="file-name" aria-expanded=${isExpanded} @click=${toggle}>${icon(isExpanded ? 'down' : 'next')}<span>${name}</span></button>`
            : html`<button class="file-name" title=${path.slice(this.#folder.length + 1)} aria-current=${editors.active?.document.uri.path === path} @click=${open}>${icon('file')}<span>${name}</span></button>`
        }
        <button class="tool" aria-label="Actions for ${name}" aria-haspopup="menu" @click=${showMenu}>${icon('more')}</button>
      </div>
      ${isExpanded ? this.#list(path, paths) : ''}
    </li>`;
  }
}
