// Turns `ExecStart=`, `Environment=` and environment files into the arguments and environment of a process. Models
// systemd.exec(5).
import { remembered } from '../../../base/text/remembered.ts';

export interface CommandLine {
  readonly argv: readonly string[];
  /** The line begins with `-`. */
  readonly mayFail: boolean;
}

/** Splits at white space outside of quotes. Undefined if a quote is not closed. */
export const splitWords = remembered((text): readonly string[] | undefined => {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    const letter = text.charAt(at);
    if (letter === '\\') word = (word ?? '') + (text.charAt(++at) === 'n' ? '\n' : text.charAt(at));
    else if (quote === '' ? letter === '"' || letter === "'" : letter === quote) {
      quote = quote === '' ? letter : '';
      word ??= '';
    } else if (quote !== '' || !' \t\n'.includes(letter)) word = (word ?? '') + letter;
    else if (word !== undefined) {
      words.push(word);
      word = undefined;
    }
  }
  if (quote !== '') return undefined;
  return word === undefined ? words : [...words, word];
});

/** `$NAME` as a word of its own is split into words; `${NAME}` never is. No shell reads the line. */
export function expandCommand(line: string, environment: ReadonlyMap<string, string>): CommandLine {
  const [prefix = ''] = /^[-+!:]*/.exec(line) ?? [];
  const [program = '', ...words] = splitWords(line.slice(prefix.length).replaceAll('%%', '%')) ?? [];
  const expanded = words.flatMap((word) => {
    if (/^\$\w+$/.test(word)) {
      const value = environment.get(word.slice(1)) ?? '';
      return splitWords(value) ?? value.split(/\s+/);
    }
    return [
      word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) =>
        name === undefined ? '$' : (environment.get(name) ?? ''),
      ),
    ];
  });
  return { argv: [program, ...expanded], mayFail: prefix.includes('-') };
}

/** The variables of one `Environment=` line. */
export const assignmentsOf = remembered((line): readonly (readonly [string, string])[] => {
  return (splitWords(line) ?? []).flatMap((word) => {
    const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(word) ?? [];
    return name === undefined ? [] : [[name, value] as const];
  });
});

/** The variables of an `EnvironmentFile=`. Other lines, such as those with `export`, are ignored. */
export const variablesOf = remembered((text): readonly (readonly [string, string])[] => {
  const assignment = /^[ \t]*([A-Za-z_]\w*)[ \t]*=[ \t]*(?:"([^"]*)"?|'([^']*)'?)?(.*)/gm;
  return [...text.replaceAll('\\\n', '').matchAll(assignment)].map(([, name = '', double, single, rest = '']) => [
    name,
    (double ?? single ?? '') + rest.trim(),
  ]);
});
