// Finds a field of a stored object in the file that the object was applied from, as that file is now.
import { shownText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import type { Place, Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import { parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Range } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import { lineAt, placeIn } from '../../lab-cluster/manifests/validation/picture/excerpt.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { Manifests } from '../editor/manifests.ts';
import { refOfManifest } from '../kube/resources.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { faultyField } from '../../webview/protocol.ts';
import type { AppliedSources } from './applied-sources.ts';

type Field = Pick<Problem, 'object' | 'path'>;

export interface FieldInFile {
  readonly uri: vscode.Uri;
  readonly text: string;
  readonly manifest: Range;
  /** Offsets in the manifest. */
  readonly field: Range;
  /** Only for an object of a chart or an overlay, whose fields are in several files: the name of this one. */
  readonly name?: string;
}

/** Each costs a search in a text. The picture has room for fewer notes. */
const maxPlaced = 100;

export class FilePlaces implements vscode.Disposable {
  readonly #sources: AppliedSources;
  readonly #reader: ManifestClient;
  readonly #manifests: Manifests;
  readonly #lab: LabClient;
  readonly #known = new Map<string, Promise<Place | undefined>>();
  readonly #changes = new Emitter<void>();
  readonly #subscriptions: vscode.Disposable;

  constructor(sources: AppliedSources, reader: ManifestClient, manifests: Manifests, lab: LabClient) {
    this.#lab = lab;
    this.#sources = sources;
    this.#reader = reader;
    this.#manifests = manifests;
    this.#subscriptions = vscode.Disposable.from(
      manifests.onDidRead(() => this.forget()),
      manifests.onDidClose(() => this.forget()),
    );
  }

  /** Fires when a place that was asked for may have changed. */
  readonly onChange = this.#changes.event;

  forget(): void {
    if (this.#known.size === 0) return;
    this.#known.clear();
    this.#changes.fire();
  }

  /** The problems, each with its place if a file has the faulty value. */
  async placed(problems: readonly Problem[]): Promise<readonly Problem[]> {
    const places = await Promise.all(problems.slice(0, maxPlaced).map((problem) => this.#faultyPlaceOf(problem)));
    return problems.map((problem, index) =>
      places[index] === undefined ? problem : { ...problem, place: places[index] },
    );
  }

  /** `api.yaml:34`, or empty. */
  async lineOf(field: Field): Promise<string> {
    const place = await this.#placeOf(field);
    return place === undefined ? '' : `${place.file}:${place.line}`;
  }

  /** Rejects if the file is gone. */
  async find({ object, path }: Field, method: 'locate' | 'locateValue'): Promise<FieldInFile | undefined> {
    const source = this.#sources.of(object);
    const ref = parseRef(object);
    if (ref === undefined) return undefined;
    if (source === undefined) return this.#findRendered({ object, path });
    const { uri } = source;
    const document = openDocument(uri);
    const reading = document && this.#manifests.of(document);
    const outline = reading?.documents.find((each) => {
      const named = refOfManifest(each, ref.namespace ?? '');
      return named?.plural === ref.plural && named.name === ref.name && named.namespace === ref.namespace;
    });
    const text = await textAt(uri);
    // A closed file has no outlines, so its manifest must still be as it was applied.
    const start = outline?.start ?? (source.text === '' ? -1 : text.indexOf(source.text));
    if (start < 0) return undefined;
    const end = outline?.end ?? start + source.text.length;
    return {
      uri,
      text,
      manifest: { start, end },
      field: await this.#reader.call(method, { text: text.slice(start, end), path }),
    };
  }

  /**
   * Whether the file still is as it was applied, the field has changed in the cluster since, and Apply would set it
   * back.
   */
  async isRestoredByApply(field: Field): Promise<boolean> {
    // The path of a whole spec or container does not say which of its fields is at fault.
    const isSingleField = field.path.length > 1 && typeof field.path.at(-1) === 'string';
    return isSingleField && (await this.fileThatReverts(field)) !== undefined;
  }

  /** The same for the field or any below it. Returns the name of the file, and the first such field. */
  async fileThatReverts({ object, path }: Field): Promise<{ file: string; path: Field['path'] } | undefined> {
    const source = this.#sources.of(object);
    const text = await this.#unchangedText(object);
    if (source === undefined || text === undefined) return undefined;
    const [forecast] = await this.#lab.call('forecastTexts', {
      texts: [text],
      namespace: parseRef(object)?.namespace ?? 'default',
    });
    const { relation, fields = [] } = forecast?.objects[0] ?? {};
    // An Apply of another text in the terminal makes this one count as edited.
    if (relation !== 'drifted' && relation !== 'edited') return undefined;
    const changed = fields.find((field) => path.every((step, depth) => step === field[depth]));
    return changed && { file: this.#sources.nameOf(source.uri), path: changed };
  }

  /** Whether the file still is as it was applied, and does not have the field. */
  async lacks({ object, path }: Field): Promise<boolean> {
    const text = await this.#unchangedText(object);
    const [manifest] = text === undefined ? [] : (await this.#reader.call('objects', { text, source: object })).objects;
    return manifest !== undefined && valueAt(manifest, path) === undefined;
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** Only its line counts as its manifest, because the next line of a values file may have a password. */
  async #findRendered({ object, path }: Field): Promise<FieldInFile | undefined> {
    const found = await this.#sources.rendered?.find(object, path);
    if (found === undefined) return undefined;
    const { uri, name, range } = found;
    const text = await textAt(uri);
    const lines = text.split('\n', range.start.line + 1);
    const length = lines.at(-1)?.trimEnd().length ?? 0;
    const start = lines.slice(0, -1).reduce((sum, line) => sum + line.length + 1, 0);
    const field = {
      start: range.start.character,
      end: range.end.line === range.start.line ? range.end.character : length,
    };
    return { uri, name, text, manifest: { start, end: start + length }, field };
  }

  async #unchangedText(object: string): Promise<string | undefined> {
    const source = this.#sources.of(object);
    if (source === undefined || source.text === '') return undefined;
    return (await textAt(source.uri)).includes(source.text) ? source.text : undefined;
  }

  async #faultyPlaceOf(problem: Field): Promise<Place | undefined> {
    const place = await this.#placeOf(problem);
    return place === undefined || (await this.isRestoredByApply(problem).catch(() => false)) ? undefined : place;
  }

  #placeOf(problem: Field): Promise<Place | undefined> {
    const place = this.#known.get(faultyField(problem)) ?? this.#search(problem).catch(() => undefined);
    this.#known.set(faultyField(problem), place);
    return place;
  }

  async #search(problem: Field): Promise<Place | undefined> {
    const found = await this.find(problem, 'locateValue');
    if (found === undefined) return undefined;
    const { uri, text, manifest, field, name: file = this.#sources.nameOf(uri) } = found;
    const hasSecret = problem.object.startsWith('secrets/');
    return placeIn(
      { file, text: text.slice(manifest.start, manifest.end), firstLine: lineAt(text, manifest.start), hasSecret },
      field,
    );
  }
}

function openDocument(uri: vscode.Uri): vscode.TextDocument | undefined {
  return vscode.workspace.textDocuments.find((each) => each.uri.toString() === uri.toString());
}

async function textAt(uri: vscode.Uri): Promise<string> {
  return openDocument(uri)?.getText() ?? shownText(await vscode.workspace.fs.readFile(uri));
}
