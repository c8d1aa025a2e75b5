// Chooses the colours of the page and its frames: those of the system, unless the user has switched. Forced colours
// always win.
import type * as api from 'vscode';
import { defaultTheme, type Theme } from '../../../webview/theme/default-themes.ts';
import { EventEmitter } from '../values/api-values.ts';

const CHOICE = 'page.theme';

export class Themes {
  readonly #memory: api.Memento;
  readonly #changes = new EventEmitter<void>();
  readonly #dark = matchMedia('(prefers-color-scheme: dark)');
  readonly #forced = matchMedia('(forced-colors: active)');
  readonly #contrast = matchMedia('(prefers-contrast: more)');
  readonly #large = matchMedia('(min-width: 1800px) and (min-height: 880px)');
  #applied: readonly string[] = [];

  readonly onChange = this.#changes.event;

  constructor(memory: api.Memento) {
    this.#memory = memory;
    // Chromium can skip the event of a query whose new value was already read. So these copies are never read.
    for (const { media } of [this.#dark, this.#forced, this.#contrast, this.#large])
      matchMedia(media).addEventListener('change', () => this.#apply());
    this.#apply();
  }

  get isDark(): boolean {
    const choice = this.#forced.matches ? undefined : this.#memory.get(CHOICE);
    return choice === undefined ? this.#dark.matches : choice === 'dark';
  }

  /** The size of running text. A large screen is often a projector. */
  get textPx(): number {
    return this.#large.matches ? 16 : 14;
  }

  get current(): Theme {
    const [dark, light] = this.#forced.matches || this.#contrast.matches ? ['hc', 'hclight'] : ['dark', 'light'];
    return defaultTheme(this.isDark ? dark : light);
  }

  /** After a switch back to the system's colours, the page follows the system again. */
  toggle(): void {
    const isDark = !this.isDark;
    void this.#memory.update(CHOICE, isDark === this.#dark.matches ? undefined : isDark ? 'dark' : 'light');
    this.#apply();
  }

  #apply(): void {
    const { kind, properties } = this.current;
    const { style, dataset } = document.documentElement;
    for (const name of this.#applied) style.removeProperty(name);
    for (const [name, value] of Object.entries(properties)) style.setProperty(name, value);
    style.setProperty('--vscode-editor-font-size', `${this.textPx - 1}px`);
    this.#applied = Object.keys(properties);
    dataset['theme'] = kind;
    this.#changes.fire();
  }
}
