// The output channel of the extension, as a tab beside the terminals.
import type * as api from 'vscode';
import type { Pane, Tab } from '../frame/pane.ts';

const MAX_LINES = 5000;

export function createOutput(
  pane: Pane,
): Pick<api.OutputChannel, 'appendLine' | 'dispose'> & { show(preserveFocus?: boolean): void } {
  const element = Object.assign(document.createElement('pre'), { className: 'output', tabIndex: 0 });
  const close = (): void => pane.remove(tab);
  const tab: Tab = { label: 'Output', rank: 1, element, close, focus: () => element.focus() };
  return {
    appendLine(line) {
      const isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < 4;
      element.append(`${line}\n`);
      if (element.childNodes.length > MAX_LINES) element.firstChild?.remove();
      if (isAtEnd) element.scrollTop = element.scrollHeight;
    },
    show(preserveFocus = false) {
      pane.show(tab, { preserveFocus });
      element.scrollTop = element.scrollHeight;
    },
    dispose: close,
  };
}
