// Computes the picture of a draft in the worker, from the files and the settings that the warnings use.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { looksIn } from '../../lab-cluster/pictures/legend/looks.ts';
import { counted, listed } from '../../lab-cluster/base/text/phrases.ts';
import { readDocument } from '../../lab-cluster/clients/kubectl/yaml-documents.ts';
import {
  type DrawnObjects,
  drawnObjects,
  MAX_DRAWN_OBJECTS,
} from '../../lab-cluster/manifests/validation/picture/drawn-objects.ts';
import { lineAt } from '../../lab-cluster/manifests/validation/picture/excerpt.ts';
import { filesDiagram } from '../../lab-cluster/manifests/validation/picture/files-diagram.ts';
import { LastValid } from '../../lab-cluster/manifests/validation/picture/last-valid.ts';
import { commonFolderOf, folderOf, foldersAbove } from '../../lab-cluster/manifests/validation/warnings/folders.ts';
import { KUSTOMIZATION, Kustomizations } from '../../lab-cluster/manifests/validation/warnings/kustomizations.ts';
import type { ManifestFile, PlacedDocument } from '../../lab-cluster/manifests/validation/warnings/written-document.ts';
import type { DraftDocument, DraftFiles, PreviewAnswer, PreviewManifests } from './manifest-protocol.ts';
import { definesOneOf, objectsIn } from './other-versions.ts';
import { manifestsToApply } from './preview-manifests.ts';
import { relatedFiles } from './related-files.ts';
import type { WorkspaceState } from './workspace-warnings.ts';

const NOTHING: Diagram = { source: 'files', cards: [], lines: [], problems: [], namespaces: [] };

interface Collected {
  readonly files: ReadonlyMap<string, ManifestFile>;
  readonly drawn: DrawnObjects;
  readonly kustomization: string | undefined;
  readonly nameOf: (file: string) => string;
  readonly title: string;
  /** `web.yaml, line 12` for each error whose manifest is drawn in an earlier version. */
  readonly halfTyped: readonly string[];
  readonly leftOut: readonly string[];
  /** Those that are drawn with a made-up value. */
  readonly placeholders: readonly string[];
}

export class WorkspacePreview {
  readonly #lastValid = new LastValid();
  readonly #validKustomizations = new Map<string, ManifestFile>();
  #diagram = NOTHING;
  /** A related file stays while the user types, even if a typo cuts the link to it. `wiring` is that of the search. */
  #related = { anchors: '', files: new Set<string>(), wiring: '' };
  /** `warnings` is replaced whenever a file, a setting or an object of the cluster changes. */
  #last: { readonly warnings: object; readonly chosen: string; readonly answer: PreviewAnswer } | undefined;

  picture(chosen: DraftFiles, state: WorkspaceState, cluster: Diagram | undefined): PreviewAnswer {
    const asked = { warnings: state.warnings, chosen: JSON.stringify(chosen) };
    if (this.#last?.warnings === asked.warnings && this.#last.chosen === asked.chosen) return this.#last.answer;
    const anchors = JSON.stringify([chosen.anchors.toSorted(), chosen.extent]);
    if (this.#related.anchors !== anchors) this.#related = { anchors, files: new Set(), wiring: '' };
    const first = this.#draw(chosen, state, cluster);
    const answer = this.#findRelated(chosen, state, first) ? this.#draw(chosen, state, cluster) : first;
    this.#related.wiring = wiringText(answer, state);
    this.#last = { ...asked, answer };
    return answer;
  }

  /** Returns whether it has found more files. The search reads the whole folder, so it waits for a change of the links. */
  #findRelated({ anchors, extent }: DraftFiles, state: WorkspaceState, drawn: PreviewAnswer): boolean {
    const { files, wiring } = this.#related;
    if (extent !== 'related' || wiring === wiringText(drawn, state)) return false;
    const found = anchors
      .filter((anchor) => state.files.has(anchor))
      .flatMap((anchor) => relatedFiles(anchor, looseFiles(anchor, state.warnings), state))
      .filter((file) => !files.has(file) && !anchors.includes(file));
    for (const file of found) files.add(file);
    return found.length > 0;
  }

  #draw(chosen: DraftFiles, state: WorkspaceState, cluster: Diagram | undefined): PreviewAnswer {
    const collected = this.#collect(chosen, state);
    const { namespace } = chosen;
    const { files, drawn, nameOf, title } = collected;
    const { objects: stored, ...settings } = state.settings;
    const looks = new Map([...looksIn(this.#diagram), ...looksIn(cluster ?? NOTHING)]);
    const isTooLarge = drawn.objects.length > MAX_DRAWN_OBJECTS;
    this.#diagram = isTooLarge
      ? NOTHING
      : filesDiagram(drawn, { ...settings, namespace, files, nameOf, stored, cluster, looks });
    const hasManifest = ({ document: { content } }: PlacedDocument): boolean =>
      content.objects.length + content.unreadable.length > 0;
    const shown = drawn.files.filter((file) => files.get(file)?.documents().some(hasManifest));
    const notice = noticeOf(collected);
    return {
      preview: {
        title,
        diagram: this.#diagram,
        files: shown.map(nameOf),
        objectCount: drawn.objects.length,
        ...(notice && { notice }),
      },
      uris: Object.fromEntries(drawn.files.map((file) => [nameOf(file), file])),
      ...(collected.kustomization === undefined && !isTooLarge && { documents: documentsOf(collected) }),
      hasError: collected.halfTyped.length > 0,
      hasPlaceholders: collected.placeholders.length > 0,
    };
  }

  /** What the picture shows, or the reason why it cannot be applied. */
  manifests(chosen: DraftFiles, state: WorkspaceState): PreviewManifests | string {
    const collected = this.#collect(chosen, state);
    const [error] = collected.halfTyped;
    if (error !== undefined) return `${error} has an error.`;
    if (collected.placeholders.length > 0)
      return `${collected.placeholders[0]} is a placeholder. Apply the folder, and kubelab makes up a value for it.`;
    if (collected.drawn.objects.length === 0) return 'These files have no valid manifest.';
    const files = manifestsToApply(collected);
    return typeof files === 'string' ? files : { ...files, title: collected.title, leftOut: collected.leftOut };
  }

  /** The user hasn't opened a related file, so it may only add objects. It never changes one that exists. */
  #looseFiles({ anchors, extent, namespace, unwanted = [] }: DraftFiles, state: WorkspaceState): readonly string[] {
    const [anchor = ''] = anchors;
    if (extent === 'application') return looseFiles(anchor, state.warnings);
    const { files, settings } = state;
    const related = [...this.#related.files].filter((file) => !unwanted.includes(file)).sort();
    const known =
      related.length === 0 ? [] : [...settings.objects, ...anchors.flatMap((each) => objectsIn(files.get(each)))];
    const isKnown = definesOneOf(known, namespace);
    return [...related.filter((file) => !isKnown(files.get(file))), ...anchors.toReversed()];
  }

  #collect(chosen: DraftFiles, state: WorkspaceState): Collected {
    const { files: present } = state;
    const [anchor = ''] = chosen.anchors;
    const files = new Map(present);
    const brokenKustomizations = this.#keepValidKustomizations(files);
    const all = new Kustomizations(files);
    const kustomization = chosen.extent === 'application' ? kustomizationOf(anchor, all) : undefined;
    const loose = kustomization === undefined ? this.#looseFiles(chosen, state) : [];
    const used = kustomization === undefined ? loose : all.partsOf(kustomization).files;
    const folder = commonFolderOf(kustomization === undefined ? used : [`${kustomization}/`, ...used]);
    const nameOf = (file: string): string => readable(file.slice(folder.length).replace(/^\/|^untitled:/, ''));
    const halfTyped = brokenKustomizations.filter((file) => folderOf(file) === kustomization).map(nameOf);
    const leftOut: string[] = [];
    for (const name of used) {
      const typed = files.get(name);
      if (typed === undefined) continue;
      const { file, kept } = this.#lastValid.of(name, typed);
      files.set(name, file);
      for (const { start, document } of typed.documents()) {
        // A patch is no complete object.
        const isLost =
          document.errorStart !== undefined || (kustomization === undefined && document.content.unreadable.length > 0);
        const list = kept.includes(start) ? halfTyped : isLost ? leftOut : undefined;
        list?.push(`${nameOf(name)}, line ${lineAt(typed.text, start + (document.errorStart ?? 0))}`);
      }
    }
    const folders = kustomization === undefined ? [] : [kustomization];
    const drawn = drawnObjects({
      files,
      kustomizations: new Kustomizations(files),
      folders,
      loose,
      namespace: chosen.namespace,
    });
    const sources = new Set(drawn.objects.map(({ source }) => source));
    const isOneFile = sources.size <= 1 && kustomization === undefined;
    const title = isOneFile
      ? lastName([...sources][0] ?? anchor)
      : `${lastName(kustomization ?? (folder || folderOf(anchor)))}/`;
    const placeholders = [
      ...new Set(
        used.flatMap((file) => present.get(file)?.fills ?? []).flatMap(({ placeholder }) => placeholder ?? []),
      ),
    ];
    return {
      files,
      placeholders,
      drawn: { ...drawn, files: [...drawn.files].sort() },
      kustomization,
      nameOf,
      title,
      halfTyped,
      leftOut,
    };
  }

  /** Returns the kustomizations that it has replaced. */
  #keepValidKustomizations(files: Map<string, ManifestFile>): readonly string[] {
    const replaced: string[] = [];
    for (const [name, file] of files) {
      const earlier = this.#validKustomizations.get(name);
      if (earlier === file || !KUSTOMIZATION.test(name)) continue;
      if (earlier === undefined || readDocument(file.text).ok) this.#validKustomizations.set(name, file);
      else {
        files.set(name, earlier);
        replaced.push(name);
      }
    }
    return replaced;
  }
}

export function applicationParts(anchor: string, state: WorkspaceState): readonly string[] {
  const kustomization = kustomizationOf(anchor, new Kustomizations(state.files));
  return kustomization === undefined
    ? relatedFiles(anchor, looseFiles(anchor, state.warnings), state)
    : [kustomization];
}

/** Of two versions of an object, the later one counts. */
function looseFiles(anchor: string, warnings: WorkspaceState['warnings']): readonly string[] {
  const neighbours = [...warnings.appliedWith(anchor)].sort();
  return [...neighbours.filter((file) => file !== anchor), ...neighbours.filter((file) => file === anchor)];
}

/** A base with several overlays is drawn without them. */
function kustomizationOf(anchor: string, kustomizations: Kustomizations): string | undefined {
  if (KUSTOMIZATION.test(anchor)) return folderOf(anchor);
  const [first, second] = kustomizations.buildsWith(anchor, 2);
  if (first !== undefined && second === undefined) return first.folder;
  return foldersAbove(anchor).find((folder) => kustomizations.partsOf(folder).files.includes(anchor)) ?? first?.folder;
}

/** It changes when an edit may have linked the drawn files with others. */
function wiringText({ preview: { diagram, objectCount } }: PreviewAnswer, { files }: WorkspaceState): string {
  const cards = diagram.cards.map(({ key, labels }) => [key, labels]);
  return JSON.stringify([files.size, objectCount, cards, diagram.lines.map(({ key }) => key)]);
}

function documentsOf({ files, drawn, nameOf }: Collected): readonly DraftDocument[] {
  const origins = new Map(
    drawn.objects.flatMap(({ origin }) => (origin ? [[origin.placed, origin.file] as const] : [])),
  );
  // The documents of a file come in their order, so its lines are counted only once.
  let last = { file: '', start: 0, line: 1 };
  return [...origins].map(([{ start, document }, file]) => {
    const from = last.file === file && last.start <= start ? last : { start: 0, line: 1 };
    const between = files.get(file)?.text.slice(from.start, start) ?? '';
    last = { file, start, line: from.line + lineAt(between, between.length) - 1 };
    return { file: nameOf(file), text: document.text, firstLine: last.line };
  });
}

function noticeOf({ drawn, halfTyped, leftOut, placeholders, nameOf }: Collected): string | undefined {
  const { length } = drawn.objects;
  const [repeated] = drawn.replaced;
  if (length > MAX_DRAWN_OBJECTS)
    return `These files have ${length} objects. A preview shows at most ${MAX_DRAWN_OBJECTS}.`;
  if (halfTyped.length > 0) return `${halfTyped[0]} has an error, so the picture shows the last valid version.`;
  if (leftOut.length > 1)
    return `The picture leaves out ${counted(leftOut.length, 'invalid manifest')}. The first is in ${leftOut[0]}.`;
  if (leftOut.length > 0) return `The picture leaves out the invalid manifest in ${leftOut[0]}.`;
  if (drawn.incomplete.length > 0)
    return 'The picture leaves out the parts of this kustomization that kubelab cannot build.';
  if (length === 0) return 'These files have no manifest.';
  if (placeholders.length > 0) return `Filled with made-up values: ${listed(placeholders)}.`;
  if (repeated === undefined) return undefined;
  const { object, origin } = repeated.later;
  return `${object.kind} ${object.metadata.name} is defined twice. The picture shows ${origin ? `the one in ${nameOf(origin.file)}` : 'the later one'}.`;
}

function lastName(uri: string): string {
  return readable(uri.slice(uri.lastIndexOf('/') + 1).replace(/^untitled:/, ''));
}

/** VS Code has escaped these names, so they are valid. */
function readable(part: string): string {
  return decodeURIComponent(part);
}
