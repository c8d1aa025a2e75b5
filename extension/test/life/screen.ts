// Reads and operates one window with scripts, so that the same steps run in VS Code and in all three browser engines.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../drive/workbench-actions.ts';
import { TIMEOUT_MS } from '../web-app/driver.ts';

/** The window itself, or one of our pages in it. */
export type View = 'window' | 'home' | 'lesson' | 'exam';

/** A profile on the disk. */
export interface Profile {
  /** Starts the program if it does not run. */
  openWindow(): Promise<Screen>;
  quit(): Promise<void>;
}

let commands = 0;

export abstract class Screen {
  /** Rejects while the view is hidden or still loads. */
  abstract evaluate<T>(view: View, expression: string): Promise<T>;
  abstract openHome(page: 'Home' | 'Paths' | 'Exams' | 'Teach'): Promise<void>;
  /** Returns to the lesson, exam or playground that Home covers. */
  abstract leaveHome(to: 'step' | 'playground'): Promise<void>;
  abstract openPlayground(): Promise<void>;
  /** The text of the file that `start` saves. */
  abstract savedFile(start: () => Promise<void>): Promise<string>;
  abstract warnings(): Promise<readonly string[]>;
  abstract reload(): Promise<void>;
  abstract close(): Promise<void>;

  /** Calls `use` in the page with the visible elements that match. Undefined while the view is missing. */
  withElements<T>(
    view: View,
    css: string,
    use: (found: HTMLElement[], text: string) => T,
    text = '',
  ): Promise<T | undefined> {
    const found = `[...document.querySelectorAll(${JSON.stringify(css)})].filter((element) => element.getClientRects().length > 0)`;
    return this.evaluate<T>(view, `(${String(use)})(${found}, ${JSON.stringify(text)})`).catch(() => undefined);
  }

  async texts(view: View, css: string): Promise<readonly string[]> {
    const texts = await this.withElements(view, css, (found) => found.map(({ textContent }) => textContent ?? ''));
    return (texts ?? []).map((text) => text.replace(/\s+/g, ' ').trim());
  }

  async see(view: View, css: string, wanted: string | RegExp = ''): Promise<string> {
    const matches = (text: string): boolean => (typeof wanted === 'string' ? text.includes(wanted) : wanted.test(text));
    const read = (): Promise<readonly string[]> => this.texts(view, css);
    return (
      (await this.#until(`${view}: ${css} with "${wanted}"`, read, (texts) => texts.some(matches))).find(matches) ?? ''
    );
  }

  /** Waits for the element, and repeats `use` until it returns true. */
  async use(view: View, css: string, use: (found: HTMLElement[], text: string) => boolean, text = ''): Promise<void> {
    await this.#until(
      `${view}: ${css} for "${text.slice(0, 80)}"`,
      () => this.withElements(view, css, use, text),
      Boolean,
    );
  }

  click(view: View, css: string, text = ''): Promise<void> {
    const click = (found: HTMLElement[], part: string): boolean => {
      const element = found.find(
        (each) => each.textContent?.includes(part) && !each.closest(':disabled, main[aria-busy=true]'),
      );
      element?.click();
      return element !== undefined;
    };
    return this.use(view, css, click, text);
  }

  fill(view: View, css: string, text: string): Promise<void> {
    const fill = ([input]: HTMLElement[], value: string): boolean =>
      input !== undefined && Object.assign(input, { value }).dispatchEvent(new Event('input', { bubbles: true }));
    return this.use(view, css, fill, text);
  }

  /** Types a script at the prompt that has this word. Returns the words of its output. */
  async run(prompt: string, script: string): Promise<readonly string[]> {
    const mark = `=${++commands}=`;
    await this.see('window', '.xterm-rows', new RegExp(`${prompt}( \\S+)? \\$$`));
    for (const line of `out=$(${script}); clear; echo "${mark}"$out"${mark}" | tr ' ' ,`.split('\n'))
      await this.use('window', '.xterm', pasteLine, `${prompt}\n${line}`);
    const text = await this.see('window', '.xterm-rows', new RegExp(`${mark}(?!")\\S*${mark}.*\\$$`));
    return (text.split(mark).at(-2) ?? '').split(',').filter(Boolean);
  }

  /** A warning ends the wait, because it tells more than a timeout. */
  #until<T>(what: string, read: () => Promise<T>, isExpected: (value: T) => boolean): Promise<T> {
    let reads = 0;
    const readOrFail = async (): Promise<T> => {
      // Frequent reads would slow down a page that is busy.
      await sleep(Math.min(reads * 30, 400));
      if (++reads % 10 === 0) await this.expectNoWarning();
      return read();
    };
    return until(what, readOrFail, isExpected, TIMEOUT_MS);
  }

  async expectNoWarning(): Promise<void> {
    const [warning] = await this.warnings();
    if (warning !== undefined) throw new Error(`the window warns: ${warning}`);
  }
}

/** VS Code may show several terminals, so `text` has a prompt before the line. */
function pasteLine(terminals: HTMLElement[], text: string): boolean {
  const [prompt = '', line] = text.split('\n');
  const input = (terminals.find(({ textContent }) => textContent?.includes(prompt)) ?? terminals[0])?.querySelector(
    'textarea',
  );
  input?.dispatchEvent(Object.assign(new Event('paste'), { clipboardData: { getData: () => line } }));
  input?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 13 }));
  return input !== undefined;
}
