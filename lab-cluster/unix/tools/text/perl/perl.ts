// perl: only one-line programs of simple statements, such as `perl -Mbignum=bpi -wle 'print bpi(2000)'`.
import { defineTool } from '../../../tool.ts';
import type { Bytes } from '../../../program.ts';
import { type PerlProgram, parsePerl } from './parse.ts';
import { refuseSize } from '../../../size-limits.ts';

/** The program after -e or -E, with the letters before it: `-wle`. Undefined if the lab does not understand it. */
function programIn(
  argv: readonly Bytes[],
  onLimit?: (limit: string) => void,
): { readonly program: PerlProgram; readonly addsLineEnds: boolean } | undefined {
  const at = argv.findIndex((word) => /^-[a-zA-Z]*[eE]$/.test(word));
  const text = argv[at + 1];
  if (at < 1 || text === undefined || argv.slice(1, at).some((word) => !/^-(?:[wl]+|M.*)$/.test(word)))
    return undefined;
  const program = parsePerl(text, onLimit);
  const addsLineEnds = argv.slice(1, at + 1).some((word) => !word.startsWith('-M') && word.includes('l'));
  return program === undefined ? undefined : { program, addsLineEnds };
}

/** Simplified: the rest of the language is not simulated. */
export const perl = defineTool({
  names: ['perl'],
  folder: '/usr/bin',
  understands: (argv) => argv[1] === '-v' || programIn(argv) !== undefined,
  *run(process) {
    if (process.argv[1] === '-v') {
      yield* process.print(
        '\nThis is perl 5, version 36, subversion 0 (v5.36.0) built for x86_64-linux-gnu-thread-multi\n',
      );
      return 0;
    }
    const file = process.argv.slice(1).find((word) => !word.startsWith('-'));
    const isMissing =
      file !== undefined &&
      !process.argv.some((word) => /^-[a-zA-Z]*[eE]$/.test(word)) &&
      !process.files.facts(file).ok;
    if (isMissing) {
      yield* process.complain(`Can't open perl script "${file}": No such file or directory\n`);
      return 2;
    }
    const found = programIn(process.argv, (limit) => refuseSize(limit));
    if (found === undefined) {
      yield* process.notSimulated({ only: "short programs such as `perl -le 'print 2 ** 10'`" }, 'perl: ');
      return 1;
    }
    for (const { name, values } of found.program) {
      const texts = values.map((value) => value());
      yield* process.work(10 + texts.join('').length * 50);
      if (name === 'exit') return Number(texts[0] ?? 0) & 255;
      if (name === 'sleep') yield* process.sleep(Number(texts[0] ?? 0) * 1000);
      else yield* process.print(`${texts.join('')}${name === 'say' || found.addsLineEnds ? '\n' : ''}`);
    }
    return 0;
  },
});
