// Finds the places of a value in a program's output, and replaces them. It knows nothing of Secrets.

interface TextSpan {
  readonly start: number;
  readonly end: number;
}

const LETTER_OR_DIGIT = /[\p{L}\p{N}]/u;
/** A shorter value is a part of many words and numbers, as `1` is of `10.244.0.1` and `on` is of `connection`. */
const MIN_PART_OF_WORD = 3;
/** As in `mysql -pab`. */
const AFTER_SHORT_FLAG = /(?:^|\s)-[a-z]$/i;

export function spansOf(value: string, text: string): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  for (
    let start = text.indexOf(value);
    start >= 0 && start < text.length;
    start = text.indexOf(value, start + value.length)
  )
    spans.push({ start, end: start + value.length });
  return value.length >= MIN_PART_OF_WORD ? spans : spans.filter((span) => standsAlone(span, text));
}

/** The rest of a word would let a reader guess what is missing from it. */
export function withWholeWords(span: TextSpan, text: string): TextSpan {
  let { start, end } = span;
  while (isInsideWord(text, start) && !followsShortFlag(text, start)) start--;
  while (isInsideWord(text, end)) end++;
  return { start, end };
}

/** Spans that overlap are replaced as one. */
export function replaceSpans(text: string, spans: readonly TextSpan[], instead: string): string {
  let result = '';
  let done = 0;
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start)) {
    if (start >= done) result += text.slice(done, start) + instead;
    done = Math.max(done, end);
  }
  return result + text.slice(done);
}

function standsAlone({ start, end }: TextSpan, text: string): boolean {
  const isInDottedNumber =
    /^\d\.\d$/.test(text.slice(Math.max(0, start - 2), start + 1)) || /^\d\.\d$/.test(text.slice(end - 1, end + 2));
  const beginsWord = !isInsideWord(text, start) || followsShortFlag(text, start);
  return beginsWord && !isInsideWord(text, end) && !isInDottedNumber;
}

function isInsideWord(text: string, index: number): boolean {
  return LETTER_OR_DIGIT.test(text.charAt(index - 1)) && LETTER_OR_DIGIT.test(text.charAt(index));
}

function followsShortFlag(text: string, index: number): boolean {
  return AFTER_SHORT_FLAG.test(text.slice(Math.max(0, index - 3), index));
}
