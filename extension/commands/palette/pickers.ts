// The lists of commands. More Commands… in the palette has the rare ones. The menu of the tree's title has a list for
// each topic.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { type Command, when } from '../command.ts';
import type { ListedCommand, PickerName } from './picker-place.ts';

interface Picker extends Pick<Command, 'id' | 'title'> {
  /** It holds for the commands of this topic too. */
  readonly needsCluster?: true;
  /** Its place in the menu of the tree's title. */
  readonly group?: string;
}

interface PickerItem {
  readonly id: string;
  readonly label: string;
  readonly description: string;
}

const pickers: Readonly<Record<PickerName, Picker>> = {
  faults: { id: 'kubelab.faultsPicker', title: 'Break Something…', needsCluster: true, group: '1_use@1' },
  time: { id: 'kubelab.timePicker', title: 'Time Travel…', needsCluster: true, group: '1_use@2' },
  inspect: { id: 'kubelab.inspectPicker', title: 'Inspect and Debug…', needsCluster: true, group: '1_use@3' },
  change: { id: 'kubelab.changePicker', title: 'Change an Object…', needsCluster: true, group: '1_use@4' },
  network: { id: 'kubelab.networkPicker', title: 'Test the Network…', needsCluster: true, group: '1_use@5' },
  files: { id: 'kubelab.filesPicker', title: 'Manifests and Charts…' },
  share: { id: 'kubelab.sharePicker', title: 'Save or Share…', group: '8_manage@1' },
  cluster: { id: 'kubelab.clusterPicker', title: 'Manage Cluster…', group: '8_manage@2' },
  lessons: { id: 'kubelab.lessonsPicker', title: 'Lessons and Teaching…' },
  samples: { id: 'kubelab.samplesPicker', title: 'Samples and Help…' },
};

export const pickerCommands = Object.entries(pickers).map(
  ([name, { group, ...described }]): Command => ({
    ...described,
    palette: false,
    menus:
      group === undefined
        ? []
        : [
            {
              menu: 'view/title',
              when: `view == kubelab.explorer${described.needsCluster ? ` && ${when.running}` : ''}`,
              group,
            },
          ],
    run: (app) =>
      pickCommand(
        described.title,
        itemsOf(app, ({ picker }) => picker?.name === name),
      ),
  }),
);

export function needsCluster({ needsCluster: own, picker }: Pick<Command<never>, 'needsCluster' | 'picker'>): boolean {
  return own ?? (picker !== undefined && pickers[picker.name].needsCluster === true);
}

/** The commands that can run now, and that the palette lists only in some states, or never. */
export function rareItems(app: App): readonly PickerItem[] {
  return itemsOf(app, ({ palette }) => palette !== undefined).toSorted((a, b) => a.label.localeCompare(b.label, 'en'));
}

export async function pickCommand(title: string, items: readonly PickerItem[]): Promise<void> {
  const options = { title: title.replace('…', ''), placeHolder: 'What do you want to do?', matchOnDescription: true };
  const chosen = await vscode.window.showQuickPick(items, options);
  if (chosen !== undefined) await vscode.commands.executeCommand(chosen.id);
}

function itemsOf(app: App, isWanted: (command: ListedCommand<App>) => boolean): readonly PickerItem[] {
  return app.commands
    .filter(isWanted)
    .flatMap(({ id, title, picker }) =>
      picker === undefined || picker.when?.(app) === false ? [] : [{ id, label: title, description: picker.hint }],
    );
}
