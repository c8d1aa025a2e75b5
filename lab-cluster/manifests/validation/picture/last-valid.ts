// While the user types, a manifest is often invalid. The preview then keeps its last valid version, so that its card
// stays. Pure.
import type { ObjectName } from '../../application/model-types.ts';
import type { ManifestFile, PlacedDocument } from '../warnings/written-document.ts';

export class LastValid {
  /** The documents that the last picture has used. */
  readonly #before = new Map<string, readonly PlacedDocument[]>();

  /** The file, with earlier versions in place of its invalid documents. `kept` are the offsets of those documents. */
  of(name: string, file: ManifestFile): { readonly file: ManifestFile; readonly kept: readonly number[] } {
    const present = file.documents();
    const valid = new Set(present.flatMap(namesIn));
    const lost = (this.#before.get(name) ?? []).filter((placed) => namesIn(placed).some((each) => !valid.has(each)));
    const invalid = present.filter(isInvalid);
    const earlier = new Map<PlacedDocument, PlacedDocument>();
    const pair = (fits: (now: PlacedDocument, old: PlacedDocument) => boolean): void => {
      for (const now of invalid) {
        const index = earlier.has(now) ? -1 : lost.findIndex((old) => fits(now, old));
        for (const old of index < 0 ? [] : lost.splice(index, 1)) earlier.set(now, old);
      }
    };
    pair(({ document }, old) => document.content.unreadable.some((each) => namesIn(old).includes(keyOf(each))));
    // The user is editing the kind or the name.
    pair(() => true);
    const documents = present.map((now) => ({ start: now.start, document: (earlier.get(now) ?? now).document }));
    this.#before.set(name, documents);
    return {
      file: earlier.size === 0 ? file : { ...file, documents: () => documents },
      kept: [...earlier.keys()].map(({ start }) => start),
    };
  }
}

/** Text that is no manifest counts too, because a manifest without its `kind` is such text. */
function isInvalid({ document: { content, text } }: PlacedDocument): boolean {
  return content.unreadable.length > 0 || (content.objects.length === 0 && /^[ \t]*[^\s#-]/m.test(text));
}

function namesIn({ document }: PlacedDocument): readonly string[] {
  return document.content.objects.map(({ object: { kind, metadata } }) => keyOf({ kind, ...metadata }));
}

function keyOf({ kind, namespace = '', name }: ObjectName): string {
  return `${kind}/${namespace}/${name}`;
}
