// Reads complete YAML files for the editor and returns their outlines and problems. It runs in a worker, so typing
// never waits for it.
import { stringify } from 'yaml';
import type { CatalogFor, TypeName } from '../../api/custom/catalog-for.ts';
import type { Kind } from '../../api/kind.ts';
import { BASE_RELEASE, type Release } from '../../api/shared/releases/release.ts';
import { Definitions, FileDefinitions } from './definitions.ts';
import { withoutFixesIfEncrypted } from './encrypted-files.ts';
import type { FileRole } from './file-role.ts';
import type { CheckObject, Problem, Purpose, Reading } from './manifest-types.ts';
import { type ManifestReading, readManifest } from './read-manifest.ts';
import { movedProblem } from './reading-change.ts';
import { type PlacedDocument, WrittenDocument } from './warnings/written-document.ts';
import { DocumentCache } from '../../clients/kubectl/yaml-documents.ts';
import { isMap } from '../../clients/kubectl/values.ts';
import { isBinary, maxCheckedCharacters, type Segment, splitDocuments } from '../../clients/kubectl/yaml-text.ts';

/** Number of files in the cache. The least recently used file is removed first. */
const maxFiles = 50;

interface KnownFile {
  readonly role: FileRole;
  readonly release: Release;
  readonly documents: DocumentCache<KnownDocument>;
  /** Those of the last text that needed them. */
  definitions: FileDefinitions | undefined;
  written: readonly PlacedDocument[];
}

/** A reading stays valid as long as the custom kinds that it has used stay the same. */
interface KnownDocument {
  reading: ManifestReading | undefined;
  written?: WrittenDocument;
  used: readonly (readonly [TypeName, readonly Kind[]])[];
}

interface Part extends Segment {
  /** True if the separator `---` before this part is missing. */
  readonly lacksSeparator: boolean;
}

export class ManifestReader {
  readonly #check: CheckObject;
  readonly #definitions: Definitions;
  readonly #purpose: Purpose;
  readonly #files = new Map<string, KnownFile>();

  /** `definitions` are those outside the file that is read. */
  constructor(check: CheckObject, definitions = new Definitions(), purpose: Purpose = 'editor') {
    this.#purpose = purpose;
    this.#check = check;
    this.#definitions = definitions;
  }

  /**
   * Returns everything that the editor shows of a file. Yields after each document that is not in the cache. `file` is
   * the key in the cache, and `role` comes from the files around it (file-role.ts).
   */
  *read(file: string, text: string, role: FileRole = 'manifest'): Generator<void, Reading> {
    const cached = this.#fileOf(file, role);
    cached.written = [];
    if (isBinary(text)) return notice(text, 'This file does not look like text, so it is not checked.');
    if (this.#purpose === 'editor' && text.length > maxCheckedCharacters) return tooLarge(text);
    const parts = splitDocuments(text).flatMap(splitAtMissingSeparators);
    const documents = finished(cached.documents.resolve(parts.map((part) => part.text)));
    const catalogFor = this.catalogFor(file, text);
    const readings: ManifestReading[] = [];
    for (const [index, known] of documents.entries()) {
      const isKnown =
        known.reading !== undefined &&
        known.used.every(([type, kinds]) => areSame(kinds, catalogFor(type).customKinds));
      readings.push(
        isKnown && known.reading
          ? known.reading
          : this.#readDocument(known, parts[index]?.text ?? '', role, catalogFor),
      );
      if (!isKnown) yield;
    }
    cached.written = documents.flatMap(({ written }, index) =>
      written ? [{ start: parts[index]?.start ?? 0, document: written }] : [],
    );
    const found = collect(parts, readings);
    // The fixes for rendered text go to other files.
    const reading = role === 'rendered' ? found : { ...found, problems: withoutFixesIfEncrypted(text, found.problems) };
    return this.#purpose === 'editor' ? withEncodingWarning(text, reading) : reading;
  }

  /** The documents of the file that `read` has just finished, for the warnings about its application. */
  documentsOf(file: string): readonly PlacedDocument[] {
    return this.#files.get(file)?.written ?? [];
  }

  /** The kinds that the manifests in this text of a file can have. */
  catalogFor(file: string, text: string): CatalogFor {
    let own: FileDefinitions | undefined;
    return this.#definitions.catalogFor(file, () => {
      const known = this.#files.get(file);
      own ??= new FileDefinitions(text, known?.definitions);
      if (known !== undefined) known.definitions = own;
      return own;
    });
  }

  /** A reader with the same rules and its own cache, for texts that are only tried. */
  another(): ManifestReader {
    return new ManifestReader(this.#check, this.#definitions, this.#purpose);
  }

  forget(file: string): void {
    this.#files.delete(file);
  }

  /** Formats an object as YAML, with the status last and, as in kubectl, without managedFields. */
  render(object: unknown): string {
    return stringify(readable(object), { lineWidth: 0, aliasDuplicateObjects: false });
  }

  #fileOf(file: string, role: FileRole): KnownFile {
    const before = this.#files.get(file);
    const unread = (): KnownDocument => ({ reading: undefined, used: [] });
    const { release } = this.#definitions;
    const known =
      before?.role === role && before.release === release
        ? before
        : { role, release, documents: new DocumentCache(unread), definitions: undefined, written: [] };
    this.#files.delete(file);
    this.#files.set(file, known);
    const [oldest] = this.#files.keys();
    if (this.#files.size > maxFiles && oldest !== undefined) this.#files.delete(oldest);
    return known;
  }

  #readDocument(known: KnownDocument, text: string, role: FileRole, catalogFor: CatalogFor): ManifestReading {
    const used = new Map<string, KnownDocument['used'][number]>();
    const recording: CatalogFor = (type) => {
      const catalog = catalogFor(type);
      if (type !== undefined) used.set(`${type.apiVersion} ${type.kind}`, [type, catalog.customKinds]);
      return catalog;
    };
    const { release = BASE_RELEASE } = catalogFor;
    const reading = readManifest(text, this.#check, role, Object.assign(recording, { release }), this.#purpose);
    const { outline, problems } = reading;
    known.written = new WrittenDocument(text, reading, release);
    known.used = [...used.values()];
    const customTypes = known.used.map(([type]) => type);
    return (known.reading = {
      outline: outline !== undefined && used.size > 0 ? { ...outline, customTypes } : outline,
      problems,
    });
  }
}

function areSame(left: readonly Kind[], right: readonly Kind[]): boolean {
  return left.length === right.length && left.every((kind, at) => kind === right[at]);
}

/** Runs a generator to its end and returns its result. */
export function finished<T>(steps: Generator<void, T>): T {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}

/** Sorts the fields for readers: type, metadata, desired state, status. */
function readable(object: unknown): unknown {
  if (!isMap(object) || !isMap(object['metadata'])) return object;
  const { apiVersion, kind, metadata, status, ...rest } = object;
  const { managedFields: _fields, ...named }: Record<string, unknown> = metadata;
  return { apiVersion, kind, metadata: named, ...rest, ...(status !== undefined && { status }) };
}

function notice(text: string, message: string): Reading {
  return {
    documents: [],
    problems: [{ start: 0, end: Math.min(text.length, 1), severity: 'information', code: 'file', message, fixes: [] }],
  };
}

/** VS Code decodes an open file itself, and leaves U+FFFD for each invalid byte. */
function withEncodingWarning(text: string, reading: Reading): Reading {
  const start = text.indexOf('\ufffd');
  if (start < 0 || reading.documents.length === 0) return reading;
  const message =
    'This character could not be decoded. If the file has another encoding, reopen it with that encoding and save it as UTF-8.';
  return {
    ...reading,
    problems: [...reading.problems, { start, end: start + 1, severity: 'warning', code: 'file', message, fixes: [] }],
  };
}

function tooLarge(text: string): Reading {
  const megabytes = (characters: number): string => `${(characters / 1_000_000).toFixed(1)} MB`;
  if (!/^apiVersion:/m.test(text)) return { documents: [], problems: [] };
  return notice(
    text,
    `This file is too large to be checked while you type (${megabytes(text.length)}; the limit is ${megabytes(maxCheckedCharacters)}). It can still be applied.`,
  );
}

/** Splits a document at a second `apiVersion:` in the first column, because the separator `---` is missing there. */
function splitAtMissingSeparators(segment: Segment): readonly Part[] {
  const starts = [...segment.text.matchAll(/^apiVersion:/gm)].map((match) => match.index);
  // With one kind and one metadata, the manifest only repeats that line.
  const isSingle = (): boolean =>
    [/^kind:/gm, /^metadata:/gm].every((field) => segment.text.match(field)?.length === 1);
  if (starts.length < 2 || isSingle()) return [{ ...segment, lacksSeparator: false }];
  const cuts = [0, ...starts.slice(1), segment.text.length];
  return cuts.slice(0, -1).map((cut, index) => ({
    start: segment.start + cut,
    text: segment.text.slice(cut, cuts[index + 1]),
    lacksSeparator: index > 0,
  }));
}

function collect(parts: readonly Part[], readings: readonly ManifestReading[]): Reading {
  const documents: Reading['documents'][number][] = [];
  const problems: Problem[] = [];
  parts.forEach((part, index) => {
    const reading = readings[index];
    if (reading?.outline === undefined) {
      problems.push(...(reading?.problems ?? []).map((problem) => movedProblem(problem, part.start)));
      return;
    }
    const { outline } = reading;
    const shared = part.lacksSeparator || (parts[index + 1]?.lacksSeparator ?? false);
    documents.push({
      ...outline,
      start: outline.start + part.start,
      end: outline.end + part.start,
      isReadable: outline.isReadable && !shared,
    });
    if (part.lacksSeparator && !outline.isTemplate) problems.push(missingSeparator(part.start));
    for (const problem of reading.problems) problems.push(movedProblem(problem, part.start));
  });
  return { documents, problems };
}

function missingSeparator(start: number): Problem {
  return {
    start,
    end: start + 'apiVersion'.length,
    severity: 'warning',
    code: 'yaml',
    message: 'Another manifest begins here: a line `---` is missing above it, so kubectl reads both as one.',
    explanation: 'Add a line `---` above this one. Without it, kubectl reads both manifests as one.',
    fixes: [{ title: 'Insert `---` above', changes: [{ start, end: start, text: '---\n' }] }],
  };
}
