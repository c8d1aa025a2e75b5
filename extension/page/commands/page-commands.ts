// The commands and keys that only the page has: the list of commands on F1, the areas on F6, settings and colours.
import { html, render } from 'lit';
import { icon } from '../../../webview/theme/icons.ts';
import type { App } from '../../app.ts';
import { showQuickPick } from '../dialogs/quick-pick.ts';
import { SHIPPED } from '../files/paths.ts';
import type { Places } from '../frame/places.ts';
import type { Shell } from '../shell.ts';
import { toolButton } from '../theme/icons.ts';
import { Uri } from '../values/api-values.ts';
import { changeSetting } from './configuration.ts';

export function addPageCommands(shell: Shell, app: App, places: Places): void {
  const { commands, run, frame, status, terminals, themes, messages, header, debug } = shell;
  commands.register('kubelab.page.showCommands', () => showCommands(shell));
  commands.offer('kubelab.page.openPlayground', 'Open the Playground', () => places.openPlayground());
  commands.offer('kubelab.page.newTerminal', 'New Terminal', () => places.addTerminal());
  commands.offer('kubelab.page.showOutput', 'Show the Output', () => app.showLog());
  commands.offer('kubelab.page.showProblems', 'Show the Problems in Files', () => commands.execute('workbench.actions.view.problems'));
  commands.offer('kubelab.page.changeSetting', 'Settings…', () => changeSetting(shell.configuration));
  commands.offer('kubelab.page.switchColours', 'Switch Between Light and Dark Colours', () => themes.toggle());
  commands.offer('kubelab.page.switchScreenReader', 'Switch the Terminal’s Mode for Screen Readers', () =>
    status.show(`The terminal’s mode for screen readers is ${terminals.toggleScreenReader() ? 'on' : 'off'}.`, 8000),
  );
  commands.offer('kubelab.page.showLicences', 'Show the Licences', () => shell.workspace.editors.show(Uri.file(`${SHIPPED}/licences.txt`)));
  render(
    html`${status.element}<span class="muted ellipsis leave-hint"><kbd>F6</kbd> leaves the terminal · <kbd>Ctrl+Backspace</kbd> stands for Ctrl+W</span>
      ${toolButton('New terminal', icon('plus'), () => run('kubelab.page.newTerminal'))}`,
    frame.terminals.tools,
  );
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'F1' && event.key !== 'F6') return;
    event.preventDefault();
    event.stopPropagation();
    if (document.querySelector('dialog[open]') !== null) return;
    if (event.key === 'F1') run('kubelab.page.showCommands');
    else frame.cycleFocus(event.shiftKey ? -1 : 1, [debug.element, messages.element, header.element]);
  };
  addEventListener('keydown', press, { capture: true });
}

async function showCommands({ commands, workspace: { editors } }: Shell): Promise<void> {
  const keys = { resourceLangId: editors.active?.document.languageId, editorTextFocus: editors.element.contains(document.activeElement) };
  const choices = commands.palette(keys).toSorted((a, b) => a.label.localeCompare(b.label, 'en'));
  await (await showQuickPick(choices, { title: 'Kubelab: commands', placeHolder: 'Type the name of a command' }))?.run();
}
