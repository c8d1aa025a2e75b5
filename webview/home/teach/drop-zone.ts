// Takes the files that a teacher drops or chooses, and passes their texts to the host.
import { html, type TemplateResult } from 'lit';
import type { HomeContext } from '../frame/context.ts';
import { chosenFiles, droppedFiles, type Found, readFiles } from './given-files.ts';

/** All of `content` takes dropped files. */
export function dropTarget(context: HomeContext, content: TemplateResult): TemplateResult {
  const handle = (event: DragEvent): void => {
    event.preventDefault();
    // VS Code would take the drag over, and open the files in editors.
    event.stopPropagation();
    (event.currentTarget as Element).classList.toggle('is-dragged', event.type === 'dragover');
    if (event.type === 'drop') void droppedFiles(Array.from(event.dataTransfer?.items ?? [])).then((found) => add(context, found));
  };
  return html`<div class="teach" @dragenter=${handle} @dragover=${handle} @dragleave=${handle} @drop=${handle}>${content}</div>`;
}

export function fileChooser(context: HomeContext): TemplateResult {
  const change = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    void add(context, chosenFiles(Array.from(input.files ?? [])));
    input.value = '';
  };
  return html`<label class="link chooser">choose files<input class="screen-reader" type="file" multiple @change=${change}></label> or
    <label class="link chooser">choose a folder<input class="screen-reader" type="file" webkitdirectory @change=${change}></label>`;
}

export function privacyNote({ state }: HomeContext): string {
  return `Nothing is uploaded.${state.host === 'vscode' ? ' Hold Shift while you drop.' : ''}`;
}

function add({ send }: HomeContext, found: readonly Found[]): Promise<void> {
  return readFiles(found, (given) => send({ type: 'teach', action: 'add', given }));
}
