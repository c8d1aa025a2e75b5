// Splits a solution into comments, commands and edits. An edit is the command that opens an editor, with the change as
// a diff. Pages import this file, so it imports nothing.

export type SolutionPart = { readonly type: 'comment' | 'commands'; readonly text: string } | Edit;

export interface Edit {
  readonly type: 'edit';
  /** What a person types: `kubectl edit deployment web`. */
  readonly command: string;
  readonly hunks: readonly (readonly DiffLine[])[];
}

export interface DiffLine {
  readonly change: 'kept' | 'removed' | 'added';
  readonly text: string;
}

/**
 * The first line of an edit. Its groups: what comes before the editor, `vi` or `kubectl … edit`, the arguments, and the
 * redirection.
 */
export const EDIT_LINE = /^((?:[^#\n]*?[ (])??)(vim?|nano|kubectl (?:[^ \n]+ )*?edit)( [^\n]*?)(<<'?DIFF\b.*)$/;
const END = 'DIFF';
const HERE_DOCUMENT = /(?<!<)<<-? ?['"]?([A-Za-z_]\w*)/;

export function solutionParts(solution: string): readonly SolutionPart[] {
  const lines = solution.trimEnd().split('\n');
  const parts: SolutionPart[] = [];
  // In a here-document, a line that begins with # belongs to the file.
  let documentEnd: string | undefined;
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? '';
    const [, before, editor, rest] = EDIT_LINE.exec(line) ?? [];
    const end = editor === undefined ? -1 : lines.indexOf(END, index);
    if (end >= 0) {
      // An editor on another machine needs a terminal.
      const command = `${before}${editor}${rest}`.trimEnd().replace(/^ssh (?!-)/, 'ssh -t ');
      parts.push({ type: 'edit', command, hunks: hunksOf(lines.slice(index + 1, end)) });
      index = end;
    } else if (documentEnd === undefined && line.startsWith('#')) {
      append(parts, 'comment', line.replace(/^# ?/, ''));
    } else {
      if (documentEnd !== undefined) append(parts, 'commands', line);
      // Only a script needs `|| true` to continue after an error.
      else if (line.trim() !== '') append(parts, 'commands', line.replace(/ \|\| true$/, ''));
      documentEnd = line.trim() === documentEnd ? undefined : (documentEnd ?? HERE_DOCUMENT.exec(line)?.[1]);
    }
  }
  return parts;
}

/** What is wrong with the first malformed diff of a script. */
export function diffProblem(script: string): string | undefined {
  const lines = script.split('\n');
  for (const [index, line] of lines.entries()) {
    if (!EDIT_LINE.test(line)) continue;
    const end = lines.indexOf(END, index);
    const diff = `the diff that begins in line ${index + 1}`;
    if (end < 0) return `${diff} must end with a line "${END}"`;
    const body = lines.slice(index + 1, end);
    const wrong = body.find((each) => !/^(?:[ +-]|@@|$)/.test(each));
    if (wrong !== undefined) return `each line of ${diff} must begin with a space, -, + or @@, but one is "${wrong}"`;
    if (!body.some((each) => /^[+-]/.test(each))) return `${diff} must have a line that begins with - or +`;
  }
  return undefined;
}

function append(parts: SolutionPart[], type: 'comment' | 'commands', text: string): void {
  const last = parts.at(-1);
  if (last?.type === type) parts[parts.length - 1] = { type, text: `${last.text}\n${text}` };
  else parts.push({ type, text });
}

function hunksOf(lines: readonly string[]): Edit['hunks'] {
  const hunks: DiffLine[][] = [[]];
  for (const line of lines) {
    if (line.startsWith('@@')) hunks.push([]);
    else
      hunks.at(-1)?.push({
        change: line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : 'kept',
        text: line.slice(1),
      });
  }
  return hunks.filter((hunk) => hunk.length > 0);
}
