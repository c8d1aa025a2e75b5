// Explains the lines of manifest files with the table of fields. Pure.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { LinkTarget, PicturePart } from '../../pictures/diagram-types.ts';
import { isBelow } from '../../api/shared/schema/field-path.ts';
import { type Application, createApplication } from '../application/application.ts';
import type { ObjectName } from '../application/model-types.ts';
import type { FieldPath } from '../validation/field-ranges.ts';
import type { ManifestFile, PlacedDocument, WrittenObject } from '../validation/warnings/written-document.ts';
import type { ExplainedField, FieldUse, LineNote } from './field-types.ts';
import { Field } from './field.ts';
import type { Partner } from './partner-types.ts';
import { createPairs } from './partners.ts';
import { rowAt } from './table.ts';
import { isStoredAs, valueSeenAt } from './used-values.ts';
import { fieldsOf, keyOfPath, type WrittenField } from './written-fields.ts';

interface Origin {
  readonly file: string;
  readonly placed: PlacedDocument;
  readonly written: WrittenObject;
}

/** More would not help a reader, and a label that a thousand objects share would be slow to explain. */
const MAX_PARTNERS = 20;
const MAX_NOTES_IN_A_LINE = 3;
const POD_COUNTS = new Set(['spec.replicas', 'spec.parallelism', 'spec.completions']);

/** It is valid for one state of the files, which form one application. */
export class ExplainedFiles {
  readonly #files: ReadonlyMap<string, ManifestFile>;
  readonly #origins = new Map<KubeObject, Origin>();
  readonly #lineStarts = new Map<string, readonly number[]>();
  #application: Application | undefined;
  #pairs: ReturnType<typeof createPairs> | undefined;

  /** The keys are paths or URIs, with `/` between their parts. */
  constructor(files: ReadonlyMap<string, ManifestFile>) {
    this.#files = files;
    for (const [file, content] of files)
      for (const placed of content.documents())
        for (const written of placed.document.asMeant.content.objects)
          this.#origins.set(written.object, { file, placed, written });
  }

  /** The field at the offset. Elsewhere on a line, it's the first field of that line that has a sentence. */
  fieldAt(file: string, offset: number): ExplainedField | undefined {
    const placed = this.#documentAt(file, offset);
    if (placed === undefined) return undefined;
    const line = this.#lineOf(file, offset);
    const fields = [...fieldsOf(placed.document).values()]
      .filter(({ start }) => this.#lineOf(file, placed.start + start) === line)
      .flatMap((field) => this.#explain(file, placed, field) ?? []);
    return fields.findLast(({ start, end }) => start <= offset && offset <= end) ?? fields[0];
  }

  /** One note for each line that has something to say, in the order of the file. */
  notesOf(file: string): readonly LineNote[] {
    const notes = new Map<number, Set<string>>();
    for (const placed of this.#files.get(file)?.documents() ?? []) {
      // A list has either one note or one for each item, depending on whether its items have their own lines.
      const notedLists = new Set<string>();
      for (const field of fieldsOf(placed.document).values()) {
        const explained = this.#explain(file, placed, field);
        if (explained === undefined || (field.hasItemLines && !isCommand(field.path))) continue;
        notedLists.add(`${explained.line} ${keyOfPath(field.path)}`);
        if (field.isFlowItem && notedLists.has(`${explained.line} ${keyOfPath(field.path.slice(0, -1))}`)) continue;
        notes.set(explained.line, (notes.get(explained.line) ?? new Set<string>()).add(explained.note));
      }
    }
    return [...notes].map(([line, all]) => ({ line, note: [...all].slice(0, MAX_NOTES_IN_A_LINE).join(' ') }));
  }

  /** The lines of the manifest at the offset that the component acts on, and that still say what it has seen. */
  linesUsed(file: string, offset: number, use: FieldUse): readonly number[] {
    const used = this.#valuesAt(file, offset).filter(({ field, value }) => {
      const seen = valueSeenAt(use, field.path);
      return field.actors.includes(use.actor) && seen !== undefined && isStoredAs(value, seen, field.path);
    });
    return [...new Set(used.map(({ field }) => field.line))];
  }

  /** The lines of the manifest at the offset that a part of its card shows, or both ends of one of its links. */
  linesShownBy(file: string, offset: number, part: PicturePart | LinkTarget): readonly number[] {
    const fields = this.#valuesAt(file, offset).map(({ field }) => field);
    if (typeof part === 'string')
      return [...new Set(fields.flatMap((each) => (isShownBy(each, part) ? each.line : [])))];
    const isTarget = ({ kind, name }: ObjectName): boolean => kind === part.kind && name === part.name;
    const [written] = this.#documentAt(file, offset)?.document.asMeant.content.objects ?? [];
    // A reference to an object that no file has is without a partner.
    const links =
      written === undefined ? [] : this.#model.linksOf(written.object).filter(({ wants }) => isTarget(wants));
    const lines = fields.flatMap(({ path, line, partners }) => {
      const ends = path[0] === 'metadata' ? [] : partners.filter(({ object }) => isTarget(object));
      if (ends.length === 0) return links.some((link) => isBelow(path, link.path)) ? [line] : [];
      return [line, ...ends.flatMap((end) => (end.file === file ? end.line : []))];
    });
    return [...new Set(lines)];
  }

  get #model(): Application {
    return (this.#application ??= createApplication({ objects: this.#origins.keys(), scope: 'files' }));
  }

  #documentAt(file: string, offset: number): PlacedDocument | undefined {
    return this.#files
      .get(file)
      ?.documents()
      .findLast(({ start }) => start <= offset);
  }

  /** The explained fields of the manifest at the offset, with their values. A List has no manifest of its own. */
  #valuesAt(file: string, offset: number): readonly { readonly field: ExplainedField; readonly value: unknown }[] {
    const placed = this.#documentAt(file, offset);
    const [written, second] = placed?.document.asMeant.content.objects ?? [];
    if (placed === undefined || written === undefined || second !== undefined) return [];
    return [...fieldsOf(placed.document).values()]
      .flatMap((field) => this.#explain(file, placed, field) ?? [])
      .map((field) => ({ field, value: valueAt(written.manifest, field.path) }));
  }

  #explain(file: string, placed: PlacedDocument, field: WrittenField): ExplainedField | undefined {
    const written = placed.document.asMeant.content.objects.find(({ root }) =>
      root.every((step, at) => field.path[at] === step),
    );
    if (written === undefined) return undefined;
    const path = field.path.slice(written.root.length);
    const row = rowAt(written.object, path);
    if (row === undefined) return undefined;
    const value = valueAt(written.manifest, path);
    if (value === undefined || value === null || (value === '' && !row.explainsEmpty)) return undefined;
    if (placed.document.faultyFields.some((fault) => isNear(fault, path))) return undefined;
    const partnersAt = (at: FieldPath): readonly Partner[] => this.#partnersAt(written.object, at);
    const read = new Field(written, path, file, partnersAt);
    const [note, card] = row.sentences(read) ?? [];
    if (note === undefined || card === undefined) return undefined;
    return {
      start: placed.start + field.start,
      end: placed.start + field.end,
      line: this.#lineOf(file, placed.start + field.start),
      object: nameOf(written.object),
      path,
      note: oneLine(note),
      card: oneLine(card),
      partners: partnersAt(path),
      actors: row.actors.filter((actor) => row.isIdle?.(actor, read) !== true),
      part: row.part,
    };
  }

  #partnersAt(object: KubeObject, path: FieldPath): readonly Partner[] {
    this.#pairs ??= createPairs(
      this.#model,
      (owner, at) => valueAt(this.#origins.get(owner)?.written.manifest, at) !== undefined,
    );
    const partners = new Map<WrittenField, Partner>();
    for (const end of this.#pairs(object, path)) {
      const origin = this.#origins.get(end.object);
      const field = origin && fieldsOf(origin.placed.document).get(keyOfPath([...origin.written.root, ...end.path]));
      if (origin === undefined || field === undefined) continue;
      const { file, placed } = origin;
      const start = placed.start + field.start;
      const place = { file, start, end: placed.start + field.end, line: this.#lineOf(file, start) };
      partners.set(field, {
        role: end.role,
        object: { ...nameOf(end.object), apiVersion: end.object.apiVersion },
        ...place,
      });
      if (partners.size === MAX_PARTNERS) break;
    }
    return [...partners.values()];
  }

  #lineOf(file: string, offset: number): number {
    let starts = this.#lineStarts.get(file);
    if (starts === undefined) {
      starts = [0, ...Array.from(this.#files.get(file)?.text.matchAll(/\n/g) ?? [], ({ index }) => index + 1)];
      this.#lineStarts.set(file, starts);
    }
    let [low, high] = [0, starts.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((starts[middle] ?? 0) <= offset) low = middle;
      else high = middle;
    }
    return low + 1;
  }
}

/** The note of a command says something that the notes of its words don't. */
function isCommand(path: FieldPath): boolean {
  return path.at(-1) === 'command' || path.at(-1) === 'args';
}

/** An object with errors is read with guesses in their place, and a sentence beside one would rest on that guess. */
function isNear(fault: FieldPath, path: FieldPath): boolean {
  const parent = fault.slice(0, -1);
  return isBelow(path, fault) || (parent.length > 1 && isBelow(path, parent) && path.length <= fault.length);
}

function nameOf({ kind, metadata: { namespace, name } }: KubeObject): ObjectName {
  return { kind, namespace, name };
}

/** A user's value must not end a comment, or control a terminal. YAML 1.1 also breaks lines at U+2028 and U+2029. */
function oneLine(sentence: string): string {
  return sentence.replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, ' ');
}

/** Many fields shape the pods, but the picture shows only how many there are. */
function isShownBy({ part, path }: ExplainedField, clicked: PicturePart): boolean {
  return part === clicked && (part !== 'pods' || POD_COUNTS.has(path.join('.')));
}
