// The search as a quick pick: alone in VS Code, and below the commands of the web app's palette.
import { type Hit, kindText, NOTHING_FITS } from '../../lab-cluster/features/manual/manual-types.ts';
import { hashOf, routeOfHit } from '../../webview/home/routes.ts';
import type { App } from '../app.ts';
import { vscode } from '../vscode.ts';

/** It runs the command `id`, or opens the hit. */
interface Item extends vscode.QuickPickItem {
  readonly id?: string;
  readonly hit?: Hit;
}

interface PickerOptions {
  readonly title: string;
  readonly placeholder: string;
  /** The commands that match the typed text letter by letter. They come first. */
  readonly commandsFor?: (text: string) => readonly Item[];
}

const TYPING_PAUSE_MS = 120;

export async function pickFromSearch(app: App, options: PickerOptions): Promise<void> {
  const { id, hit } = (await pickItem(app, options)) ?? {};
  const command = id ?? hit?.command;
  if (command !== undefined) await vscode.commands.executeCommand(command);
  else if (hit !== undefined) await app.course.load().home.openLink(hashOf(routeOfHit(hit)));
}

function pickItem(app: App, { title, placeholder, commandsFor = () => [] }: PickerOptions): Promise<Item | undefined> {
  const pick = Object.assign(vscode.window.createQuickPick<Item>(), { title, placeholder });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const show = (items: readonly Item[]): void =>
    void (pick.items = items.map((item) => ({ ...item, alwaysShow: true })));
  const search = async (text: string, commands: readonly Item[]): Promise<void> => {
    const { hits, topics = [], problem } = await app.course.load().home.search.find(text);
    if (text !== pick.value) return;
    const further = hits.filter(({ command }) => commands.every(({ id }) => id !== command));
    const items = [
      ...commands,
      ...[...further, ...topics.flatMap(({ entries }) => entries.map(listedAnswer))].map(itemOf),
    ];
    pick.busy = false;
    show(items.length > 0 ? items : [{ label: problem ?? NOTHING_FITS }]);
  };
  const update = (text: string): void => {
    const commands = commandsFor(text);
    clearTimeout(timer);
    pick.busy = text.trim() !== '' || commands.length === 0;
    // Earlier hits stay until the new ones arrive, so that the list does not flicker.
    show(commands.length > 0 ? commands : pick.items.filter(({ hit }) => hit !== undefined));
    if (pick.busy) timer = setTimeout(() => void search(text, commands), TYPING_PAUSE_MS);
  };
  return new Promise((resolve) => {
    pick.onDidChangeValue(update);
    pick.onDidAccept(() => {
      const [item] = pick.selectedItems;
      const isCurrentHit = item?.hit !== undefined && !pick.busy;
      if (item?.id === undefined && !isCurrentHit) return;
      resolve(item);
      pick.hide();
    });
    pick.onDidHide(() => {
      clearTimeout(timer);
      resolve(undefined);
      pick.dispose();
    });
    update('');
    pick.show();
  });
}

function listedAnswer({ place, label }: { readonly place: string; readonly label: string }): Hit {
  return { kind: 'Answer', place, title: label, heading: '', excerpt: [] };
}

function itemOf(hit: Hit): Item {
  // VS Code would draw $(NAME) as an icon.
  const detail = hit.excerpt.join('').replaceAll('$(', '$\u200b(');
  return { label: hit.title, description: [kindText(hit), hit.heading].filter(Boolean).join(' · '), detail, hit };
}
