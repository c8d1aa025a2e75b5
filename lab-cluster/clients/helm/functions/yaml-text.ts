// Writes the values of templates as YAML, character for character like Helm: `toYaml` goes through JSON and go-yaml 2,
// and `toYamlPretty` uses go-yaml 3, which indents lists and folds no lines.
import { goFloat } from '../../../api/shared/go/go-float.ts';
import { yamlScalar } from '../../../api/shared/yaml/yaml-scalar.ts';
import { compareKeys } from '../../../api/shared/yaml/yaml-text.ts';
import { checkTextLength } from '../../go-template/limits.ts';
import { GoObject, type GoValue } from '../../go-template/values.ts';
import { type Encodable, encodable, jsonNumber } from './json-text.ts';

type Style = 'plain' | 'pretty';

/** A text that no rule of YAML touches. `false` is the longest word with a meaning. */
const SIMPLE = /^[A-Za-z/][\w./-]{5,}$/;
const MAX_SIMPLE_KEY = 128;
const TAB_MARK = '\ue000';

/** Ends with a line break. */
export function yamlOf(value: GoValue, style: Style = 'plain'): string {
  const writer = new YamlWriter(style);
  return `${writer.node(writer.content(value, 0), 0, 0, 0)}\n`;
}

class YamlWriter {
  readonly #style: Style;

  constructor(style: Style) {
    this.#style = style;
  }

  /** go-yaml 3 knows nothing of JSON names: it writes the fields of a struct in lower case. */
  content(value: GoValue, depth: number): Encodable {
    const fields = this.#style === 'pretty' && value instanceof GoObject ? value.parts.fields : undefined;
    if (fields !== undefined) return new Map([...fields].map(([name, part]) => [name.toLowerCase(), part]));
    const content = encodable(value, depth);
    return this.#style === 'pretty' && content === null && Array.isArray(value) ? [] : content;
  }

  /** The text begins at `column`. A map or a list has further lines at `indent`. */
  node(value: Encodable, indent: number, column: number, depth: number): string {
    if (typeof value === 'string') return this.#text(value, Math.max(indent, 2), column, false);
    if (typeof value === 'number') return this.#number(value);
    if (typeof value !== 'object' || value === null) return String(value);
    const newline = `\n${' '.repeat(indent)}`;
    let text = '';
    const add = (part: string): void => checkTextLength((text += text === '' ? part : newline + part).length);
    if ('size' in value)
      for (const key of [...value.keys()].sort((one, other) =>
        compareKeys(one, other, this.#style === 'pretty' ? 3 : 2),
      ))
        add(this.#entry(key, value.get(key) ?? null, indent, depth + 1));
    else
      for (const item of value) add(`- ${this.node(this.content(item, depth + 1), indent + 2, indent + 2, depth + 1)}`);
    return text || ('size' in value ? '{}' : '[]');
  }

  #entry(key: string, given: GoValue, indent: number, depth: number): string {
    const value = this.content(given, depth);
    if (key.length > MAX_SIMPLE_KEY || key.includes('\n'))
      return `? ${this.#text(key, indent + 2, indent + 2, false)}\n${' '.repeat(indent)}: ${this.node(value, indent + 2, indent + 2, depth)}`;
    const name = this.#text(key, indent + 2, indent, true);
    if (typeof value !== 'object' || value === null || ('size' in value ? value.size : value.length) === 0)
      return `${name}: ${this.node(value, indent + 2, indent + name.length + 2, depth)}`;
    const inner = 'size' in value || this.#style === 'pretty' ? indent + 2 : indent;
    return `${name}:\n${' '.repeat(inner)}${this.node(value, inner, inner, depth)}`;
  }

  #text(text: string, indent: number, column: number, isKey: boolean): string {
    if (SIMPLE.test(text)) return text;
    const valid = text.replace(/[\udc80-\udcff]/gu, '\ufffd');
    if (this.#style === 'plain') return yamlScalar(valid, { indent, column, isKey });
    const place = { indent, column: -Infinity, isKey };
    // go-yaml 3 allows tabs in a block.
    const block =
      valid.includes('\t') && !valid.includes(TAB_MARK) ? yamlScalar(valid.replaceAll('\t', TAB_MARK), place) : '';
    return block.startsWith('|') ? block.replaceAll(TAB_MARK, '\t') : yamlScalar(valid, place);
  }

  #number(value: number): string {
    if (this.#style === 'pretty')
      return Number.isFinite(value) ? goFloat(value) : Number.isNaN(value) ? '.nan' : value > 0 ? '.inf' : '-.inf';
    const json = jsonNumber(value);
    // The way through JSON turns a whole number into an integer if it fits into 64 bits.
    return Number.isInteger(value) && value < 2 ** 64 && value > -(2 ** 63)
      ? json.replace(/^-0$/, '0')
      : goFloat(value);
  }
}
