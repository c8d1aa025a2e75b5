// Asks the user to save a file that the browser cannot download, and to drop it on the page.
import { html, type TemplateResult } from 'lit';
import type { WantedFile } from '../../downloads/saved-file.ts';
import { chooseFiles } from '../files/transfers.ts';
import { cancelOnControlC, showDialog } from './dialog.ts';

export async function askForFile(wanted: WantedFile): Promise<Uint8Array | undefined> {
  let error = '';
  let take: (files: readonly File[]) => Promise<void>;
  const content = (close: (bytes?: Uint8Array) => void, redraw: () => void): TemplateResult => {
    take = async (files) => {
      const read = await readOne(files, wanted);
      if (typeof read !== 'string') return close(read);
      error = read;
      redraw();
    };
    const choose = (): void => void chooseFiles({}).then((files) => (files.length === 0 ? undefined : take(files)));
    return html`<p id="question-detail">${wanted.problem}</p>
      <p><a href=${wanted.link} target="_blank" rel="noopener noreferrer">Open the file in a new tab</a>, save it, and drop it below.
        The command continues with your copy, and uses it again next time.</p>
      ${window.parent === window ? '' : html`<p>If this site blocks new tabs, copy the address: ${wanted.link}</p>`}
      <div class="file-drop">Drop the saved file here<p class="invalid" role="alert">${error}</p></div>
      <div class="buttons" @keydown=${cancelOnControlC(close)}>
        <button class="button" aria-describedby="question-detail" autofocus @click=${() => close()}>Cancel</button>
        <button class="button primary" @click=${choose}>Choose File…</button>
      </div>`;
  };
  // The whole window takes the file, because the browser would otherwise leave the page to show it.
  const listening = new AbortController();
  const onDrag = (event: DragEvent): void => {
    event.preventDefault();
    if (event.type === 'drop') void take([...(event.dataTransfer?.files ?? [])]);
  };
  for (const type of ['dragover', 'drop'] as const) addEventListener(type, onDrag, { signal: listening.signal });
  return showDialog('The browser cannot download this file', content).finally(() => listening.abort());
}

/** A text says what is wrong. */
async function readOne(
  [file, other]: readonly File[],
  { maxMegabytes, check }: WantedFile,
): Promise<Uint8Array | string> {
  if (file === undefined || other !== undefined) return 'Drop exactly one file from your computer.';
  if (file.size > maxMegabytes * 1e6) return `${file.name} is larger than ${maxMegabytes} MB.`;
  const buffer = await file.arrayBuffer().catch(() => undefined);
  const checked = buffer === undefined ? 'is a folder, or cannot be read' : await check(new Uint8Array(buffer));
  return typeof checked === 'string' ? `${file.name} ${checked}. Save the file from the link above.` : checked;
}
