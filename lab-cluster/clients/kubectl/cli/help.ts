// Writes the help of a command, in kubectl's layout.
// Simplified: the texts are shorter than those of a stock kubectl.
import type { Release } from '../../../api/shared/releases/release.ts';
import { goDuration } from '../../../base/text/duration.ts';
import type { Command } from './command.ts';
import { type Flag, type Flags, flagsIn } from './flags.ts';

export function helpText(command: Command, path: string, release: Release): string {
  const subcommands = (command.subcommands ?? []).filter(({ isHidden }) => !isHidden);
  const width = Math.max(15, ...subcommands.map(({ name }) => name.length));
  const options = flagsText(flagsIn(release, command.flags ?? {}));
  const sections = [
    `${command.summary}.`,
    command.aliases && `Aliases:\n${[command.name, ...command.aliases].join(', ')}`,
    command.example && `Examples:\n${command.example.trim().replace(/^(?=.)/gm, '  ')}`,
    subcommands.length > 0 &&
      `Available Commands:\n${subcommands.map(({ name, summary }) => `  ${name.padEnd(width)}   ${summary}`).join('\n')}`,
    options && `Options:\n${options}`,
    `Usage:\n  ${path} ${command.usage ?? (subcommands.length > 0 ? 'COMMAND' : '[flags]')} [options]`,
    (subcommands.length > 0 ? `Use "${path} <command> --help" for more information about a given command.\n` : '') +
      'Use "kubectl options" for a list of global command-line options (applies to all commands).',
  ];
  return `${sections.filter((section) => typeof section === 'string' && section !== '').join('\n\n')}\n`;
}

export function flagsText(flags: Flags): string {
  return Object.entries(flags)
    .filter(([, flag]) => !flag.isHidden)
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(
      ([name, flag]) =>
        `    ${flag.short === undefined ? '' : `-${flag.short}, `}--${name}=${defaultText(flag)}:\n\t${flag.help}`,
    )
    .join('\n\n');
}

function defaultText({ type, default: value }: Flag): string {
  if (type === 'string') return `'${String(value ?? '')}'`;
  if (type === 'duration') return goDuration(Number(value ?? 0));
  if (type === 'strings' || type === 'array') return `[${String(value ?? '')}]`;
  return String(value ?? (type === 'int' ? 0 : false));
}
