// Knows which file each object of the running cluster was applied from, and saves that with the cluster.
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { SourceLine } from '../../webview/extension-api.ts';
import type { Source } from '../../webview/protocol.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { Manifests } from '../editor/manifests.ts';
import { type ClusterMemo, createMemo } from '../lab/cluster-memo.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { vscode } from '../vscode.ts';
import {
  type AppliedOutline,
  AppliedSources,
  type AppliedText,
  type RenderedSources,
  type SavedPlace,
} from './applied-sources.ts';
import { FilePlaces } from './file-places.ts';

export class AppliedFileIndex implements vscode.Disposable {
  readonly places: FilePlaces;
  readonly #sources = new AppliedSources();
  readonly #saved: ClusterMemo<SavedPlace>;
  readonly #changes = new Emitter<void>();
  readonly #subscriptions: vscode.Disposable;

  /** Fires when objects were applied from a file, and when the cluster has ended. */
  readonly onChange = this.#changes.event;

  constructor(lab: LabClient, reader: ManifestClient, manifests: Manifests) {
    this.places = new FilePlaces(this.#sources, reader, manifests, lab);
    this.#saved = createMemo<SavedPlace>(lab, 'sources', (saved) => {
      this.#sources.restore(saved);
      this.#announce();
    });
    const clearing = lab.onState((state) => {
      if (state !== null) return;
      this.#sources.clear();
      this.#announce();
    });
    this.#subscriptions = vscode.Disposable.from(this.#saved, this.places, clearing);
  }

  list(): readonly Source[] {
    return this.#sources.list();
  }

  /** The file that an object was last applied from, and its manifest then. */
  sourceOf(object: string): ReturnType<AppliedSources['of']> {
    return this.#sources.of(object);
  }

  /** Call this when manifests of a file were applied. */
  noteSources(file: AppliedText, outlines: readonly AppliedOutline[], refs: readonly ObjectRef[]): void {
    this.#sources.note(file, outlines, refs);
    this.#saved.save(this.#sources.save());
    this.#announce();
  }

  /** Call this when a chart or an overlay has written these objects. */
  forgetSources(refs: readonly ObjectRef[]): void {
    this.#sources.forget(refs);
    this.#saved.save(this.#sources.save());
  }

  /** Call this when the objects of charts and overlays have changed, or their files. */
  noteRendered(rendered: RenderedSources): void {
    this.#sources.rendered = rendered;
    this.#announce();
  }

  async open(line: SourceLine, column: vscode.ViewColumn): Promise<void> {
    await this.#sources.open(line, column);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #announce(): void {
    this.places.forget();
    this.#changes.fire();
  }
}
