// Finds the calls of programs in a command line, with the place of each flag. It knows no program, so a proof must
// confirm its guesses.

export interface Flag {
  /** With its dashes. */
  readonly name: string;
  /** Without quotes. */
  readonly value: string | undefined;
  /** As written, with its value. */
  readonly text: string;
  readonly start: number;
}

interface Word {
  readonly text: string;
  readonly start: number;
}

export interface Call {
  readonly line: string;
  /** Up to `--` or a redirection. */
  readonly words: readonly Word[];
  /** Its output goes to a file or a pipe. */
  readonly isCaptured: boolean;
}

const TOKEN = /\\\n|#.*|\d?[<>]+&?|&&|\|\||[;|&\n]|(?:'[^']*'|"(?:[^"\\]|\\.)*"|\$\([^)]*\)|\\.|[^\s;|&<>'"\\])+/g;
const HERE_DOCUMENT = /(<<-? *['"]?(\w+).*\n)((?:.*\n)*?\t*\2$)/gm;

export function callsIn(line: string): readonly Call[] {
  const code = line.replace(HERE_DOCUMENT, (_all, head: string, _end, body: string) => head + ' '.repeat(body.length));
  const substituted = [...code.matchAll(/(?<=\$\()[^()]+(?=\))/g)].flatMap(({ 0: text, index }) =>
    scan(line, ' '.repeat(index) + text),
  );
  return [...scan(line, code), ...substituted.map((call) => ({ ...call, isCaptured: true }))];
}

/** `code` is the line with spaces in place of what does not count. */
function scan(line: string, code: string): readonly Call[] {
  const calls: Call[] = [];
  let [words, isOpen, isCaptured]: [Word[], boolean, boolean] = [[], true, false];
  for (const { 0: text, index: start } of `${code}\n`.matchAll(TOKEN)) {
    isCaptured ||= /^(?:\||>+)$/.test(text);
    if (/^[;|&\n]/.test(text)) {
      if (words.length > 0) calls.push({ line, words, isCaptured });
      [words, isOpen, isCaptured] = [[], true, false];
    } else if (/^(?:--$|#|\d?[<>])/.test(text)) isOpen = false;
    else if (isOpen && text !== '\\\n') words.push({ text, start });
  }
  return calls;
}

/**
 * The word after a flag is its value, unless it is certainly an operand of `other`. The first operand is the program.
 */
export function partsOf(
  { line, words }: Call,
  other?: Call,
): { readonly operands: readonly string[]; readonly flags: readonly Flag[] } {
  const known = other && partsOf(other);
  const [operands, flags]: [string[], Flag[]] = [[], []];
  let taken: Word | undefined;
  for (const [index, word] of words.entries()) {
    const [, name, attached] = /^(--[\w-]+|-[a-z])(?:=?(.+))?$/is.exec(word.text) ?? [];
    if (name === undefined) {
      if (word !== taken)
        operands.push(...(index === 0 && word.text === 'k' ? ['kubectl'] : unquoted(word.text).split('/')));
      continue;
    }
    const next = words[index + 1];
    const value = unquoted(next?.text ?? '');
    const isOperand = known?.operands.includes(value) === true && !known.flags.some((flag) => flag.value === value);
    taken = attached === undefined && !/^-./.test(value) && !isOperand ? next : undefined;
    const last = taken ?? word;
    const text = line.slice(word.start, last.start + last.text.length);
    flags.push({ name, value: attached === undefined ? taken && value : unquoted(attached), text, start: word.start });
  }
  return { operands, flags };
}

/** Whether the call only shows something on the screen. */
export function isLook(call: Call): boolean {
  const looks =
    /^(?:ls|cat|less|man|watch|clear|kubectl (?:get|describe|logs|top|explain|events|rollout (?:status|history)))(?: |$)/;
  return (
    !call.isCaptured &&
    (looks.test(partsOf(call).operands.join(' ')) || call.words.some(({ text }) => /^(?:--help|-h)$/.test(text)))
  );
}

function unquoted(text: string): string {
  return text.replaceAll(/['"]/g, '');
}
