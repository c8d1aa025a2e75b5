// Tells a part of Python that the interpreter lacks from a mistake in the program, so that the program is not blamed
// for it.
import { NotSimulated, typeName } from './errors.ts';
import { Dict, Instance, type Named, PyClass, plain, type Value } from './values.ts';

const BYTES = `capitalize center expandtabs fromhex index isalnum isalpha isascii isdigit islower isspace istitle isupper ljust join partition
  maketrans removeprefix removesuffix rfind rindex rjust rpartition rsplit swapcase title translate zfill`;
const INT = 'as_integer_ratio bit_count conjugate denominator from_bytes imag numerator real';
const SET = 'difference_update intersection_update isdisjoint symmetric_difference_update';

/**
 * Real attributes, for types whose other missing attributes are mistakes: built-in types, and classes that programs
 * extend.
 */
const REAL_ATTRIBUTES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    str: 'expandtabs format_map isascii isprintable istitle maketrans rindex',
    bytes: BYTES,
    bytearray: `${BYTES} clear copy insert pop remove reverse`,
    int: INT,
    bool: INT,
    float: 'as_integer_ratio conjugate fromhex hex imag real',
    set: SET,
    frozenset: 'isdisjoint',
    // OrderedDict and defaultdict are plain dicts here.
    dict: 'default_factory move_to_end',
    // So are the records of `sys.version_info` and `time.gmtime` plain tuples.
    tuple: 'major minor micro tm_year tm_mon tm_mday tm_hour tm_min tm_sec tm_wday tm_yday tm_isdst',
    range: 'count index start step stop',
    slice: 'indices start step stop',
    generator: 'close throw',
    BaseException: 'add_note with_traceback',
    OSError: 'errno filename strerror',
    Record: '_asdict _fields _make _replace count index',
    Thread: 'getName ident isDaemon native_id setDaemon setName',
    HTTPServer: 'allow_reuse_address fileno get_request handle_error server_activate server_bind timeout',
    BaseHTTPRequestHandler:
      'copyfile finish flush_headers guess_type parse_request responses send_head setup translate_path',
  }),
);

/** Call it before raising an AttributeError. Throws if the real object may have the attribute. */
export function checkAttributeIsUnreal(object: Value, name: string): void {
  const type = object instanceof PyClass ? object : object instanceof Instance ? object.type : undefined;
  const isCounter = object instanceof Dict && object.isCounter;
  const names = type === undefined ? [typeName(object)] : namesOf(type);
  const isReal = names.some((each) => REAL_ATTRIBUTES.get(each)?.split(/\s+/).includes(name));
  const isSpecial = /^__\w+__$/.test(name) && (type === undefined || type.module === 'builtins');
  if (isReal || isSpecial || isCounter || type?.isPartial === true)
    throw new NotSimulated(`${isCounter ? 'Counter' : names[0]}.${name}`);
}

function namesOf(type: PyClass): readonly string[] {
  return [type.name, ...type.bases.flatMap(namesOf)];
}

/**
 * Call it before raising a TypeError about an operation. Throws if an operand comes from the library, which has only
 * some of them.
 */
export function checkOperationIsUnreal(operation: string, ...operands: readonly Value[]): void {
  const partial = operands.find(
    (value) => (value instanceof Instance && value.type.isPartial) || (value instanceof Dict && value.isCounter),
  );
  if (partial !== undefined)
    throw new NotSimulated(`${operation} for ${partial instanceof Dict ? 'Counter' : typeName(partial)}`);
}

/** Keyword arguments that built-in functions do not read, with the value that Python gives them by default. */
const DEFAULTS: Named = new Map<string, Value>(
  Object.entries({ newline: null, signed: false, validate: false, proto: 0n }),
);

/** Keyword arguments that change nothing here: all text is valid UTF-8, and line ends are not converted. */
function isHarmless(name: string, value: Value): boolean {
  if (DEFAULTS.get(name) === value) return true;
  if (name === 'encoding') return value === null || (typeof value === 'string' && /^utf[-_]?8$/i.test(value));
  return name === 'errors' || name === 'buffering' || (name === 'newline' && (value === '' || value === '\n'));
}

/** Throws unless `text` has the same bytes in `encoding` as in UTF-8, the only encoding here. */
export function checkEncoding(encoding: Value | undefined, text: string): void {
  const name = encoding ?? 'utf-8';
  const isLikeAscii =
    typeof name === 'string' && /^(?:(?:us-)?ascii|latin[-_]?1|iso-?8859-1|(?:cp|windows-)1252)$/i.test(name);
  if (!isHarmless('encoding', name) && !(isLikeAscii && /^[\0-\x7f]*$/.test(text)))
    throw new NotSimulated(`the encoding ${plain(name)} for this text`);
}

/** The keyword arguments of a call of a built-in function. It notes which of them the function reads. */
export class WatchedNames extends Map<string, Value> {
  readonly #unread: Set<string>;

  constructor(named: Named) {
    super(named);
    this.#unread = new Set([...named].filter(([name, value]) => !isHarmless(name, value)).map(([name]) => name));
  }

  override get(name: string): Value | undefined {
    this.#unread.delete(name);
    return super.get(name);
  }

  override [Symbol.iterator](): MapIterator<[string, Value]> {
    this.#unread.clear();
    return super[Symbol.iterator]();
  }

  /** Throws if the function has ignored an argument. */
  checkAllRead(callee: string): void {
    for (const name of this.#unread) throw new NotSimulated(`the argument ${name} of ${callee}()`);
  }
}
