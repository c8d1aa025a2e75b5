// The quick fixes that change an object's structure: a conversion to another API version, a move, or another form of a
// value.
import { isEqual, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { entriesAt, itemPaths } from '../assist/known-objects.ts';
import { isOnlyHome } from '../explain/field-homes.ts';
import type { Mistake } from '../explain/mistake-types.ts';
import { isAboutShape, presentPart } from '../explain/shapes.ts';
import { placeName } from '../explain/words.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { Fix } from '../manifest-types.ts';
import { convertTo } from './api-versions.ts';
import { EditedObject } from './edited-object.ts';
import { rewriteForm } from './other-forms.ts';
import { changesBetween, reprinted } from './reprint.ts';

/**
 * Each rewrite prints and parses the whole document. After so many characters, further mistakes wait until these are
 * repaired.
 */
const MAX_PRINTED_CHARACTERS = 100_000;

/** Serves one text of one document. */
export class Rewrites {
  readonly #text: string;
  readonly #document: YamlDocument;
  readonly #value: unknown;
  readonly #conversions = new Map<string, EditedObject>();
  readonly #fixes = new Map<EditedObject, readonly Fix[]>();

  constructor(text: string, document: YamlDocument, value: unknown) {
    this.#text = text;
    this.#document = document;
    this.#value = value;
  }

  /**
   * Converts the whole object, if that repairs the mistake. Undefined if it does not, and empty if the result cannot be
   * written.
   */
  conversion({ finding, intent, kind }: Mistake): readonly Fix[] | undefined {
    const { root, path, object } = this.#split(finding.path);
    const meant = path[0] === 'apiVersion' && intent.type === 'replace' ? String(intent.value) : kind.apiVersion;
    const isOld = meant !== stringAt(object, 'apiVersion');
    if (kind.custom !== undefined || finding.severity !== 'error' || !(isOld || isAboutShape(finding)))
      return undefined;
    const key = `${root.join()} ${meant}`;
    const edited = this.#conversions.get(key) ?? new EditedObject(object);
    if (!this.#conversions.has(key)) convertTo(edited, meant);
    this.#conversions.set(key, edited);
    const apiVersion = stringAt(edited.object, 'apiVersion');
    const isRepaired =
      valueAt(edited.object, path) !== valueAt(object, path) || (intent.type === 'foreign' && apiVersion !== meant);
    if (!isRepaired) return undefined;
    // If no field changes, the fix that replaces the word is enough.
    if (isEqual(edited.object, Object.assign({}, object, { apiVersion: meant }))) return undefined;
    const defaults = edited.newDefaults.map((name) => `\`${name}\``).join(' and ');
    return this.#fix(`Convert to \`${apiVersion}\`${defaults && `, with its default ${defaults}`}`, root, edited);
  }

  otherForm({ finding, kind }: Mistake): readonly Fix[] {
    if (kind.custom !== undefined || !isAboutShape(finding)) return [];
    const { root, path, object } = this.#split(finding.path);
    const edited = new EditedObject(object);
    const title = rewriteForm(edited, path);
    return title === undefined ? [] : this.#fix(title, root, edited);
  }

  move(mistake: Mistake): readonly Fix[] {
    const { intent, finding, others } = mistake;
    if (intent.type !== 'move' && intent.type !== 'unwrap') return [];
    const { root, path, object } = this.#split(finding.path);
    const edited = new EditedObject(object);
    const name = path.at(-1);
    if (intent.type === 'unwrap') {
      if (!Object.keys(edited.get(path) ?? {}).every((key) => edited.move([...path, key], [...path.slice(0, -1), key])))
        return [];
      edited.set(path, undefined);
      return this.#fix(`Remove the line \`${name}:\``, root, edited);
    }
    // The home may be in a part whose own mistake is not repaired yet.
    if (edited.get(presentPart(mistake.object, intent.home)) === undefined) return [];
    const fields = [mistake, ...others].map((each) => each.finding.path.slice(root.length));
    if (!fields.every((field) => edited.move(field, [...intent.home, ...field.slice(-1)]))) return [];
    const parent = path.slice(0, -1);
    if (typeof parent.at(-1) === 'string' && isEqual(edited.get(parent), {})) edited.set(parent, undefined);
    // Deep in an object, a `name` or `namespace` is about something else.
    edited.isGuess = !isOnlyHome(mistake) || (intent.home[0] === 'metadata' && path.length > 2);
    return this.#fix(
      `Move \`${name}\`${others.length > 0 ? ` and ${others.length} more` : ''} to ${placeName(intent.home)}`,
      root,
      edited,
    );
  }

  /** Replaces a map or a list. The entries that stay keep their comments and their spelling. */
  replacement(title: string, whole: FieldPath, value: unknown): readonly Fix[] {
    const { root, path, object } = this.#split(whole);
    const edited = new EditedObject(object);
    if (!Array.isArray(value))
      for (const item of itemPaths(object, path))
        for (const [key] of entriesAt(object, item)) edited.noteMove([...item, key], [...path, key]);
    else if (value[0] === edited.get(path)) edited.noteMove(path, [...path, 0]);
    edited.set(path, value);
    edited.isGuess = true;
    return this.#fix(title, root, edited);
  }

  #split(whole: FieldPath): { readonly root: FieldPath; readonly path: FieldPath; readonly object: unknown } {
    const root = whole[0] === 'items' ? whole.slice(0, 2) : [];
    return { root, path: whole.slice(root.length), object: valueAt(this.#value, root) };
  }

  #fix(title: string, root: FieldPath, edited: EditedObject): readonly Fix[] {
    const known = this.#fixes.get(edited);
    if (known !== undefined) return known;
    if (edited.object === edited.written || this.#fixes.size * this.#text.length > MAX_PRINTED_CHARACTERS) return [];
    const whole = new EditedObject(this.#value);
    whole.set(root, edited.object);
    const text = reprinted(this.#text, this.#document, root, edited, whole.object);
    const fixes =
      text === undefined ? [] : [{ title, changes: changesBetween(this.#text, text), isCertain: !edited.isGuess }];
    this.#fixes.set(edited, fixes);
    return fixes;
  }
}
