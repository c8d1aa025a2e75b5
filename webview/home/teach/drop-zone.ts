// Reads the files that a teacher drops or chooses, and passes their texts to the host. Nothing leaves the computer.
import { html, type TemplateResult } from 'lit';
import { decodeText } from '../../../lab-cluster/base/text/file-text.ts';
import type { GivenFile } from '../../../lab-cluster/features/hand-in/class/class-types.ts';
import { HAND_IN_LIMITS, TOO_LARGE } from '../../../lab-cluster/features/hand-in/class/file-limits.ts';
import type { HomeContext } from '../frame/context.ts';

const UNREADABLE = 'The file cannot be read. If it is a folder, add the files in it.';

/** All of `content` takes dropped files. */
export function dropTarget(context: HomeContext, content: TemplateResult): TemplateResult {
  const handle = (event: DragEvent): void => {
    event.preventDefault();
    // VS Code would take the drag over, and open the files in editors.
    event.stopPropagation();
    (event.currentTarget as Element).classList.toggle('is-dragged', event.type === 'dragover');
    if (event.type === 'drop') void add(context, Array.from(event.dataTransfer?.files ?? []));
  };
  return html`<div class="teach" @dragenter=${handle} @dragover=${handle} @dragleave=${handle} @drop=${handle}>${content}</div>`;
}

export function fileChooser(context: HomeContext): TemplateResult {
  const change = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    void add(context, Array.from(input.files ?? []));
    input.value = '';
  };
  return html`<label class="link chooser">choose files<input class="screen-reader" type="file" multiple @change=${change}></label>`;
}

export function privacyNote({ state }: HomeContext): string {
  return `Nothing is uploaded.${state.host === 'vscode' ? ' Hold Shift while you drop.' : ''}`;
}

async function add({ send }: HomeContext, files: readonly File[]): Promise<void> {
  for (const file of files) send({ type: 'teach', action: 'add', given: await read(file) });
}

async function read(file: File): Promise<GivenFile> {
  if (file.size > HAND_IN_LIMITS.bytes) return { file: file.name, problem: TOO_LARGE };
  try {
    return { file: file.name, text: decodeText(new Uint8Array(await file.arrayBuffer())) };
  } catch {
    return { file: file.name, problem: UNREADABLE };
  }
}
