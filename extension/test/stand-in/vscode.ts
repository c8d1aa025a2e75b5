// The module `vscode` of the unit tests (scripts/lib/bundled-tests.mjs). Its namespaces are those of the window that
// was opened last.
import type { Workbench } from './workbench.ts';

export * from './values.ts';

export const version = '1.100.0';

export let commands: Workbench['commands'];
export let debug: Workbench['debug'];
export let env: Workbench['env'];
export let languages: Workbench['languages']['api'];
export let window: Workbench['window'];
export let workspace: Workbench['workspace'];

export function useWorkbench(workbench: Workbench): void {
  ({ commands, debug, env, window, workspace } = workbench);
  languages = workbench.languages.api;
}
