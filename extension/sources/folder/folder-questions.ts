// Asks which version of a folder counts, if it has several.
import { vscode } from '../../vscode.ts';
import { listed } from '../../../lab-cluster/base/text/phrases.ts';
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { App } from '../../app.ts';
import type { Choices } from '../choices.ts';
import { lastParts } from '../file-names.ts';
import { requestFor, unsavedTexts } from '../uris.ts';

export function whileReading<T>(folder: string, read: () => Promise<T>): Thenable<T> {
  return vscode.window.withProgress(
    { location: vscode.ProgressLocation.Window, title: `Reading ${lastParts(folder, 1)}/` },
    read,
  );
}

/** The last choice comes first. Undefined if the user cancels. */
export async function askVersion(
  { projects, namespace }: App,
  choices: Choices,
  folder: string,
): Promise<ProjectRequest | undefined> {
  const request = { ...requestFor(folder, namespace), findsNamespace: true };
  const versions = await whileReading(folder, () =>
    projects.call('projectVersions', { request, unsaved: unsavedTexts() }),
  );
  if (versions.length === 0) return request;
  const { version: last } = choices.of(folder);
  const items = versions
    .map(({ label, applications, choice }) => ({
      label,
      description: listed(applications) === label ? '' : listed(applications),
      request: { ...request, ...choice },
    }))
    .sort((a, b) => Number(b.label === last) - Number(a.label === last));
  const placeHolder = 'To skip this question, set "prefer" in .kubelab/config.yaml.';
  const picked = await vscode.window.showQuickPick(items, {
    title: `Which version of ${lastParts(folder, 1)}/?`,
    placeHolder,
  });
  if (picked !== undefined) choices.set(folder, { version: picked.label });
  return picked?.request;
}
