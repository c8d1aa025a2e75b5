// Keeps the text and the reading of each open file in the worker, and applies the user's edits to the text. So a
// keystroke sends neither the whole file nor the whole reading between the threads.
import { jsonFixes } from './json-fixes.ts';
import type { ReadingAnswer, SentText } from './manifest-protocol.ts';
import type { FileRole } from '../../lab-cluster/manifests/validation/file-role.ts';
import type { ManifestReader } from '../../lab-cluster/manifests/validation/manifest-reader.ts';
import type { Reading, TextChange } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import { changeBetween } from '../../lab-cluster/manifests/validation/reading-change.ts';
import { fixAll } from '../../lab-cluster/manifests/validation/rewrite/fix-all.ts';
import type { Fill } from '../../lab-cluster/manifests/project/project-types.ts';
import { filledText } from '../../lab-cluster/manifests/project/values/fills.ts';
import { mayHavePlaceholder } from '../../lab-cluster/manifests/project/values/placeholders.ts';
import { createFiller, type Filler, writtenReading } from '../project/filled-file.ts';

interface OpenManifest {
  readonly role: FileRole;
  readonly text: string;
  readonly fill: Filler;
  readonly fills: readonly Fill[];
  readonly filled: string;
  readonly reading: Reading;
}

export class OpenManifests {
  readonly #reader: ManifestReader;
  readonly #roleOf: (file: string) => FileRole;
  readonly #fillerOf: (file: string) => Filler;
  readonly #open = new Map<string, OpenManifest>();

  /** Both functions are called for each whole text, not at every keystroke. */
  constructor(
    reader: ManifestReader,
    roleOf: (file: string) => FileRole = () => 'manifest',
    fillerOf: (file: string) => Filler = () => createFiller(undefined),
  ) {
    this.#fillerOf = fillerOf;
    this.#reader = reader;
    this.#roleOf = roleOf;
  }

  /** Yields after each manifest that it has read. A caller that does not continue must call `abandon`. */
  *read(file: string, sent: SentText): Generator<void, ReadingAnswer> {
    if ('whole' in sent) {
      const [role, fill] = [this.#roleOf(file), this.#fillerOf(file)];
      return { reading: yield* this.#read(file, { role, fill, text: sent.whole, fills: yield* fill(sent.whole) }) };
    }
    const before = this.#open.get(file);
    const text = before && edited(before.text, sent.edits);
    if (before === undefined || text?.length !== sent.length) {
      this.#open.delete(file);
      return 'lost';
    }
    const fills = before.fills.length > 0 || mayAddPlaceholder(text, sent.edits) ? yield* before.fill(text) : [];
    const reading = yield* this.#read(file, { ...before, text, fills });
    return { change: changeBetween(before.reading, reading, text.length - before.text.length) };
  }

  /** The changes of Fix All for this text of an open file. */
  *fixAll(file: string, text: string, isJson: boolean): Generator<void, readonly TextChange[]> {
    const [reader, role, fill] = [this.#reader.another(), this.#roleOf(file), this.#fillerOf(file)];
    return yield* fixAll(text, function* (now) {
      const fills = yield* fill(now);
      const { documents, problems } = writtenReading(yield* reader.read(file, filledText(now, fills), role), fills);
      return {
        documents,
        problems: isJson ? problems.map((problem) => ({ ...problem, fixes: jsonFixes(now, problem.fixes) })) : problems,
      };
    });
  }

  /** The text that was last read to its end, with its variables filled. */
  filledOf(file: string): Pick<OpenManifest, 'filled' | 'fills'> | undefined {
    return this.#open.get(file);
  }

  /** Drops the text after an incomplete reading, because later edits would not fit it. */
  abandon(file: string): ReadingAnswer {
    this.#open.delete(file);
    return 'lost';
  }

  forget(file: string): void {
    this.#open.delete(file);
    this.#reader.forget(file);
  }

  *#read(file: string, open: Omit<OpenManifest, 'filled' | 'reading'>): Generator<void, Reading> {
    const filled = filledText(open.text, open.fills);
    const reading = writtenReading(yield* this.#reader.read(file, filled, open.role), open.fills);
    this.#open.set(file, { ...open, filled, reading });
    return reading;
  }
}

/** For a keystroke, only its document is searched. */
function mayAddPlaceholder(text: string, [edit, another]: readonly TextChange[]): boolean {
  if (edit === undefined || another !== undefined) return edit !== undefined;
  const end = text.indexOf('\n---', edit.start + edit.text.length);
  return mayHavePlaceholder(text.slice(text.lastIndexOf('\n---', edit.start - 1) + 1, end < 0 ? undefined : end));
}

function edited(text: string, edits: readonly TextChange[]): string {
  return edits.reduce(
    (before, { start, end, text: inserted }) => before.slice(0, start) + inserted + before.slice(end),
    text,
  );
}
