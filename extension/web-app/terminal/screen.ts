// The screen and keyboard of one terminal, with xterm.js: its colours, its size, and the keys that belong to the
// browser.
import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import type { Themes } from '../theme/themes.ts';
import { sequenceOf } from './browser-keys.ts';
import './terminal.css';

const inks = {
  red: 'charts-red',
  green: 'charts-green',
  yellow: 'charts-yellow',
  blue: 'textLink-foreground',
  magenta: 'charts-purple',
  foreground: 'foreground',
  cursor: 'foreground',
  background: 'editor-background',
  cursorAccent: 'editor-background',
};

export class Screen {
  readonly element = Object.assign(document.createElement('div'), { className: 'terminal-screen' });
  readonly terminal = new Terminal({
    scrollback: 5000,
    lineHeight: 1.15,
    minimumContrastRatio: 4.5,
    linkHandler: { activate: () => undefined },
  });
  readonly #fit = new FitAddon();
  readonly #sizes = new ResizeObserver(() => this.#resize());

  /** Call this when the element is in the document. */
  open(): void {
    Terminal.strings.promptLabel = 'Terminal. F6 or Shift+Tab leaves it. Press F1 to find the screen reader mode.';
    this.terminal.loadAddon(this.#fit);
    this.terminal.attachCustomKeyEventHandler((event) => this.#isForProgram(event));
    this.terminal.open(this.element);
    this.#resize();
    this.#sizes.observe(this.element);
  }

  paint({ current: { properties }, textPx }: Themes): void {
    const colours: ITheme = Object.fromEntries(
      Object.entries(inks).map(([ink, name]) => [ink, properties[`--vscode-${name}`]]),
    );
    this.terminal.options = {
      theme: { ...colours, selectionBackground: '#3794ff55' },
      fontFamily: properties['--vscode-editor-font-family'] ?? 'monospace',
      fontSize: textPx - 1,
    };
    this.#resize();
  }

  dispose(): void {
    this.#sizes.disconnect();
    this.terminal.dispose();
  }

  #resize(): void {
    if (this.element.offsetWidth > 0) this.#fit.fit();
  }

  #isForProgram(event: KeyboardEvent): boolean {
    const { ctrlKey, shiftKey, altKey, type } = event;
    const key = event.key.toLowerCase();
    if ((key === 'tab' && shiftKey) || ['f5', 'f11', 'f12'].includes(key)) return false;
    if (type !== 'keydown') return true;
    const sequence = sequenceOf(event);
    if (sequence !== undefined) {
      event.preventDefault();
      this.terminal.input(sequence);
      return false;
    }
    if (!ctrlKey || altKey) return true;
    // In vi, Ctrl+V selects a block.
    if (key === 'v') return !shiftKey && this.terminal.buffer.active.type === 'alternate';
    if (key !== 'c' || !(shiftKey || this.terminal.hasSelection())) return true;
    event.preventDefault();
    document.execCommand('copy');
    this.terminal.clearSelection();
    return false;
  }
}
