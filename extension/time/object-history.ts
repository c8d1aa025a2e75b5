// Lists the versions of an object with their writers and reasons, shows their diffs, and writes an earlier one again.
import { vscode } from '../vscode.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { Status } from '../../lab-cluster/index.ts';
import { clockText } from '../../webview/protocol.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { fork, lookAt } from './travel.ts';

type Version = LabMethods['objectHistory']['result']['versions'][number];

const listedVersions = 500;
const changedLinesInARow = 3;

/** `object` is `plural/namespace/name`. */
export async function showHistory(app: App, object: string): Promise<void> {
  const { versions, count } = await app.lab.call('objectHistory', { object, limit: listedVersions });
  if (count === 0) throw new Error(`No version of ${object} is kept.`);
  const items = versions.map((version) => ({ ...itemOf(version), version }));
  const placeHolder = count > versions.length ? `The newest ${versions.length} of ${count} versions` : 'Which version?';
  const title = `History of ${object}`;
  const version = (
    await vscode.window.showQuickPick(items, { title, placeHolder, matchOnDescription: true, matchOnDetail: true })
  )?.version;
  if (version === undefined) return;
  const { revision, previous, change, span } = version;
  const undoTo = (wanted: number, label: string) => ({
    label: `$(discard) ${label}`,
    description: `Writes the object as it was at revision ${wanted}`,
    act: () => undo(app, object, wanted),
  });
  const trace = {
    label: '$(list-tree) Show the Write in the Cluster View',
    act: async () => app.clusterView.showStep({ span }),
  };
  const actions = [
    {
      label: '$(diff) Show the Diff',
      description: 'With the writer and all reasons',
      act: () => showDiff(app, object, version),
    },
    ...(change === 'deleted' ? [] : [undoTo(revision, 'Undo to This Version')]),
    ...(change === 'deleted' && previous > 0 ? [undoTo(previous, 'Create It Again')] : []),
    ...(change === 'changed' && !version.isStatusOnly ? [undoTo(previous, 'Undo to the Previous Version')] : []),
    ...(span === 0 ? [] : [trace]),
    { label: '$(eye) Look at the Cluster at That Time', act: () => lookAt(app, { timeUs: version.timeUs }) },
    {
      label: '$(git-branch) Continue from Here',
      description: 'The whole cluster goes back',
      act: () => fork(app, { revision }),
    },
  ];
  await (
    await vscode.window.showQuickPick(actions, {
      title: `${object}, revision ${revision}`,
      placeHolder: headline(version),
    })
  )?.act();
}

export async function showDeletedHistory(app: App): Promise<void> {
  const deleted = await app.lab.call('deletedObjects', null);
  if (deleted.length === 0) return void showInformation('The stored history has no deleted objects.');
  const items = deleted.map(({ object, revision }) => ({
    label: object,
    description: `deleted at revision ${revision}`,
  }));
  const choice = await vscode.window.showQuickPick(items, { title: 'Deleted objects', placeHolder: 'Which object?' });
  if (choice !== undefined) await showHistory(app, choice.label);
}

/** It has the first changed lines and reasons. The diff has all of them. */
function itemOf(version: Version): vscode.QuickPickItem {
  return {
    label: `Revision ${version.revision}: ${headline(version)}`,
    description: `${clockText(version.timeUs, true)}  ${changedLines(version, changedLinesInARow)}`.trim(),
    detail: reasons(version).slice(0, 2).join(' ← '),
  };
}

function headline({ change, who, isStatusOnly }: Version): string {
  const what = change === 'kept' ? 'written' : isStatusOnly ? 'status changed' : change;
  return who === '' ? what : `${what} by ${who === 'You' ? 'you' : who}`;
}

function changedLines({ change, diff }: Version, count: number): string {
  const lines = change === 'changed' ? diff.filter(({ mark }) => mark !== ' ') : [];
  const shown = lines.slice(0, count).map(({ mark, text }) => `${mark} ${text.trim()}`);
  return `${shown.join('  ')}${lines.length > shown.length ? '  …' : ''}`;
}

function reasons({ why, span }: Version): readonly string[] {
  return span === 0 ? ['The trace no longer contains this write'] : why;
}

async function showDiff(app: App, object: string, version: Version): Promise<void> {
  const yamlAt = async (revision: number): Promise<string> => {
    const found = revision === 0 ? null : await app.lab.call('objectVersion', { object, revision });
    if (found === null) return '';
    const { managedFields: _, ...metadata } = found.metadata;
    return app.reader.call('render', { object: { ...found, metadata } });
  };
  const { revision, previous, timeUs } = version;
  const head = [
    `Revision ${revision}, ${clockText(timeUs, true)}: ${headline(version)}`,
    ...reasons(version).map((text) => `  ← ${text}`),
  ];
  const comment = head.map((line) => `# ${line.replaceAll('\n', ' ')}\n`).join('');
  await app.diffs.openVersions(
    `${object.split('/').at(-1)}: revision ${revision}`,
    { name: `revision ${previous}/${object}`, text: comment + (await yamlAt(previous)) },
    { name: `revision ${revision}/${object}`, text: comment + (await yamlAt(revision)) },
  );
}

async function undo(app: App, object: string, revision: number): Promise<void> {
  const response = await app.lab.call('undoObject', { object, revision });
  if (response.code >= 400) throw new Error((response.body as Status).message ?? `HTTP ${response.code}`);
  app.log(`${object} has the content of revision ${revision} again.`);
  vscode.window.setStatusBarMessage(`$(discard) ${object} is as it was at revision ${revision}`, 5000);
}
