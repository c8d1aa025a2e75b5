// The list of commands on F1. It is as short as in VS Code, but its search also looks into the pickers.
import type { App } from '../../app.ts';
import { pickerItems } from '../../commands/pickers.ts';
import type { SearchedItem } from '../dialogs/matching-items.ts';
import type { CommandTable, PaletteItem } from './command-table.ts';

export const pagePicker = { id: 'kubelab.page.picker', label: 'Web App…', description: 'Playground, Settings, Theme, Problems, Output' };

export function paletteItems(commands: CommandTable, app: App): readonly (PaletteItem & SearchedItem)[] {
  const listed = [...commands.palette({}), pagePicker].toSorted((a, b) => a.label.localeCompare(b.label, 'en'));
  const inPickers = [...listed.flatMap(({ id }) => pickerItems(app, id)), ...commands.own];
  const others = inPickers.filter((item) => listed.every(({ id }) => id !== item.id));
  return [...listed, ...others.map((item) => ({ ...item, needsSearch: true }))];
}
