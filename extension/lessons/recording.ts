// Collects what a teacher does as the scripts of tasks, together with the files that these scripts read. Pure.
import type { LessonFolder } from '../../lab-cluster/index.ts';

/** Commands that wait for a person, and so cannot be part of a script. */
const interactive =
  /\bkubectl\b.*\s(?:edit|attach|port-forward|proxy|-[a-z]*(?:it|ti)|--tty|-w|--watch)(?:\s|$)|\blogs\b.*\s(?:-f|--follow)\b/;

export class Recording {
  readonly #steps: { readonly title: string; readonly lines: string[] }[] = [];
  /** Each file as the teacher first used it. The learner gets this version. */
  readonly #first = new Map<string, string>();
  /** Each file as the scripts so far leave it. */
  readonly #known = new Map<string, string>();

  get task(): number {
    return this.#steps.length;
  }

  get commandCount(): number {
    return this.#steps.at(-1)?.lines.filter((line) => !line.startsWith('cat > ')).length ?? 0;
  }

  get files(): LessonFolder {
    return Object.fromEntries(this.#first);
  }

  /** Tasks without a command are left out. */
  get steps(): readonly { readonly title: string; readonly script: string }[] {
    return this.#steps
      .filter(({ lines }) => lines.length > 0)
      .map(({ title, lines }) => ({ title, script: lines.join('\n') }));
  }

  beginTask(title: string): void {
    this.#steps.push({ title, lines: [] });
  }

  addManifests(verb: 'apply' | 'delete', source: string, text: string): void {
    const name = /\.(?:ya?ml|json)$/.test(source) ? source : `${source}.yaml`;
    this.#useFile(name, text);
    this.#add(`kubectl ${verb} -f ${quoted(name)}`);
  }

  /** `files`: those that the line names, as they are after the command. */
  addLine(line: string, files: LessonFolder): void {
    const writes = /\bsed\b.*\s-i|\b(?:tee|cp|mv)\s|>/.test(line);
    for (const [name, text] of Object.entries(files)) {
      // The command itself makes this version again.
      if (writes && (this.#known.has(name) || />/.test(line))) this.#known.set(name, withLf(text));
      else this.#useFile(name, text);
    }
    this.#add(
      interactive.test(line) ? `# Not repeated, because it is interactive: ${line.replaceAll('\n', ' ')}` : line,
    );
  }

  #useFile(name: string, saved: string): void {
    const text = withLf(saved);
    const known = this.#known.get(name);
    this.#known.set(name, text);
    if (known === undefined) this.#first.set(name, text);
    if (known === undefined || known === text) return;
    let end = 'EOF';
    while (text.split('\n').includes(end)) end += '_';
    this.#add(`cat > ${quoted(name)} <<'${end}'\n${text.trimEnd()}\n${end}`);
  }

  #add(line: string): void {
    this.#steps.at(-1)?.lines.push(line);
  }
}

/** A script with CRLF would not run. */
function withLf(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

function quoted(name: string): string {
  return /^[\w./-]+$/.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`;
}
