// The list of commands on F1. It has the entries of VS Code's palette and those of the page. Its search also finds the
// rare commands.
import type { App } from '../../app.ts';
import { rareItems } from '../../commands/palette/pickers.ts';
import type { SearchedItem } from '../dialogs/matching-items.ts';
import type { CommandTable, PaletteItem } from './command-table.ts';

export function paletteItems(commands: CommandTable, app: App): readonly (PaletteItem & SearchedItem)[] {
  const listed = [...commands.palette({}), ...commands.own].toSorted((a, b) => a.label.localeCompare(b.label, 'en'));
  // A mock exam hides More Commands…, and would refuse its entries.
  const rare = listed.some(({ id }) => id === 'kubelab.moreCommands') ? rareItems(app) : [];
  const others = rare.filter((item) => listed.every(({ id }) => id !== item.id));
  return [...listed, ...others.map((item) => ({ ...item, needsSearch: true }))];
}
