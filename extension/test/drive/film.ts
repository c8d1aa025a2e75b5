// Takes the frames of a moving picture: one at each state, or all that the browser paints. Each part gets a fixed length,
// so that the film is the same on a slow computer.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { barButton } from './cluster-page.ts';
import { untilDrawn } from './drawn.ts';
import type { VscodeWindow } from './vscode-window.ts';

/** NAME.txt lists the frames for ffmpeg. */
export class Film {
  readonly #vscode: VscodeWindow;
  readonly #name: string;
  readonly #entries: string[] = [];

  constructor(vscode: VscodeWindow, name: string) {
    this.#vscode = vscode;
    this.#name = name;
  }

  async frame(seconds: number): Promise<void> {
    const name = `${this.#name}-${this.#entries.length}`;
    await takePicture(this.#vscode, name);
    this.#add(name, seconds);
  }

  /** Records all that moves while `act` runs, and fits it into that many seconds. */
  async record(seconds: number, act: () => Promise<unknown>): Promise<void> {
    const { page, screenshots } = this.#vscode;
    const browser = await page.context().newCDPSession(page);
    const frames: { readonly data: string; readonly atMs: number }[] = [];
    browser.on('Page.screencastFrame', ({ data, sessionId, metadata: { timestamp = 0 } }) => {
      frames.push({ data, atMs: timestamp * 1000 });
      void browser.send('Page.screencastFrameAck', { sessionId });
    });
    await browser.send('Page.startScreencast', { format: 'png' });
    await act();
    await browser.send('Page.stopScreencast');
    const endMs = Date.now();
    frames.sort((a, b) => a.atMs - b.atMs);
    const pace = seconds / (endMs - (frames[0]?.atMs ?? 0));
    for (const [index, { data, atMs }] of frames.entries()) {
      const name = `${this.#name}-${this.#entries.length}`;
      writeFileSync(path.join(screenshots, `${name}.png`), data, 'base64');
      this.#add(name, ((frames[index + 1]?.atMs ?? endMs) - atMs) * pace);
    }
  }

  #add(name: string, seconds: number): void {
    // Without a rate of its own, a picture would last at least 40 ms.
    this.#entries.push(`file ${name}.png\noption framerate 1000\nduration ${seconds.toFixed(3)}\n`);
    // ffmpeg ignores the duration of the last file.
    writeFileSync(
      path.join(this.#vscode.screenshots, `${this.#name}.txt`),
      `${this.#entries.join('')}file ${name}.png\noption framerate 1000\n`,
    );
  }

  /** Screenshots have no mouse pointer, so a ring marks the button before the click. */
  async click(button: Locator, seconds: number): Promise<void> {
    await this.point(button, seconds);
    await button.click();
  }

  /** Shows that ring, but leaves the click to the caller. */
  async point(button: Locator, seconds: number): Promise<void> {
    await button.scrollIntoViewIfNeeded();
    await this.frame(seconds);
    await button.evaluate(
      ({ style }) => void Object.assign(style, { outline: '3px solid #f9c74f', outlineOffset: '2px' }),
    );
    await this.frame(0.6);
    await button.evaluate(({ style }) => void Object.assign(style, { outline: '', outlineOffset: '' }));
  }

  /** Takes a frame at each step of the paused replay. */
  async replay(cluster: Frame, seconds: number): Promise<void> {
    const steps = Number(await cluster.locator('.step-track').getAttribute('data-steps'));
    await cluster.locator('.time-bar .step[data-number="1"]').click();
    for (let step = 1; step <= steps; step++) {
      if (step > 1) await barButton(cluster, 'Next').click();
      await cluster.locator(`.card[data-number="${step}"]`).waitFor();
      // The pods of a step arrive after its card.
      await cluster.waitForFunction(() => {
        const view = document.querySelector<
          Element & { store: { state: Record<'cursor' | 'goal', { timeUs?: number }> } }
        >('kl-cluster-view');
        return view?.store.state.cursor.timeUs === view?.store.state.goal.timeUs;
      });
      await this.frame(seconds);
    }
  }
}

export async function takePicture({ page, shoot }: VscodeWindow, name: string): Promise<void> {
  // Nothing in the middle of the activity bar has a tooltip.
  await page.mouse.move(20, 450);
  await untilDrawn(page);
  await shoot(name);
}
