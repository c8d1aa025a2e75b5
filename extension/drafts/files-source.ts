// Draws and applies the draft of plain manifest files, and finds the files that the user has open.
import type { App } from '../app.ts';
import type { DraftFiles } from '../editor/manifest-protocol.ts';
import { manifestFiles } from '../editor/manifests.ts';
import { showWarning } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import type { DraftSource } from './draft-source.ts';

/**
 * The visible and the unsaved manifests, with `first` ahead of the others. A chart or an overlay isn't applied file by
 * file, so its files don't count.
 */
export function openManifests(
  { manifests, sources }: App,
  first: vscode.TextDocument | undefined,
): readonly vscode.TextDocument[] {
  const visible = vscode.window.visibleTextEditors.map(({ document }) => document);
  const unsaved = vscode.workspace.textDocuments.filter(({ isDirty }) => isDirty);
  const all = [...new Set([...visible, ...unsaved])].filter(
    (each) =>
      manifests.hasManifests(each) &&
      manifests.canApply(each) &&
      vscode.languages.match(manifestFiles(), each) > 0 &&
      !sources.claims(each),
  );
  return all.toSorted((a, b) => Number(b === first) - Number(a === first));
}

/** One Apply has one namespace, so the first file decides, and files that go to another one are left out. */
export function filesSource(
  app: App,
  documents: readonly vscode.TextDocument[],
  extent: DraftFiles['extent'],
): DraftSource {
  const [document] = documents;
  const unwanted: string[] = [];
  const chosen = (): DraftFiles => {
    const namespace = app.namespaces.of(document?.uri);
    const anchors = documents.filter(({ uri }) => app.namespaces.of(uri) === namespace).map(({ uri }) => String(uri));
    return { anchors, extent, namespace, unwanted };
  };
  return {
    document,
    draw: (cluster) => app.reader.call('preview', { ...chosen(), cluster }),
    leaveOut(uris) {
      const known = [...chosen().anchors, ...unwanted];
      const found = extent === 'related' ? uris.filter((uri) => !known.includes(uri)) : [];
      unwanted.push(...found);
      return found.length > 0;
    },
    async apply(looks, only) {
      if (only !== undefined) {
        if (!(await app.ensureCluster())) return false;
        await app.lab.call('keepLooks', { looks });
        // It shows its outcome in the view, which ends a preview.
        await vscode.commands.executeCommand('kubelab.applyFile', only);
        return false;
      }
      const found = await app.reader.call('previewManifests', chosen());
      if (found !== null && typeof found !== 'string')
        return (await import('../commands/apply/apply-previewed.ts')).applyPreviewed(app, found, looks);
      void showWarning(`Nothing was sent. ${found ?? 'Try again.'}`);
      return false;
    },
  };
}
