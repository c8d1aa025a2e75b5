// Tests what the palette lists in each state, that the usual wishes find their commands, and that no command gets lost.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { OBJECT_ACTIONS } from '../../../lab-cluster/base/text/object-actions.ts';
import { contributes } from '../../../package.json';
import { commandSections } from '../../contributes.ts';
import { CommandTable } from '../../web-app/commands/command-table.ts';
import { paletteItems } from '../../web-app/commands/palette.ts';
import { holds } from '../../web-app/commands/when-clause.ts';
import { matchingItems } from '../../web-app/dialogs/matching-items.ts';
import { portCommands } from '../../ports/registry.ts';
import { scenariosIn, withUser } from '../../test/stand-in/scenario.ts';
import { pickerCommands, rareItems } from './pickers.ts';
import { commands } from '../registry.ts';

type Context = Readonly<Record<string, unknown>>;

interface Entry {
  readonly command?: string;
  readonly when?: string;
}

const scenario = scenariosIn(import.meta.dirname);
const read = (file: string): string => readFileSync(path.join(import.meta.dirname, file), 'utf8');
const { commandPalette = [], ...menus }: Readonly<Record<string, readonly Entry[]>> = contributes.menus;

/** VS Code sorts it by title. */
const palette = contributes.commands
  .map(({ command, title }) => ({ title, when: commandPalette.find((entry) => entry.command === command)?.when }))
  .toSorted((a, b) => a.title.localeCompare(b.title, 'en'));

const ORDINARY: Context = { 'kubelab.active': true, resourceFilename: 'web.yaml' };

function shown<Item extends { readonly when?: string | undefined }>(
  entries: readonly Item[],
  context: Context,
): readonly Item[] {
  return entries.filter(({ when }) => holds(when, (key) => context[key]));
}

const titlesIn = (context: Context): readonly string[] => shown(palette, context).map(({ title }) => title);

test('the palette lists the everyday commands while a cluster runs', () =>
  expect(`${titlesIn(ORDINARY).join('\n')}\n`).toMatchFileSnapshot(
    path.join(import.meta.dirname, 'testdata', 'palette.txt'),
  ));

test.each<[Context, readonly string[]]>([
  [{ 'kubelab.active': false }, ['Start Cluster']],
  [{ 'kubelab.paused': true }, ['Resume Time', 'Step One Event']],
  [{ 'kubelab.lesson': 'drill' }, ['Reset Lesson', 'Show a Hint', 'Undo the Last Change in the Lesson']],
  [{ 'kubelab.lesson': 'lesson' }, ['Reset Lesson', 'Show a Hint', 'Skip Task', 'Undo the Last Change in the Lesson']],
  [{ 'kubelab.exam': 'exam' }, ['End the Mock Exam']],
  [{ 'kubelab.recording': true }, ['Record the Next Task', 'Stop Recording']],
  [{ 'kubelab.traffic': true }, ['Stop Traffic']],
])('the state %j adds its own commands', (state, added) => {
  expect(titlesIn({ ...ORDINARY, ...state }).filter((title) => !titlesIn(ORDINARY).includes(title))).toEqual(added);
});

/**
 * Simpler than VS Code's filter, and never more generous: the wish is a part of the title, or its words begin words of
 * it in order.
 */
function found(wish: string): readonly string[] {
  const words = new RegExp(`\\b${wish.split(' ').join('.*\\b')}`, 'i');
  return titlesIn(ORDINARY).filter((title) => title.toLowerCase().includes(wish) || words.test(title));
}

test.each([
  ['describe', 'Describe'],
  ['namespace', 'Use Namespace'],
  ['apply folder', 'Apply Folder'],
  ['roll back', 'Roll Back'],
  ['create cluster', 'Create Cluster from a Preset…'],
  ['tutorial', 'Get Started (Tutorial)'],
  ['deploy', 'New Deployment'],
  ['top', 'Show Resource Usage: CPU and Memory (top)'],
  ['cpu', 'Show Resource Usage: CPU and Memory (top)'],
  ['helm', 'Apply Helm Chart or Kustomize Overlay'],
  ['validate', 'Validate File'],
  ['explain', 'Explain Field'],
  ['delete pod', 'Delete Pod'],
  ['lesson', 'Open the Course (Lessons)'],
  ['exec', 'Open Shell (exec)'],
  ['port forward', 'Port Forward'],
])('the wish "%s" finds "%s" among the first three', (wish, title) => {
  expect(found(wish).slice(0, 3)).toContain(title);
});

test('the action of an object has the same name in the palette as in the lens, the tree and the card', () => {
  const titleOf = (id: string) => contributes.commands.find(({ command }) => command === `kubelab.${id}`)?.title;
  expect(OBJECT_ACTIONS.map(({ command }) => titleOf(command))).toEqual(OBJECT_ACTIONS.map(({ label }) => label));
});

test('the palette of the web app lists the same commands, and its search also finds the rare ones', () =>
  withUser({}, async ({ app }) => {
    const table = new CommandTable(commands);
    for (const { id } of commands) table.register(id, () => undefined);
    await table.execute('setContext', 'kubelab.active', true);
    const labels = (text: string) =>
      matchingItems(paletteItems(table, app), text, { matchOnDescription: true }).map(({ label }) => label);
    expect(labels('')).toEqual(
      titlesIn(ORDINARY).filter((title) => portCommands.every((command) => command.title !== title)),
    );
    expect(labels('kubeadm')).toEqual(['Create Cluster from a Preset…']);
    expect(labels('rotate certificates')).toEqual(['Replace the Cluster’s Keys']);
    expect(paletteItems(table, app).filter(({ label }) => labels(label)[0] !== label)).toEqual([]);
  }));

test('each command of a topic is in the palette or under More Commands…', () =>
  withUser({}, async ({ app }) => {
    const reachable = [...titlesIn(ORDINARY), ...rareItems(app).map(({ label }) => label)];
    const possible = app.commands.filter(({ picker }) => picker !== undefined && picker.when?.(app) !== false);
    expect(possible.map(({ title }) => title).filter((title) => !reachable.includes(title))).toEqual([]);
  }));

test('a cordoned node has the actions of any other node, with Uncordon in place of Cordon', () => {
  const actionsOf = (viewItem: string): string =>
    String(shown(Object.values(menus).flat(), { view: 'kubelab.explorer', viewItem }).map(({ command }) => command));
  expect(actionsOf('object.nodes_cordoned')).toBe(actionsOf('object.nodes').replace('.cordon', '.uncordon'));
});

test('a command that is in no palette, picker or menu has a CodeLens, a row or a button', () => {
  const callers = ['editor/lenses', 'events', 'lessons', 'explorer', 'cluster-panel', 'window'].flatMap((folder) =>
    readdirSync(path.join(import.meta.dirname, '../..', folder)).flatMap((name) =>
      /(?<!\.test)\.ts$/.test(name) ? read(`../../${folder}/${name}`) : [],
    ),
  );
  const unlisted = Object.values(commandSections())
    .at(-1)
    ?.filter((command) => command.menus === undefined && !pickerCommands.includes(command));
  const lost = unlisted
    ?.map(({ id }) => id)
    .filter((id) => !callers.some((text) => text.includes(id.replace('kubelab.', ''))));
  // The timeline and Get Started have replaced these. They stay for the key bindings of users.
  expect(lost?.filter((id) => !/\.(?:fork|restore|applySample)$/.test(id))).toEqual([]);
});

test('every id in the manual is registered, and takes its arguments without a picker', () =>
  withUser({}, async (user) => {
    const documented = [...read('../../../docs/reference/editor-commands.md').matchAll(/<br>`(kubelab\.\w+)`/g)].map(
      ([, id]) => id,
    );
    expect(documented.length).toBeGreaterThan(100);
    expect(user.app.commands.map(({ id }) => id)).toEqual(expect.arrayContaining(documented));
    // An `enablement` would also disable the user's key bindings.
    expect(new Set(contributes.commands.map(({ enablement }) => enablement))).toEqual(
      new Set([undefined, 'isWorkspaceTrusted']),
    );
    await user.runs('speed', 10);
    await user.runs('addBookmark', 'by key');
    expect(user.app.lab.state).toMatchObject({ speed: 10, past: { bookmarks: [{ name: 'by key' }] } });
    expect(user.transcript).not.toContain('pick:');
  }));

scenario(
  'pickers',
  'the lists have the commands that can run now, and run the chosen one',
  { hasCluster: false },
  async (user) => {
    await user.runs('clusterPicker');
    await user.runs('sharePicker');
    await user.answers('Start Cluster', 'Set Simulation Speed', 'slow motion').runs('timePicker');
    expect(user.app.lab.state?.speed).toBe(0.1);
    user.app.sources.load();
    for (const { id } of pickerCommands) await user.runs(id.replace('kubelab.', ''));
    await user.answers('Back Up etcd').runs('moreCommands');
    user.window.isTrusted = false;
    expect(rareItems(user.app).map(({ id }) => id)).not.toContain('kubelab.allowPort');
  },
);
