// Writes the help of a command, in the default layout of spf13/cobra.
// Simplified: the texts are shorter than those of the real programs.
import { goDuration } from '../duration.ts';
import { type FoundCommand, useLine } from './tree.ts';
import type { Flag, Flags } from './typed-flags.ts';

export function commandHelp(found: FoundCommand): string {
  const { command, path } = found;
  const subcommands = (command.subcommands ?? [])
    .filter(({ isHidden }) => !isHidden)
    .sort((left, right) => (left.name < right.name ? -1 : 1));
  const width = Math.max(11, ...subcommands.map(({ name }) => name.length));
  const own = flagLines(command.flags ?? {});
  const inherited = flagLines(
    Object.fromEntries(Object.entries(found.flags).filter(([name]) => command.flags?.[name] === undefined)),
  );
  const sections = [
    `${command.summary}.`,
    `Usage:\n  ${useLine(found)}`,
    command.aliases && `Aliases:\n  ${[command.name, ...command.aliases].join(', ')}`,
    command.example && `Examples:\n${command.example.trim().replace(/^(?=.)/gm, '  ')}`,
    subcommands.length > 0 &&
      `Available Commands:\n${subcommands.map(({ name, summary }) => `  ${name.padEnd(width)} ${summary}`).join('\n')}`,
    own !== '' && `Flags:\n${own}`,
    inherited !== '' && `Global Flags:\n${inherited}`,
    subcommands.length > 0 && `Use "${path} [command] --help" for more information about a command.`,
  ];
  return `${sections.filter((section) => typeof section === 'string').join('\n\n')}\n`;
}

function flagLines(flags: Flags): string {
  const rows = Object.entries(flags)
    .filter(([, flag]) => !flag.isHidden && flag.deprecated === undefined)
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(
      ([name, flag]) =>
        [
          `  ${flag.short === undefined ? '    ' : `-${flag.short}, `}--${name}${typeText(flag)}`,
          flagText(flag),
        ] as const,
    );
  const width = Math.max(...rows.map(([names]) => names.length));
  return rows.map(([names, text]) => `${names.padEnd(width)}   ${text}`).join('\n');
}

function typeText({ type, bare }: Flag): string {
  if (type === 'boolean') return '';
  return ` ${type === 'array' ? 'stringArray' : type}${bare === undefined ? '' : `[=${bare}]`}`;
}

function flagText({ type, help, default: value, notSimulated }: Flag): string {
  if (notSimulated !== undefined) return `${help} Not simulated: ${notSimulated}.`;
  return value === undefined
    ? help
    : `${help} (default ${type === 'duration' ? goDuration(Number(value)) : String(value)})`;
}
