// Takes the commands, flags, kinds and fields out of a solution, and finds those that no text has shown.
// It only compares names. So it can't tell whether a text explains a term well, or tell apart two fields with the same
// name.
import goTypes from '../../api/shared/schema/go-types.json' with { type: 'json' };

const API_FIELDS = new Set([...JSON.stringify(goTypes.packages).matchAll(/(\w+)[!?]? \d+ /g)].map(([, name]) => name));
/** The course assumes a shell with its everyday tools. Every other program is a term. */
const SHELL = new Set(
  `awk bash break cat cd chmod cp cut date done echo exit export false fi for grep head ls mkdir mv printf read rm sed seq sh sleep sort
  tail tee test timeout touch tr true uniq unset wait wc which xargs`.split(/\s+/),
);
/** The next word belongs to the name of the command. */
const HAS_SUBCOMMANDS =
  /^(?:kubectl(?: (?:auth|certificate|config|create(?: secret| service)?|rollout|set))?|kubeadm upgrade|(?:kubeadm|helm|etcdctl|etcdutl)(?: (?:certs|member|repo|snapshot|token))?|apt-get|apt-mark|crictl|docker|kubelab|openssl|systemctl)$/;
const HERE_DOCUMENT = /<<-? ?['"]?(\w+)['"]?([^\n]*)\n([\s\S]*?)^\s*\1$/gm;
const REMOTE_SCRIPT = /^(ssh \S+) <<'?(\w+)'?\n([\s\S]*?)^\2$/gm;
const BEFORE_PROGRAM = /^(?:\s+|(?:do|then|else|if|until|while|sudo|!)(?:\s|$)|\w+=\S*|ssh \S+)+/;
const QUOTED = /'[^']*'|"[^"]*"/g;

/** Such as `kubectl rollout undo`, `kubectl --to-revision`, `LimitRange` and `runAsUser`. */
export function termsOf(solution: string): readonly string[] {
  const written: string[] = [];
  const script = solution
    .replaceAll(/^\s*#.*\n/gm, '')
    .replaceAll(REMOTE_SCRIPT, '$1\n$3')
    .replaceAll(HERE_DOCUMENT, (_, end: string, rest: string, body: string) => {
      written.push(...(end === 'DIFF' ? addedBy(body) : fieldsIn(body)));
      return rest;
    })
    .replaceAll('\\\n', ' ');
  const patches = [...script.matchAll(/(?: -p| --patch| --overrides|^echo)[ =]'([^']*)'/g)].map(
    ([, patch = '']) => patch,
  );
  return [...new Set([...commandsIn(script), ...written, ...patches.flatMap(fieldsIn)])];
}

/** What a Markdown text sets apart as code or in bold. A word in a sentence, such as "label", teaches no command. */
export function codeIn(markdown: string): string {
  return [...markdown.matchAll(/```\w*\n([\s\S]*?)```|`([^`]+)`|\*\*([^*]+)\*\*/g)]
    .map((match) => match.slice(1).join(''))
    .join('\n');
}

/** The terms that this code shows to a learner. */
export function termsShownIn(code: string): readonly string[] {
  const lines = code.replaceAll('\\\n', ' ').split('\n');
  const loneFlags = lines
    .filter((line) => line.trimStart().startsWith('-'))
    .flatMap((line) => line.match(/(?<!\S)--?\w[\w-]*/g) ?? []);
  const words = code.replaceAll(/# [A-Z].*/g, '').match(/(?<![\w/-])\w[\w-]*/g) ?? [];
  return [...words, ...loneFlags, ...lines.flatMap(commandsIn)];
}

/** A flag in a command counts only for that program, and one that a text names on its own for all. */
export function isAmong(term: string, shown: ReadonlySet<string>): boolean {
  return shown.has(term) || shown.has(term.replace(/^\S+ (?=-)/, ''));
}

function commandsIn(script: string): readonly string[] {
  const unquoted = script
    .replaceAll(/(ssh \S+ )(?:'([^']*)'|"([^"]*)")/g, '$1$2$3')
    .replaceAll(/"(\$\(.*\))"/g, '$1')
    .replaceAll(QUOTED, '_')
    .replaceAll(/ #.*/g, '');
  return [...(/\bssh /.test(unquoted) ? ['ssh'] : []), ...unquoted.split(/[\n;|&]|\$\(/).flatMap(termsOfCommand)];
}

function termsOfCommand(command: string): readonly string[] {
  const [own = ''] = command.replace(BEFORE_PROGRAM, '').split(/ -- |\)/);
  const [program = '', ...words] = own
    .replace(/ -n \S+/, ' -n')
    .replace(' -it ', ' -i -t ')
    .split(/\s+/);
  if (SHELL.has(program) || !/^[a-z][\w-]*$/.test(program)) return [];
  let name = program === 'k' ? 'kubectl' : program;
  for (const word of words) if (HAS_SUBCOMMANDS.test(name) && /^[a-z][a-z\d-]*$/.test(word)) name += ` ${word}`;
  // Other programs join their short flags, as in `curl -sS`.
  const flag = name.startsWith('kubectl') ? /^--?[a-zA-Z][\w-]*/ : /^--[a-z][\w-]*/;
  const owner = program === 'podman' ? 'docker' : name.split(' ')[0];
  return [name, ...words.flatMap((word) => flag.exec(word) ?? []).map((each) => `${owner} ${each}`)];
}

/** The fields that the file already has at this place are there to be copied. */
function addedBy(diff: string): readonly string[] {
  const present = fieldsIn(diff.replaceAll(/^\+.*/gm, ''));
  return fieldsIn(diff.replaceAll(/^\+/gm, ' ')).filter((field) => !present.includes(field));
}

/**
 * A key is a field if the API has it, or if it is in camel case like those of custom resources. Other keys are labels
 * or data.
 */
function fieldsIn(manifest: string): readonly string[] {
  // A task that invents a kind also describes it.
  if (/apiVersion: \S*\bexample\b/.test(manifest)) return [];
  const keys = [...manifest.matchAll(/(?<![\w./-])(\w+)(?:":|:\s)/g)].map(([, key = '']) => key);
  const kindsAndFlags = manifest.match(/(?<=^ *kind: |\btype: )[A-Z]\w+|(?<=- )--[a-z][\w-]*/gm) ?? [];
  return [...keys.filter((key) => API_FIELDS.has(key) || /^[a-z]+[A-Z]/.test(key)), ...kindsAndFlags];
}
