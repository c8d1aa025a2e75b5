// Asks the user to save a file that the browser cannot download, and to drop it on the page.
import { html, type TemplateResult } from 'lit';
import { chooseFiles } from '../files/transfers.ts';
import { cancelOnControlC, showDialog } from './dialog.ts';

/** `url` begins with https://. */
export async function askForFile(url: string, problem: string, maxMegabytes: number): Promise<Uint8Array | undefined> {
  let error = '';
  let take: (files: readonly File[]) => Promise<void>;
  const content = (close: (bytes?: Uint8Array) => void, redraw: () => void): TemplateResult => {
    take = async (files) => {
      const read = await readOne(files, maxMegabytes);
      if (typeof read !== 'string') return close(read);
      error = read;
      redraw();
    };
    const choose = (): void => void chooseFiles({}).then((files) => (files.length === 0 ? undefined : take(files)));
    return html`<p id="question-detail">${problem}</p>
      <p><a href=${new URL(url).href} target="_blank" rel="noopener noreferrer">Open the file in a new tab</a> and save it.
        The command continues with your copy, and uses it again next time.</p>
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
async function readOne([file, other]: readonly File[], maxMegabytes: number): Promise<Uint8Array | string> {
  if (file === undefined || other !== undefined) return 'Drop exactly one file from your computer.';
  if (file.size > maxMegabytes * 1e6) return `${file.name} is larger than ${maxMegabytes} MB.`;
  return file.arrayBuffer().then(
    (buffer) => new Uint8Array(buffer),
    () => `${file.name} is a folder, or cannot be read.`,
  );
}
