// Remembers the file from which each object was last applied, so that the user can open them in the cluster view after
// a failure.
import { vscode } from '../vscode.ts';
import type { SourceLine } from '../../webview/extension-api.ts';
import type { Source } from '../../webview/protocol.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { pluralOfKind } from '../kube/resources.ts';
import type { FieldPath } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import { showLine } from './show-line.ts';
import type { ManifestOutline } from '../../lab-cluster/manifests/validation/manifest-types.ts';

interface Place {
  readonly uri: vscode.Uri;
  /** The manifest as it was applied. Empty if it was too long to save. */
  readonly text: string;
}

export interface SavedPlace extends Omit<Place, 'uri'> {
  readonly object: string;
  readonly uri: string;
}

/**
 * Beyond this, the longest manifests are saved without their text. Their fields are then found only while their files
 * are open.
 */
const MAX_SAVED_CHARACTERS = 500_000;

export interface AppliedText {
  readonly uri: vscode.Uri;
  readonly text: string;
}

export type AppliedOutline = Pick<ManifestOutline, 'apiVersion' | 'kind' | 'name' | 'start' | 'end'>;

/** A field of an object, in the value, template or patch that gave it. */
export interface RenderedField {
  readonly uri: vscode.Uri;
  /** The name of the file for the user. */
  readonly name: string;
  readonly range: vscode.Range;
}

/** The objects that come from charts and overlays. Their fields are in several files. */
export interface RenderedSources {
  /** The file with a name that `find` has given for this object. */
  uriOf(object: string, name: string): vscode.Uri | undefined;
  find(object: string, path: FieldPath): Promise<RenderedField | undefined>;
}

export class AppliedSources {
  /** A plain file that was applied later counts more. */
  rendered: RenderedSources | undefined;
  readonly #places = new Map<string, Place>();

  /** `refs`: the objects that were applied. The text may contain others. */
  note({ uri, text: whole }: AppliedText, outlines: readonly AppliedOutline[], refs: readonly ObjectRef[]): void {
    const sent = new Map(refs.map((ref) => [`${ref.plural} ${ref.name}`, refText(ref)]));
    for (const { apiVersion, kind, name, start, end } of outlines.toSorted((a, b) => a.start - b.start)) {
      const object = sent.get(`${pluralOfKind(apiVersion, kind)} ${name}`);
      if (object !== undefined) this.#places.set(object, { uri, text: whole.slice(start, end) });
    }
  }

  forget(refs: readonly ObjectRef[]): void {
    for (const ref of refs) this.#places.delete(refText(ref));
  }

  clear(): void {
    this.#places.clear();
  }

  save(): readonly SavedPlace[] {
    let room = MAX_SAVED_CHARACTERS;
    const bySize = [...this.#places.values()].sort((a, b) => a.text.length - b.text.length);
    const fitting = new Set(bySize.filter(({ text }) => (room -= text.length) >= 0));
    return [...this.#places].map(([object, place]) => ({
      ...place,
      object,
      uri: String(place.uri),
      ...(!fitting.has(place) && { text: '' }),
    }));
  }

  /** An Apply that has started the cluster counts more. */
  restore(saved: readonly SavedPlace[]): void {
    for (const { object, uri, ...place } of saved)
      if (!this.#places.has(object)) this.#places.set(object, { ...place, uri: vscode.Uri.parse(uri) });
  }

  of(object: string): Pick<Place, 'uri' | 'text'> | undefined {
    return this.#places.get(object);
  }

  list(): readonly Source[] {
    return [...this.#places].map(([object, { uri }]) => ({ object, file: lastParts(uri, 1) }));
  }

  /** The name of the file, with as many folders as tell it from the other files. */
  nameOf(uri: vscode.Uri): string {
    const others = [...this.#places.values()].filter((place) => place.uri.path !== uri.path);
    let parts = 1;
    while (others.some((other) => lastParts(other.uri, parts) === lastParts(uri, parts))) parts++;
    return lastParts(uri, parts);
  }

  /** `line` is counted from 1. */
  async open({ object, file = '', line }: SourceLine, viewColumn: vscode.ViewColumn): Promise<void> {
    const uri = this.#places.get(object)?.uri ?? this.rendered?.uriOf(object, file);
    if (uri !== undefined) await showLine(uri, line, viewColumn);
  }
}

function lastParts({ path }: vscode.Uri, count: number): string {
  return path.split('/').slice(-count).join('/');
}
