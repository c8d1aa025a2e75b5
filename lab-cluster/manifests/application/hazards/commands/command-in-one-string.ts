// No shell splits the items of a command: each item reaches the program as one word.
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding, Repair } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { type CommandLine, commandLinesOf, effectOf, isShellName, type Word } from '../reading/command-lines.ts';
import { imageOf, isBaseSystem } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

/** These servers join their arguments and split them again. */
const JOINS_ARGUMENTS = /redis|valkey|keydb/;
/** `/usr/lib/plexmediaserver/Plex Media Server` is one file. Programs in a folder `bin` have no spaces. */
const PATH_WITH_SPACES = /^(?!\S*bin\/)(?:[A-Za-z]:)?\/\S+(?: [A-Z][a-z]\S*)+$/;

const FLAG_AND_VALUE = /^(-[\w.-]{2,}) +[^\s]|^(-[\w.-]{2,})=[^\s'"]* +--[a-z]/;

const causes = defineWording({
  programWithSpaces: ({ line, first }: { line: CommandLine; first: Word }) => ({
    because: 'the whole command is written as one item, so the runtime looks for a program with spaces in its name',
    repair: splitProgram(line, first),
  }),
  joinedOption: ({ flag, joined, word }: { flag: string | undefined; joined: string | undefined; word: Word }) => ({
    because: `${flag} and the text after its space are one item, so the program gets them as one word`,
    repair:
      joined === undefined
        ? safe('Write each word as a separate item')
        : { ...safe(`Write ${flag}=VALUE, or two items`), edits: [{ op: 'set', path: word.path, value: joined }] },
  }),
});

export const commandInOneString = defineRule<Finding>(
  forContainers(function* (placed, _, around) {
    for (const line of commandLinesOf(placed)) {
      const [first] = line.words;
      const image = imageOf(placed.container, around);
      if (first === undefined) continue;
      // A Windows path can have spaces, and a variable can be a whole path.
      const isProgram = (line.hasProgram || isBaseSystem(image)) && !/^-|\\|^\$\([^)]*\)$/.test(first.text);
      if (isProgram && /\s/.test(first.text) && !PATH_WITH_SPACES.test(first.text)) {
        yield {
          name: 'command-in-one-string',
          ...effectOf(line),
          path: first.path,
          ...causes.programWithSpaces({ line, first }),
        };
        continue;
      }
      if (line.words.some(({ text }) => isShellName(text) || text === '-c' || text === 'echo')) continue;
      if (JOINS_ARGUMENTS.test(image.name) || JOINS_ARGUMENTS.test(first.text)) continue;
      for (const word of line.words) {
        const found = FLAG_AND_VALUE.exec(word.text);
        // The value of an option can be options for another program: `--java-opts`, `-Xms1g -Xmx1g`.
        if (found === null || /^-[XD]/.test(word.text)) continue;
        const flag = found[1] ?? found[2];
        const joined =
          found[1] !== undefined && /^--[\w.-]+ [^\s'"-][^\s'"]*$/.test(word.text)
            ? word.text.replace(' ', '=')
            : undefined;
        yield {
          name: 'flag-and-value-in-one-item',
          ...effectOf(line),
          outcome: 'may-fail',
          path: word.path,
          ...causes.joinedOption({ flag, joined, word }),
        };
      }
    }
  }),
);

function splitProgram({ words }: CommandLine, first: Word): Repair {
  const path = first.path.slice(0, -1);
  const rest = words.slice(1).filter((word) => word.path.at(-2) === path.at(-1));
  if (!/[|&;<>$*'"`\n]|^\w+=/.test(first.text.trim())) {
    const value = [...first.text.trim().split(/,?\s+/), ...rest.map(({ text }) => text)];
    return { ...safe('Write each word as a separate item'), edits: [{ op: 'set', path, value }] };
  }
  const text = 'Let a shell run the line: [sh, -c, LINE]';
  return words.length > 1
    ? safe(text)
    : { ...safe(text), edits: [{ op: 'set', path, value: ['sh', '-c', first.text] }] };
}
