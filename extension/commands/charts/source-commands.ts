// What the commands for charts and overlays share: the conditions of their menus, and the file that they act on.
import { vscode } from '../../vscode.ts';
import { when } from '../command.ts';

const isOpenPart = 'resourcePath in kubelab.sourceFiles';
/** The explorer knows only the name of a closed file. */
const looksLikePart =
  'resourceFilename =~ /^(Chart\\.yaml|kustomization\\.ya?ml|Kustomization|.*values.*\\.ya?ml)$/ || resourceLangId == helm || resourceExtname == .tpl';
/** The menu of every folder in every project is no place for them. */
const isFolder =
  'explorerResourceIsFolder && (kubelab.hasSources || kubelab.hasManifestFiles || kubelab.hasManifests || kubelab.active)';
const isOtherLanguage = `!(${when.yaml}) && !(${when.manifest})`;

export const whenSource = {
  open: isOpenPart,
  inExplorer: `${isOpenPart} || ${looksLikePart} || ${isFolder}`,
  /** Apply File and its relatives are in the menus of manifests, and do the same there. */
  openNotManifest: `${isOpenPart} && !(${when.manifest})`,
  inExplorerNotYaml: `${isOpenPart} && ${isOtherLanguage} || resourceLangId == helm && ${isOtherLanguage} || resourceExtname == .tpl || ${isFolder}`,
} as const;

/** The file or folder of a menu or a CodeLens, otherwise the file in the active editor. */
export function chosenUri(argument: unknown): vscode.Uri | undefined {
  return argument instanceof vscode.Uri ? argument : vscode.window.activeTextEditor?.document.uri;
}
