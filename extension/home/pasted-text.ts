// Decides whether text that was pasted on Home is worth opening in the playground. Pure.
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { readDocument } from '../../lab-cluster/clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import { looksLikeCompose } from '../../lab-cluster/manifests/project/compose/compose-files.ts';
import {
  beginsLikeManifest,
  isForOtherTool,
  isManifest,
  looksLikeManifest,
  resemblesManifest,
} from '../../lab-cluster/manifests/validation/is-manifest.ts';

const MAX_CHARACTERS = 1_000_000;
const EXPECTED = 'A manifest is YAML with the fields apiVersion, kind and metadata.';

/**
 * Returns what to tell the user, or undefined for a text that opens. A manifest with mistakes opens too: the editor
 * explains them. A Compose file opens only where it can get a folder of its own.
 */
export function pasteProblem(text: string, { takesCompose = false } = {}): string | undefined {
  if (text.trim() === '') return 'There’s nothing to draw yet. Copy a Kubernetes manifest, and paste it here.';
  if (text.length > MAX_CHARACTERS) return 'That’s more than a million characters. Paste a smaller part of it.';
  if (looksLikeCompose(text))
    return takesCompose
      ? undefined
      : 'That’s a Compose file. Open its folder, and run “Kubelab: Create Manifests from Compose”.';
  let hasOtherSettings = false;
  for (const { text: document } of splitDocuments(text)) {
    if (looksLikeManifest(document) || beginsLikeManifest(document)) return undefined;
    const read = readDocument(document);
    if (!read.ok || !isMap(read.value)) continue;
    if (isManifest(read.value) || resemblesManifest(read.value)) return undefined;
    hasOtherSettings ||= isForOtherTool(read.value);
  }
  return hasOtherSettings
    ? `That looks like the settings of a tool such as kubectl or Kustomize. ${EXPECTED}`
    : `That doesn’t look like a Kubernetes manifest. ${EXPECTED}`;
}
