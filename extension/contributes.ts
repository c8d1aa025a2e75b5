// Generates `contributes`, `capabilities` and `activationEvents` of package.json from the registries.
import { WORKLOAD_COLOURS } from '../lab-cluster/pictures/paint/inks.ts';
import { liveLanguage, liveScheme } from '../lab-cluster/manifests/validation/live-edit.ts';
import { type Command, fileActions, moreActions, when as conditions } from './commands/command.ts';
import { commands as sharedCommands } from './commands/registry.ts';
import { lessonLanguages, lessonYaml } from './lessons/lesson-languages.ts';
import { portCommands } from './ports/registry.ts';
import { restrictedSettings, settings } from './settings.ts';
import { terminalKeybindings } from './terminal/terminal-keys.ts';
import {
  appPageType,
  objectScheme,
  clusterViewType,
  containers,
  debugConfiguration,
  examPageType,
  homePageType,
  hasManifestsKey,
  lessonPageType,
  manualPageType,
  terminalProfile,
  views,
  welcomeMarker,
  welcomes,
  tourPageType,
} from './window/registry.ts';
import { walkthrough } from './window/walkthrough.ts';
import { menusOf } from './commands/palette/row-menus.ts';

const category = 'Kubelab';

/** Before the activation, only VS Code's own keys tell a browser without a remote computer. */
const hasPorts = '!kubelab.inBrowser && (!isWeb || remoteName)';
const described = [...sharedCommands, ...portCommands];
const commands = [...sharedCommands.map(withRowMenus), ...portCommands.map(withRowMenus).map(hiddenInBrowser)];

const virtualWorkspaces = {
  supported: 'limited',
  description:
    'In a browser, nothing can use real ports. On the desktop, charts, overlays and your own lessons need a folder on the disk.',
} as const;

/**
 * The manifest checks and the cluster run no code from the folder, so they are safe in an untrusted one. A terminal
 * runs programs. And a folder that the user does not trust must not open a port with its settings.
 */
const untrustedWorkspaces = {
  supported: 'limited',
  description:
    'Manifests are checked and the simulated cluster works. File changes from the terminal, the terminal for your own kubectl, forwarded ports, webhooks on this computer and the settings that serve the cluster need a trusted folder.',
  restrictedConfigurations: restrictedSettings,
} as const;

/** The language of objects that are open for editing. */
const liveObjects = {
  languages: [
    {
      id: liveLanguage,
      aliases: ['YAML in the cluster'],
      filenamePatterns: ['/in the cluster/**/*.yaml'],
      configuration: 'media/live-object.language.json',
    },
  ],
  grammars: [{ language: liveLanguage, scopeName: 'source.yaml.kubelab', path: 'media/live-object.tmLanguage.json' }],
} as const;

/**
 * With `languages`, F5 in a manifest starts the debugger without a launch.json. VS Code tests the conditions for the
 * whole window. The debugger is only hidden, because `when` would also disable its entry in a launch.json.
 */
const debugging = {
  breakpoints: [
    { language: 'yaml', when: `${hasManifestsKey} || kubelab.active` },
    { language: liveLanguage },
    { language: lessonYaml },
  ],
  debuggers: [
    {
      type: debugConfiguration.type,
      label: debugConfiguration.name,
      languages: ['yaml', liveLanguage, lessonYaml],
      hiddenWhen: `!${hasManifestsKey}`,
      configurationAttributes: { attach: { properties: {} } },
      initialConfigurations: [debugConfiguration],
    },
  ],
} as const;

/** Auto Save would send half-typed changes to the cluster. */
const liveSettings = {
  'files.autoSave': 'off',
  'editor.insertSpaces': true,
  'editor.tabSize': 2,
  'editor.quickSuggestions': { strings: 'on' },
  'diffEditor.ignoreTrimWhitespace': false,
} as const;

export interface Contribution {
  readonly activationEvents: readonly string[];
  readonly capabilities: Readonly<Record<string, unknown>>;
  readonly contributes: Readonly<Record<string, unknown>>;
}

/** Since VS Code 1.74, commands and views need no activation event. */
export function contribution(): Contribution {
  return {
    activationEvents: [
      'onLanguage:yaml',
      // Other extensions give the templates of a chart this language.
      'onLanguage:helm',
      'onLanguage:json',
      `onLanguage:${lessonYaml}`,
      `onDebugResolve:${debugConfiguration.type}`,
      `onFileSystem:${liveScheme}`,
      `onFileSystem:${objectScheme}`,
      `onTerminalProfile:${terminalProfile.id}`,
      'onUri',
      `onWebviewPanel:${clusterViewType}`,
      `onWebviewPanel:${appPageType}`,
      `onWebviewPanel:${lessonPageType}`,
      `onWebviewPanel:${tourPageType}`,
      `onWebviewPanel:${examPageType}`,
      `onWebviewPanel:${homePageType}`,
      `onWebviewPanel:${manualPageType}`,
      `workspaceContains:${welcomeMarker}`,
      // The Explorer's menu must know which closed files are manifests.
      'workspaceContains:**/*.{yaml,yml}',
    ],
    capabilities: { untrustedWorkspaces, virtualWorkspaces },
    contributes: {
      commands: commands.map(({ id, title, icon, enablement }) => ({
        command: id,
        title,
        category,
        ...(icon !== undefined && { icon }),
        ...(enablement !== undefined && { enablement }),
      })),
      menus: menus(),
      submenus: [fileActions, moreActions],
      keybindings: terminalKeybindings,
      terminal: { profiles: [terminalProfile] },
      viewsContainers: { activitybar: containers },
      views: viewsByContainer(),
      viewsWelcome: welcomes.map(({ view, when, contents }) => ({ view, when, contents: contents.join('\n') })),
      walkthroughs: [walkthrough],
      configuration: { title: 'Kubelab', properties: settings },
      colors: workloadColours(),
      languages: [...liveObjects.languages, ...lessonLanguages.languages],
      grammars: [...liveObjects.grammars, ...lessonLanguages.grammars],
      // The YAML extension completes the file with it.
      yamlValidation: [{ fileMatch: '**/.kubelab/config.yaml', url: './media/config.schema.json' }],
      ...debugging,
      configurationDefaults: {
        [`[${liveLanguage}]`]: liveSettings,
        ...lessonLanguages.defaults,
        'workbench.editor.autoLockGroups': { [`mainThreadWebview-${clusterViewType}`]: true },
      },
    },
  };
}

/** The commands by the place where users find them, for the manual. */
export function commandSections(): Readonly<Record<string, readonly Command<never>[]>> {
  const sorted = described.toSorted((a, b) => a.title.localeCompare(b.title, 'en'));
  const unlisted = sorted.filter(({ palette }) => palette === false);
  return {
    'In the palette': sorted.filter(({ palette }) => palette === undefined),
    'In the palette when they apply': sorted.filter(({ palette }) => typeof palette === 'string'),
    'More Commands…': unlisted.filter(({ picker }) => picker !== undefined),
    'Only in menus, views and CodeLenses': unlisted.filter(({ picker }) => picker === undefined),
  };
}

function workloadColours(): readonly object[] {
  return Object.entries(WORKLOAD_COLOURS).flatMap(([number, { name, fill, lightLine }]) => [
    {
      id: `kubelab.workload${number}`,
      description: `The pods of workloads with colour ${number} (${name}) in the cluster view.`,
      defaults: { dark: fill, light: fill, highContrast: fill, highContrastLight: fill },
    },
    {
      id: `kubelab.workloadLine${number}`,
      description: `The lines and outlines of workloads with colour ${number} (${name}) in the cluster view.`,
      defaults: {
        dark: `kubelab.workload${number}`,
        light: lightLine,
        highContrast: `kubelab.workload${number}`,
        highContrastLight: lightLine,
      },
    },
  ]);
}

function menus(): Readonly<Record<string, readonly object[]>> {
  const places: Record<string, object[]> = {};
  const add = (menu: string, entry: object): void => {
    const entries = places[menu] ?? [];
    entries.push(entry);
    places[menu] = entries;
  };
  for (const command of commands) {
    const palette = paletteClause(command);
    if (palette !== '') add('commandPalette', { command: command.id, when: palette });
    for (const { menu, when, group } of command.menus ?? []) {
      add(menu === 'explorer/context' && group?.startsWith('7_kubelab') ? fileActions.id : menu, {
        command: command.id,
        ...(when !== undefined && { when }),
        ...(group !== undefined && { group }),
      });
    }
  }
  // VS Code hides a submenu without entries.
  add('explorer/context', { submenu: fileActions.id, group: '7_kubelab' });
  add('view/item/context', {
    submenu: moreActions.id,
    when: 'view == kubelab.explorer && viewItem =~ /^object\\./',
    group: '8_more',
  });
  return Object.fromEntries(Object.entries(places).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function withRowMenus(command: Command<never>): Command<never> {
  const places = menusOf(command);
  return places.length === 0 ? command : { ...command, menus: places };
}

function hiddenInBrowser(command: Command<never>): Command<never> {
  const withPorts = (condition: string | undefined): string =>
    condition === undefined ? hasPorts : `${condition} && ${hasPorts}`;
  const places = (command.menus ?? []).map((place) => ({ ...place, when: withPorts(place.when) }));
  const { palette } = command;
  return { ...command, palette: palette !== false && withPorts(palette), menus: places };
}

/** A mock exam hides the commands that it would refuse. */
function paletteClause(command: Command<never>): string {
  const condition = command.palette;
  return condition === false
    ? 'false'
    : [condition ?? [], command.isForExams ? [] : 'kubelab.exam != exam'].flat().join(' && ');
}

/** The optional views describe a cluster, so they leave the side bar and the palette when it stops. */
function viewsByContainer(): Readonly<Record<string, readonly object[]>> {
  const entryOf = ({ container: _container, ...view }: (typeof views)[number]): object =>
    'when' in view ? { ...view, when: `${view.when} && ${conditions.running}` } : view;
  return Object.fromEntries(
    containers.map(({ id }) => [id, views.filter((view) => view.container === id).map(entryOf)]),
  );
}
