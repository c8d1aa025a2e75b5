// The commands and keys that only the page has: the list of commands on F1, the areas on F6, settings and colours.
import { html, render } from 'lit';
import { icon } from '../../../webview/theme/icons.ts';
import type { App } from '../../app.ts';
import { pickCommand } from '../../commands/palette/pickers.ts';
import { pickFromSearch } from '../../manual/search-picker.ts';
import { lessonsViewId } from '../../window/registry.ts';
import { matchingItems } from '../dialogs/matching-items.ts';
import { showMenu } from '../dialogs/menu.ts';
import { SHIPPED } from '../files/paths.ts';
import type { Places } from '../frame/places.ts';
import type { Shell } from '../shell.ts';
import { askBeforeControlW, isMac } from '../terminal/browser-keys.ts';
import { toolButton } from '../theme/icons.ts';
import { Uri } from '../values/api-values.ts';
import { changeSetting } from './configuration.ts';
import { paletteItems } from './palette.ts';

const MENU = [
  ['progress', 'Export Progress', 'kubelab.exportProgress'],
  ['progress', 'Import Progress…', 'kubelab.importProgress'],
  ['page', 'Open in VS Code', 'kubelab.page.openInVsCode'],
  ['page', 'Light or Dark Theme', 'kubelab.page.switchColours'],
  ['page', 'Downloads…', 'kubelab.manageDownloads'],
  ['page', 'Settings…', 'kubelab.page.changeSetting'],
  ['page', 'Licences', 'kubelab.page.showLicences'],
] as const;

export function addPageCommands(shell: Shell, app: App, places: Places): void {
  const { commands, run, frame, status, terminals, themes, messages, header, home, debug } = shell;
  const choices = MENU.map(([group, label, command]) => ({ group, label, run: () => run(command) }));
  commands.register('kubelab.page.showMenu', (at: HTMLElement) => showMenu('Menu', choices, at));
  commands.register(`${lessonsViewId}.focus`, () => app.course.load().home.open('#/paths'));
  commands.register('kubelab.page.showCommands', () => showPalette(shell, app));
  commands.register('kubelab.page.picker', () => pickCommand('Web App', commands.own));
  commands.offer('kubelab.page.openPlayground', 'Open the Playground', () => places.openPlayground());
  commands.offer('kubelab.page.newTerminal', 'New Terminal', () => places.addTerminal());
  commands.offer('kubelab.page.showOutput', 'Show the Output', () => app.showLog());
  commands.offer('kubelab.page.showProblems', 'Show Problems', () =>
    commands.execute('workbench.actions.view.problems'),
  );
  commands.offer('kubelab.page.changeSetting', 'Settings…', () => changeSetting(shell.configuration));
  commands.offer('kubelab.page.switchColours', 'Toggle Light or Dark Theme', () => themes.toggle());
  commands.offer('kubelab.page.switchScreenReader', 'Toggle Screen Reader Mode in the Terminal', () =>
    status.show(`The terminal’s screen reader mode is ${terminals.toggleScreenReader() ? 'on' : 'off'}.`, 8000),
  );
  commands.offer('kubelab.page.showLicences', 'Show Licences', () =>
    shell.workspace.editors.show(Uri.file(`${SHIPPED}/licences.txt`)),
  );
  askBeforeControlW(frame.terminals.body, (text) => void messages.show('warning', text));
  const wordHint = isMac ? '' : html` · Use <kbd>Ctrl+Backspace</kbd> instead of Ctrl+W`;
  render(
    html`${status.element}<span class="muted ellipsis leave-hint"><kbd>F6</kbd> leaves the terminal${wordHint}</span>
      <span class="muted ellipsis closed-hint">The terminal is closed. Click + to open it.</span>
      ${toolButton('New terminal', icon('plus'), () => run('kubelab.page.newTerminal'))}`,
    frame.terminals.tools,
  );
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'F1' && event.key !== 'F6') return;
    event.preventDefault();
    event.stopPropagation();
    if (document.querySelector('dialog[open]') !== null) return;
    if (event.key === 'F1') run('kubelab.page.showCommands');
    else
      frame.cycleFocus(
        event.shiftKey ? -1 : 1,
        [debug.element, messages.element, header.element],
        home.isShown ? home : undefined,
      );
  };
  addEventListener('keydown', press, { capture: true });
}

function showPalette({ commands }: Shell, app: App): Promise<void> {
  const items = paletteItems(commands, app);
  return pickFromSearch(app, {
    title: 'Kubelab: commands',
    placeholder: 'What do you want to do or know?',
    commandsFor: (text) => matchingItems(items, text, { matchOnDescription: true }),
  });
}
