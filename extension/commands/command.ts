// Defines the type of a command: data for package.json, and the function that runs it. One file defines one command.
import type { Reveals } from '../activity/secrecy.ts';
import type { App } from '../app.ts';
import type { PickerPlace } from './palette/picker-place.ts';
import { MORE_ACTIONS } from '../../lab-cluster/base/text/object-actions.ts';

export interface MenuPlace {
  /** A menu of VS Code, for example `view/item/context`. */
  readonly menu: string;
  readonly when?: string;
  readonly group?: string;
}

export interface Command<Services = App> {
  /** `kubelab.start`. */
  readonly id: string;
  /** Shown after the category, for example `Start Cluster`. */
  readonly title: string;
  readonly icon?: string;
  /** Further words for the search of Ask a Question and of the web app. No screen shows them. */
  readonly keywords?: string;
  /** The condition under which the palette lists it. The default is always. A rare command has `false` and a picker. */
  readonly palette?: string | false;
  /** Its topic and hint. With them, More Commands… lists it unless the palette always does. */
  readonly picker?: PickerPlace<Services>;
  /** It acts on what is in the cluster, so without one it offers to start one. The default is that of its picker. */
  readonly needsCluster?: boolean;
  /** The condition under which the command can run at all. */
  readonly enablement?: string;
  readonly menus?: readonly MenuPlace[];
  readonly keybinding?: { readonly key: string; readonly mac?: string; readonly when: string };
  /** It also runs during a mock exam. All other commands would explain, repair or replace the candidate's cluster. */
  readonly isForExams?: true;
  run(app: Services, ...args: readonly unknown[]): void | Promise<void>;
}

export function defineCommand<Services = App>(command: Command<Services>): Command<Services> {
  return command;
}

export interface RegisteredCommand<Services = App> extends Command<Services> {
  readonly reveals: Reveals;
}

/** A registry must say of each command what it can give away. The window refuses it while that is hidden. */
export function registryOf<Services = App>(
  entries: readonly (readonly [command: Command<Services>, reveals: Reveals])[],
): readonly RegisteredCommand<Services>[] {
  return entries.map(([command, reveals]) => ({ ...command, reveals }));
}

/** The submenu of a row in the tree, for the commands that few users need. */
export const moreActions = { id: 'kubelab.moreActions', label: MORE_ACTIONS } as const;

/** The submenu of a file or a folder in the Explorer. Its name tells users with a real cluster where Apply goes. */
export const fileActions = { id: 'kubelab.fileActions', label: 'Kubelab (Simulated Cluster)' } as const;

const yaml = 'resourceLangId =~ /^(kubelab-lesson-)?yaml$/';
const manifest = 'resourcePath in kubelab.manifestPaths';

/** Conditions for menus that several commands use. */
export const when = {
  noCluster: '!kubelab.active',
  running: 'kubelab.active',
  paused: 'kubelab.active && kubelab.paused',
  going: 'kubelab.active && !kubelab.paused',
  lesson: 'kubelab.lesson',
  recording: 'kubelab.recording',
  lessonFile: 'resourceFilename == lesson.yaml',
  /** The workspace has a chart or an overlay. */
  sources: 'kubelab.hasSources',
  yaml,
  manifest,
  /** A closed file counts until it has been read, soon after the start. Any file may hold the values of a chart. */
  maybeManifest: `(${yaml} && (!(resourcePath in kubelab.nonManifestPaths) || resourcePath in kubelab.sourceFiles) || ${manifest})`,
  trusted: 'isWorkspaceTrusted',
} as const;
