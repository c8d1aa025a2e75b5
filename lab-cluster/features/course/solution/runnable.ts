// Turns the edits of a solution into commands that run without a person. awk takes the editor's place, because every
// machine has it.
import { EDIT_LINE } from './solution-parts.ts';

/**
 * Applies the diff on its standard input to the file in its argument, and writes nothing unless all hunks fit.
 * It has no single quote, dollar sign or backslash, so that it passes through ssh and here-documents.
 */
const APPLY_DIFF = `
function indent(text) { match(text, /^ */); return RLENGTH }
function bare(text) { sub(/^[[:space:]]+/, "", text); return match(text, /.*[^[:space:]]/) ? substr(text, 1, RLENGTH) : "" }
function shifted(text,  width) { width = indent(text) + shift; text = substr(text, indent(text) + 1);
  while (length(text) && width-- > 0) text = " " text; return text }
function fits(at,  i, known) {
  for (i = 1; i <= size; i++) {
    if (sign[i] == "+") continue;
    if (at > count || words[at] != wanted[i]) return 0;
    if (length(wanted[i])) {
      if (known++ == 0) shift = indent(old[at]) - indent(hunk[i]);
      if (indent(old[at]) - indent(hunk[i]) != shift) return 0
    }
    at++
  }
  return 1
}
function apply(  at, i, sought) {
  if (size == 0) return;
  number++; shift = 0;
  for (i = 1; i <= size; i++) if (sign[i] != "+") sought = sought (length(sought) ? " | " : " ") wanted[i];
  for (at = length(sought) ? done + 1 : count + 1; fits(at) == 0; at++) if (at > count) {
    print "hunk " number " of the diff does not fit: " file " lacks these lines" (number > 1 ? " after the previous hunk" : "")
      ", or indents them differently:" sought > "/dev/stderr";
    exit 1
  }
  while (done < at - 1) result = result old[++done] ORS;
  for (i = 1; i <= size; i++) {
    if (sign[i] == "+") result = result shifted(hunk[i]) ORS; else if (sign[i] == "-") done++; else result = result old[++done] ORS
  }
  size = 0
}
BEGIN {
  file = ARGV[ARGC - 1];
  while ((getline line < file) > 0) { old[++count] = line; words[count] = bare(line) }
  close(file);
  while ((getline line < "-") > 0) {
    if (line ~ /^@@/) apply(); else { sign[++size] = substr(line, 1, 1); hunk[size] = substr(line, 2); wanted[size] = bare(hunk[size]) }
  }
  apply();
  while (done < count) result = result old[++done] ORS;
  printf "%s", result > file
}`
  .replaceAll(/\n */g, ' ')
  .trim();

/** A script without edits stays as it is, and so does the result of this function. Lines keep their numbers. */
export function runnable(script: string): string {
  return script.includes('DIFF') ? script.split('\n').map(withoutEditor).join('\n') : script;
}

function withoutEditor(line: string): string {
  const [, before = '', editor, rest, redirection] = EDIT_LINE.exec(line) ?? [];
  if (editor === undefined || before.includes('KUBE_EDITOR=')) return line;
  const awk = `awk '${APPLY_DIFF}'`;
  const command = editor.startsWith('kubectl') ? `env KUBE_EDITOR=${inQuotes(awk)} ${editor}` : awk;
  // The shell of the other machine reads the command once more.
  return `${before}${/\bssh [^;&|]*$/.test(before) ? inQuotes(command) : command}${rest}${redirection}`;
}

/** Quotes without a backslash. */
function inQuotes(text: string): string {
  return `'${text.replaceAll("'", `'"'"'`)}'`;
}
