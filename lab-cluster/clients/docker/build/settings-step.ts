// Carries out the instructions that change only the settings of an image: ENV, CMD, EXPOSE and the like.
import { type ImageSettings, splitVariable } from '../../../components/node/images/built/built-image.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import { BuildError, type Instruction } from './dockerfile.ts';
import { folderOfStage, type Stage } from './stage.ts';
import { expandWord, type Scope, splitWords } from './words.ts';

/** What the user reads at an instruction that has no effect here. */
export const WITHOUT_EFFECT: ReadonlyMap<string, string> = new Map([
  ['HEALTHCHECK', 'HEALTHCHECK has no effect here. Kubernetes ignores it, too: a pod has probes'],
  ['STOPSIGNAL', 'STOPSIGNAL has no effect here: containers are stopped with SIGTERM'],
]);
const MAX_PORTS = 1_000;

/** `given`: the values that an ARG without its own gets, from --build-arg and from before the first FROM. */
export function settingsStep(stage: Stage, at: Instruction, scope: Scope, given: GivenArguments): Stage {
  const { settings } = stage.recipe;
  const set = (changes: Partial<ImageSettings>): Stage => ({
    ...stage,
    recipe: { ...stage.recipe, settings: { ...settings, ...changes } },
  });
  const command = at.list ?? [...stage.shell, at.text];
  const words = (): readonly string[] =>
    (at.list ?? splitWords(at.text, scope.escape)).flatMap((word) => expandWord(word, scope).split(/\s+/));
  switch (at.keyword) {
    case 'ARG':
      return { ...stage, args: withArguments(stage.args, at, scope, given) };
    case 'ENV':
      return set({ env: merged(settings.env, pairsOf(at, scope)) });
    case 'LABEL':
      return set({ labels: merged(settings.labels, pairsOf(at, scope)) });
    case 'CMD':
      return { ...set({ cmd: command }), hasOwnCmd: true };
    case 'ENTRYPOINT':
      return set({ entrypoint: command, ...(!stage.hasOwnCmd && { cmd: [] }) });
    case 'SHELL':
      return { ...stage, shell: command };
    case 'USER':
      return set({ user: expandWord(at.text, scope) });
    case 'WORKDIR': {
      const path = expandWord(at.text, scope);
      return set({ workingDir: cleanPath(path.startsWith('/') ? path : `${folderOfStage(stage)}/${path}`) });
    }
    case 'EXPOSE':
      return set({
        ports: [
          ...new Set([
            ...settings.ports,
            ...words()
              .filter((word) => word !== '')
              .flatMap(portsOf),
          ]),
        ],
      });
    case 'VOLUME':
      return set({
        volumes: [...new Set([...settings.volumes, ...words().map(cleanPath)])].filter((path) => path !== '/'),
      });
    case 'ONBUILD':
      throw new BuildError('kubelab does not simulate ONBUILD');
    default:
      return stage;
  }
}

export interface GivenArguments {
  readonly ofCommand: ReadonlyMap<string, string>;
  readonly globals: ReadonlyMap<string, string>;
}

export function withArguments(
  old: ReadonlyMap<string, string>,
  at: Instruction,
  scope: Scope,
  given: GivenArguments,
): ReadonlyMap<string, string> {
  const args = new Map(old);
  for (const word of splitWords(at.text, scope.escape)) {
    const [name, usual] = splitVariable(word);
    const value =
      given.ofCommand.get(name) ?? (word.includes('=') ? expandWord(usual, scope) : given.globals.get(name));
    if (value !== undefined) args.set(name, value);
  }
  return args;
}

/** A later value of a name replaces the earlier one. */
export function merged(old: readonly string[], added: readonly string[]): readonly string[] {
  return [...new Map([...old, ...added].map(splitVariable))].map(([name, value]) => `${name}=${value}`);
}

/** `A=1 B=2`, or the older form `A 1 2`. */
function pairsOf({ text, keyword }: Instruction, scope: Scope): readonly string[] {
  const words = splitWords(text, scope.escape);
  const [first = ''] = words;
  if (!first.includes('='))
    return [`${expandWord(first, scope)}=${expandWord(text.slice(first.length).trim(), scope)}`];
  return words.map((word) => {
    if (word.startsWith('=')) throw new BuildError(`${keyword} names can not be blank`);
    if (!word.includes('='))
      throw new BuildError(`Syntax error - can't find = in "${word}". Must be of the form: name=value`);
    return expandWord(word, scope);
  });
}

function portsOf(word: string): readonly string[] {
  const [, first, last = first, protocol = 'tcp'] =
    /^(?:\d+:)?(\d+)(?:-(\d+))?(?:\/(tcp|udp|sctp))?$/.exec(word.toLowerCase()) ?? [];
  const count = Number(last) - Number(first) + 1;
  if (!(count > 0 && Number(last) < 65_536)) throw new BuildError(`invalid containerPort: ${word}`);
  if (count > MAX_PORTS) throw new BuildError(`kubelab simulates ranges of at most ${MAX_PORTS} ports`);
  return Array.from({ length: count }, (_, at) => `${Number(first) + at}/${protocol}`);
}
