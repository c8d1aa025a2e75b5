// Finds the builds in shell scripts, Makefiles, Jenkinsfiles, Tiltfiles and instructions for people. It reads them line
// by line.
import { assignmentIn, type Variables, withVariables } from './variables.ts';
import type { WrittenBuild } from './written-build.ts';
import { scanFlags } from '../../../../base/text/flags.ts';

const BUILD =
  /(?:\b(?:docker|podman|nerdctl|buildah|minikube|acr)|(?<!\S)\*) +(?:buildx +|image +)?(?:build|bud) (.*)|(?:\bbuilds submit|kaniko(?:-project)?\/executor\S*) (.*)/;
const SWITCHES =
  /^(?:-q|--(?:quiet|no-cache|pull|push|load|rm|force-rm|squash|compress|layers|cache|cleanup|insecure|skip-tls-verify))$/;
const MAX_ROUNDS = 40;
const NO_OPTIONS = { dockerfile: '', target: '', args: [] };

/** Simplified: each loop repeats the whole script, and conditions are ignored. */
export function scriptBuilds(text: string, variables: Variables, folder = '.'): readonly WrittenBuild[] {
  if (!/build|bud |kaniko/.test(text)) return [];
  const lines = text
    .replace(/(?:\\| `)\n/g, ' ')
    .replace(/(?:=|docker_build)\([^()]{0,2000}\)/g, (list) => list.replaceAll('\n', ' '))
    .replaceAll('[@]}', '}')
    .split('\n')
    .filter((line) => !/^\s*(?:#|\/\/)/.test(line));
  const builds: WrittenBuild[] = [];
  for (let round = 0, rounds = 1; round < Math.min(rounds, MAX_ROUNDS); round++) {
    const choose = (values: readonly string[]): string => {
      rounds = Math.max(rounds, values.length);
      return values[round % values.length] ?? '*';
    };
    builds.push(...buildsOfRound(lines, new Map(variables), folder, choose));
  }
  return builds;
}

function buildsOfRound(
  lines: readonly string[],
  variables: Map<string, string>,
  start: string,
  choose: (values: readonly string[]) => string,
): readonly WrittenBuild[] {
  let builds: WrittenBuild[] = [];
  let folder = start;
  for (const written of lines) {
    const [name, value = ''] = assignmentIn(written) ?? [];
    if (name !== undefined) variables.set(name, withVariables(value, variables));
    const [, counter, list = ''] = /\bfor \(?(\w+) in ([^;]*)/.exec(written) ?? [];
    if (counter !== undefined) variables.set(counter, choose(withVariables(list, variables).match(/[\w./*-]+/g) ?? []));
    // A target of make, a stage of Jenkins and a block of Markdown begin in the first folder.
    if (/^[\w-]+:|\bstage ?\(|^```/.test(written)) folder = start;
    if (!/build|bud |kaniko|cd |pushd|popd|dir ?\(| tag /.test(written)) continue;
    const before = folder;
    const line = withVariables(written, variables);
    for (const command of line.split(/&&|[;|]| #/)) {
      folder = folderAfter(command, folder, start);
      const [, old = '', added = ''] =
        /(?:docker|podman) (?:image )?tag +(\S+) +(\S+)/.exec(command.replace(/["'`]/g, '')) ?? [];
      const isOld = (each: string): boolean => each.replace(/:latest$/, '') === old.replace(/:latest$/, '');
      if (old !== '')
        builds = builds.map((build) =>
          build.names.some(isOld) ? { ...build, names: [...build.names, added] } : build,
        );
      const build = buildIn(command, variables);
      if (build !== undefined) builds.push({ ...build, folder });
    }
    // A subshell, a line of make and a step of Jenkins keep their folder to themselves.
    if (/^(?:\t|\s*(?:\(|sh )).*(?:&&|;)/.test(line)) folder = before;
  }
  return builds;
}

function folderAfter(command: string, folder: string, start: string): string {
  const [, verb, path = ''] = /\b(cd |pushd |dir ?\(|popd)["' ]*([^\s"')]*)/.exec(command) ?? [];
  if (verb === undefined) return folder;
  if (verb === 'popd' || path === '-') return start;
  return verb.startsWith('dir') || path.startsWith('*') ? path : `${folder}/${path}`;
}

function buildIn(command: string, variables: Variables): Omit<WrittenBuild, 'folder'> | undefined {
  const [, sign, call] = /\bdocker([._])build(?:_with_restart)?[ (](.*)/.exec(command) ?? [];
  if (call === undefined) {
    const [, ofDocker, options = ofDocker] = BUILD.exec(command) ?? [];
    return options === undefined ? undefined : buildOfOptions(options);
  }
  const parameters = call.split(',').map((each) => /^\s*(?:(\w+) ?=)?(.*)$/s.exec(each) ?? []);
  // Strings and variables, joined with `+`.
  const parameter = (name: string, position = -1): string => {
    const found = parameters.find(([, key], index) => key === name || (key === undefined && index === position));
    const parts = [...(found?.[2] ?? '').matchAll(/["']([^"']*)["']|(?:env\.)?(\w+)/g)];
    return parts.map(([, text, variable = '']) => text ?? variables.get(variable) ?? '*').join('');
  };
  const [names, context] = [[parameter('ref', 0)], parameter('context', 1)];
  if (sign === '.') return { ...buildOfOptions(context), names };
  return { ...NO_OPTIONS, names, context, dockerfile: parameter('dockerfile'), target: parameter('target') };
}

function buildOfOptions(text: string): Omit<WrittenBuild, 'folder'> {
  const words =
    text
      .replaceAll('`pwd`', '.')
      .replace(/["')]|(?:`| \d?>).*/g, '')
      .match(/\S+/g) ?? [];
  const tokens = scanFlags(words, {
    style: 'pflag',
    find: (flag) => flag,
    valueKind: (flag) => (SWITCHES.test(flag) ? 'none' : 'required'),
  });
  const options = [...tokens].flatMap((token): (readonly [string, string])[] =>
    token.type === 'flag'
      ? [[token.flag, token.value ?? '']]
      : token.type === 'operand'
        ? [['--context', token.word]]
        : [],
  );
  const all = (...flags: readonly string[]): readonly string[] =>
    options.flatMap(([flag, value]) => (flags.includes(flag) ? [value] : []));
  const contexts = all('--context', '-c');
  return {
    names: all('-t', '--tag', '--destination', '-d', '--image'),
    // An unknown variable beside a folder stands for further options.
    context: (contexts.find((each) => each !== '*') ?? contexts[0] ?? '').replace('dir://', ''),
    dockerfile: all('-f', '--file', '--dockerfile')[0] ?? '',
    target: all('--target')[0] ?? '',
    args: all('--build-arg'),
  };
}
