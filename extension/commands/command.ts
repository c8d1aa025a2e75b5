// Defines the type of a command: data for package.json, and the function that runs it. One file defines one command.
import type { App } from '../app.ts';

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
  /** The condition under which the palette offers it. `false` hides it there, because it needs an argument. */
  readonly palette?: string | false;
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

/** Conditions for menus that several commands use. */
export const when = {
  noCluster: '!kubelab.active',
  running: 'kubelab.active',
  paused: 'kubelab.active && kubelab.paused',
  going: 'kubelab.active && !kubelab.paused',
  yaml: 'resourceLangId =~ /^(kubelab-lesson-)?yaml$/',
  trusted: 'isWorkspaceTrusted',
} as const;
