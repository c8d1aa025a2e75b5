// The module that the extension gets in the page when it imports `vscode`. Its namespaces exist before the extension is
// activated.
import type { Workbench } from '../host/workbench.ts';

export * from './values/api-values.ts';
export * from './values/debug-values.ts';

/** A report about a lesson names the version of VS Code. */
export const version = 'none (the page)';

export let commands: Workbench['commands'];
export let debug: Workbench['debug'];
export let env: Workbench['env'];
export let languages: Workbench['languages'];
export let window: Workbench['window'];
export let workspace: Workbench['workspace'];

export function install(workbench: Workbench): void {
  ({ commands, debug, env, languages, window, workspace } = workbench);
}
