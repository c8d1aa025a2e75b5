// The files with the answers of a real helm: a line that begins with `$ ` is a question, and the lines below it are the
// answer. A question continues on lines that begin with `> `. In functions.txt it is a pipeline of a template,
// elsewhere a shell command.

export interface Exchange {
  readonly question: string;
  readonly answer: string;
}

/** Where the recordings say that the commands ran. */
export const WORK_FOLDER = '/work';
export const CHART_FILE = 'apiVersion: v2\nname: probe\nversion: 1.0.0\n';

export function readExchanges(text: string): readonly Exchange[] {
  return text
    .replaceAll('\r\n', '\n')
    .split(/^\$ /m)
    .slice(1)
    .map((entry) => {
      const question = /^.*\n(?:> .*\n)*/.exec(entry)?.[0] ?? entry;
      return { question: question.replaceAll('\n> ', '\n').trimEnd(), answer: entry.slice(question.length) };
    });
}

export function exchangesText(exchanges: readonly Exchange[]): string {
  return exchanges.map(({ question, answer }) => `$ ${question.replaceAll('\n', '\n> ')}\n${answer}`).join('');
}

/** Prints the type and the value of a pipeline on one line. */
export function probeOf(pipeline: string): string {
  return `{{ $v := ${pipeline} }}# {{ printf "%T %q" $v (print $v) }}\n`;
}

/** The line of the probe, or the error without its position. */
export function probeAnswer(output: string): string {
  const printed = /^# (?!Source: )(.*)$/m.exec(output)?.[1];
  const error = output.replace(/\s*Use --debug flag.*/s, '').replace(/^.*(?:>:|\):)\s+/s, '');
  return `${printed ?? `! ${error.trim()}`}\n`;
}

/** One script for bash that runs all commands in one session. */
export function scriptOf(exchanges: readonly Exchange[]): string {
  return `exec 2>&1\n${exchanges.map(({ question }) => `${question}\necho "<<$?>>"\n`).join('')}`;
}

/** An answer ends with the exit code, unless that is 0. */
export function scriptAnswers(output: string): readonly string[] {
  return [...output.matchAll(/(.*?)<<(\d+)>>\n/gs)].map(
    ([, text = '', code]) =>
      `${/(?:^|\n)$/.test(text) ? text : `${text} (no line break)\n`}${code === '0' ? '' : `[exit ${code}]\n`}`,
  );
}
