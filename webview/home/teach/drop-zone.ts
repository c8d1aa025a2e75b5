// Takes the files that a teacher drops or chooses, and passes their content to the host.
import { html, type TemplateResult } from 'lit';
import type { HomeContext } from '../frame/context.ts';
import { chosenFiles, droppedFiles, type Found, readFiles } from './given-files.ts';

/**
 * Chromium lets no sandboxed frame list a dropped folder. A field for folders may, so one covers the page during a
 * drag.
 */
const needsField = (): boolean => origin === 'null' && navigator.userAgent.includes('Chrome/');

/** All of `content` takes dropped files. */
export function dropTarget(context: HomeContext, content: TemplateResult): TemplateResult {
  const handle = (event: DragEvent): void => {
    const { classList } = event.currentTarget as Element;
    const isOnField = (event.target as Element).matches('.folder-target');
    const items = Array.from(event.dataTransfer?.items ?? []);
    // VS Code would take the drag over, and open the files in editors.
    event.stopPropagation();
    if (event.type === 'dragover') classList.add('is-dragged');
    // The field must still be there after this event.
    if (event.type === 'drop' || (event.type === 'dragleave' && isOnField))
      setTimeout(() => classList.remove('is-dragged'));
    const mayBeFolder =
      items.length === 1 && (event.type !== 'drop' || items[0]?.webkitGetAsEntry()?.isDirectory === true);
    if (isOnField && mayBeFolder && needsField()) return;
    event.preventDefault();
    if (event.type === 'drop') void droppedFiles(items).then((found) => add(context, found));
  };
  // A drag can end without an event for the field.
  const end = (event: Event): void => (event.currentTarget as Element).classList.remove('is-dragged');
  return html`<div class="teach" @dragenter=${handle} @dragover=${handle} @dragleave=${handle} @drop=${handle} @mousemove=${end}>${content}
    <input class="folder-target" type="file" webkitdirectory aria-label="Dropped folder" @change=${addChosen(context)}></div>`;
}

export function fileChooser(context: HomeContext): TemplateResult {
  const change = addChosen(context);
  return html`<label class="link chooser">choose files<input class="screen-reader" type="file" multiple @change=${change}></label> or
    <label class="link chooser">choose a folder<input class="screen-reader" type="file" webkitdirectory @change=${change}></label>`;
}

export function privacyNote({ state }: HomeContext): string {
  return `Nothing is uploaded.${state.host === 'vscode' ? ' Hold Shift while you drop.' : ''}`;
}

function add({ send }: HomeContext, found: readonly Found[]): Promise<void> {
  return readFiles(found, send);
}

function addChosen(context: HomeContext): (event: Event) => void {
  return ({ target }) => {
    const input = target as HTMLInputElement;
    void add(context, chosenFiles(Array.from(input.files ?? [])));
    input.value = '';
  };
}
