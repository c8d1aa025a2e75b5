// Tells whether a container ends by itself, as far as its command and its image show it.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { keepsRunning } from '../../../../components/node/images/keeps-running.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { PlacedContainer } from '../../workload.ts';
import { baseName, type CommandLine, pathOfLine, startLineOf, textsOf } from '../reading/command-lines.ts';
import { type Endless, endlessPartOf } from '../reading/endless.ts';
import { imageOf, isBaseSystem } from '../reading/image-facts.ts';
import type { Statement } from '../reading/script.ts';

interface Lifetime {
  readonly is: 'short' | 'endless';
  readonly path: Path;
  /** A clause about the container: `runs the server of the image nginx`. */
  readonly because: Finding['because'];
}

const SHORT = new Set(
  'echo printf printenv date ls pwd id whoami hostname uname true cp mv rm mkdir touch chmod chown ln cd export set sysctl'.split(
    ' ',
  ),
);
/** Docker puts `/bin/sh -c` before a command that is not written as a list. */
const BARE_SHELL = /^(?:\/bin\/sh -c )?(?:(?:\/usr)?\/bin\/)?(?:ba|a|da|z)?sh$/;
/** These start a daemon and return. */
const DAEMONS =
  /^(?:service \S+ (?:re)?start|\/etc\/init\.d\/\S+ (?:re)?start|(?:\S*\/)?(?:apachectl start|apache2ctl start|cron|crond|sshd))$/;

const causes = defineWording({
  server: ({ name }: { name: string }) => ({ because: `runs the image ${name}, whose program keeps running` }),
  shellOfDockerfile: ({ dockerfile }: { dockerfile: string | undefined }) => ({
    because: `has no command, and ${dockerfile} only starts a shell, which gets no input and exits at once`,
  }),
  shellOfImage: ({ name }: { name: string }) => ({
    because: `has no command, and the shell of the image ${name} gets no input and exits at once`,
  }),
  interpreter: ({ name }: { name: string }) => ({
    because: `has no command, and the image ${name} has no program that keeps running`,
  }),
  exitingImage: ({ name }: { name: string }) => ({
    because: `runs the image ${name}, whose program exits immediately`,
  }),
  shellWithoutScript: () => ({ because: 'runs a shell without a script, which gets no input and exits at once' }),
  endlessCommand: ({ endless }: { endless: Endless }) => ({
    because: endless === 'loop' ? 'has an endless loop' : 'has a command that waits forever',
  }),
  shortCommand: ({ isDetached }: { isDetached: boolean }) => ({
    because: isDetached
      ? 'starts its program in the background, and then exits'
      : 'has a command that exits immediately',
  }),
});

export function lifetimeOf(placed: PlacedContainer, around: Surroundings): Lifetime | undefined {
  const { container, path } = placed;
  const image = imageOf(container, around);
  const { definition, name } = image;
  const line = startLineOf(placed);
  const hasTerminal = container.stdin === true || container.tty === true;
  const server = { is: 'endless', path: [...path, 'image'], ...causes.server({ name }) } as const;
  const { traits } = image;
  const words = (line?.words ?? []).map(({ text }) => text);
  if (
    traits?.keepsRunning !== undefined &&
    (container.command === undefined ? line?.shell === undefined : traits.executables.includes(words[0] ?? ''))
  )
    return words.some(isQuery) || !keepsRunning(traits, words, placed.role === 'init' ? 'init' : 'other')
      ? undefined
      : server;
  if (line !== undefined && (line.hasProgram || definition?.args === 'command')) return lifetimeOfLine(line, placed);
  const at = [...path, 'image'];
  const { command = [], dockerfile, isNameGuessed } = traits?.project ?? {};
  // A guessed Dockerfile with only a shell is more likely one for development.
  if (line === undefined && !hasTerminal && !isNameGuessed && BARE_SHELL.test(command.join(' ')))
    return { is: 'short', path: at, ...causes.shellOfDockerfile({ dockerfile }) };
  // The entry point of an image such as kubectl is a command, and its arguments decide whether it ends.
  if (definition === undefined || definition.entrypoint !== undefined) return undefined;
  if (line === undefined && !hasTerminal) {
    if (isBaseSystem(image)) return { is: 'short', path: at, ...causes.shellOfImage({ name }) };
    const isInterpreter = definition.interactive || /^(?:node|python3?)$/.test(definition.command?.join(' ') ?? '');
    if (isInterpreter) return { is: 'short', path: at, ...causes.interpreter({ name }) };
    if (definition.exit?.code === 0 && definition.ports === undefined)
      return { is: 'short', path: at, ...causes.exitingImage({ name }) };
  }
  const isServer =
    definition.exit === undefined && definition.command === undefined && definition.operator === undefined;
  // An operand can choose a command that ends, and so can options such as --version.
  const hasOnlyOptions =
    line === undefined ||
    ((line.words[0]?.text ?? '').startsWith('-') && !line.words.some(({ text }) => isQuery(text)));
  if (!isServer || !hasOnlyOptions || (line !== undefined && definition.ports?.length === 0 && /stress|hey/.test(name)))
    return undefined;
  return server;
}

function isQuery(word: string): boolean {
  return /^-+(?:v|version|h|help|t|test|init\w*|once|one-time|exit\S*)(?:=|$)/i.test(word);
}

function lifetimeOfLine(line: CommandLine, { container }: PlacedContainer): Lifetime | undefined {
  const path = pathOfLine(line);
  const { statements = [] } = line;

  if (line.shell !== undefined && line.words.length === 1 && container.stdin !== true && container.tty !== true)
    return { is: 'short', path, ...causes.shellWithoutScript() };
  if (statements.length === 0) return undefined;
  // Without a shell, these cannot even start.
  if (line.shell === undefined && /^(?:cd|export|set)$/.test(line.words[0]?.text ?? '')) return undefined;
  const endless = endlessPartOf(line);
  if (endless !== undefined) return { is: 'endless', path, ...causes.endlessCommand({ endless }) };
  // A script of several items has a mistake of its own.
  if (
    statements.some(({ loop, isBackground }) => loop !== undefined && !isBackground) ||
    (line.shell?.operands.length ?? 0) > 1
  )
    return undefined;
  const isDaemon = ({ words }: Statement): boolean =>
    DAEMONS.test(words.join(' ')) ||
    (words.length === 1 &&
      baseName(words[0] ?? '') === 'nginx' &&
      isPlainNginx(container) &&
      !textsOf(line).some((text) => text.includes('daemon')));
  const isShort = (one: Statement): boolean => one.isBackground || isDaemon(one) || isShortTool(one.words[0] ?? 'true');
  if (!statements.every(isShort)) return undefined;
  const isDetached = statements.some((one) => one.isBackground || isDaemon(one));
  return { is: 'short', path, ...causes.shortCommand({ isDetached }) };
}

/** Outside the system's folders, a name such as `whoami` belongs to another program. */
function isShortTool(program: string): boolean {
  return SHORT.has(program.replace(/^\/(?:usr\/)?s?bin\//, ''));
}

/** Another image or a mounted configuration can say `daemon off`. */
function isPlainNginx({ image = '', volumeMounts = [] }: PlacedContainer['container']): boolean {
  return /^nginx(?::|$)/.test(image) && !volumeMounts.some(({ mountPath }) => mountPath.startsWith('/etc/nginx'));
}
