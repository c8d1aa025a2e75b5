// Decides what the files of a submission do in each task of a lesson.
import { parseAllDocuments } from 'yaml';
import type { Lesson, LessonTask } from './lesson.ts';
import { withPlainLines } from './read-lesson.ts';

type Files = Readonly<Record<string, string>>;

export interface Submission {
  readonly files: Files;
  /** One for each task. Empty if the submission does nothing in it. */
  readonly scripts: readonly string[];
  readonly hasOnlyManifests: boolean;
  /** For each task: whether it applies a manifest that the lesson has not given to the learner. */
  readonly hasOwnManifest: readonly boolean[];
}

const WHOLE_SCRIPT = 'solution.sh';
const MANIFEST = /\.(?:ya?ml|json)$/i;
/** A person reads between two commands. Without a pause, a script would be tasks ahead of the cluster. */
const PAUSES = ['kubectl', 'helm', 'kubelab']
  .map((name) => `${name}() { command ${name} "$@"; local code=$?; sleep 15; return $code; }; `)
  .join('');
const WRITING_COMMAND =
  /\bkubectl\b.* (?:apply|create|replace|run|expose|autoscale|set|scale|patch|edit|label|annotate)\b/;

/** A submission has a script for each task, or one for the whole lesson, or only manifests. */
export function readSubmission({ tasks, files: lessonFiles }: Lesson, given: Files): Submission {
  const files = withoutTopFolder(withPlainLines(given), tasks);
  const paths = Object.keys(files).sort();
  const first = tasks.findIndex(({ goals }) => goals.length > 0);
  const hasOnlyManifests = !paths.some((path) => path === WHOLE_SCRIPT || /^task-\d+\.sh$/.test(path));
  const whole = files[WHOLE_SCRIPT] && (tasks.length > 1 ? PAUSES : '') + files[WHOLE_SCRIPT];
  const manifests = tasks.map((task, index) => {
    // A file belongs to the tasks that open it, and all others to the first task.
    const isOwn = (path: string): boolean =>
      opens(task, path) || (index === first && !tasks.some((each) => opens(each, path)));
    return hasOnlyManifests && task.goals.length > 0 ? paths.filter((path) => MANIFEST.test(path) && isOwn(path)) : [];
  });
  const scripts = manifests.map((own, index) =>
    hasOnlyManifests ? applying(own) : (files[`task-${index + 1}.sh`] ?? (index === first ? whole : '') ?? ''),
  );
  const known = new Set(
    Object.entries(lessonFiles).flatMap(([path, text]) =>
      hasOnlyManifests && MANIFEST.test(path) ? documentsOf(text) : [],
    ),
  );
  const hasOwnManifest = manifests.map((own) =>
    own.some((path) => documentsOf(files[path] ?? '').some((each) => !known.has(each))),
  );
  return { files, scripts, hasOnlyManifests, hasOwnManifest };
}

/** Whether the task is about commands. Otherwise the learner could have written a manifest for it. */
export function needsTerminal({ open, text, solution, goals }: LessonTask): boolean {
  if (open !== undefined) return false;
  if (goals.some(({ check }) => ['printed', 'requested', 'sent'].includes(check.key))) return true;
  const commands = compact(solution.replaceAll(/^\s*(?:#|sleep ).*$|\|\| true/gm, ''));
  return commands !== '' && (!WRITING_COMMAND.test(commands) || compact(text).includes(commands));
}

/** The `sh` blocks of a task's text, which every learner runs with a click. */
export function givenCommands({ text }: LessonTask): readonly string[] {
  return [...text.matchAll(/^```sh\n(.*?)^```/gms)].map(([, script = '']) => script);
}

/** One word for the shell. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** What each document of a manifest says, without its comments and layout. */
function documentsOf(text: string): readonly string[] {
  try {
    const documents = [...parseAllDocuments(text, { uniqueKeys: false })];
    return documents
      .map((each) => (each.errors.length > 0 ? text : JSON.stringify(each.toJS())))
      .filter((each) => each !== 'null');
  } catch {
    // The aliases are unknown or too many.
    return [text];
  }
}

function compact(script: string): string {
  return script.replaceAll(/(?:\\\n|\s)+/g, ' ').trim();
}

function applying(paths: readonly string[]): string {
  const flags = paths.map((path) => `-f ${quoted(`./${path}`)}`).join(' ');
  // The second try is for objects whose namespace is in a later file, and for objects that must be created again to
  // change.
  return flags === '' ? '' : `kubectl apply ${flags} 2>/dev/null || kubectl apply --force ${flags}`;
}

function opens({ open }: LessonTask, path: string): boolean {
  const spelling = (name: string): string => name.toLowerCase().replace(/\.yml$/, '.yaml');
  return open !== undefined && spelling(open) === spelling(path);
}

/** An unpacked archive often has all its files in one folder. */
function withoutTopFolder(files: Files, tasks: readonly LessonTask[]): Files {
  const entries = Object.entries(files).filter(([path]) => !path.startsWith('__MACOSX/'));
  const top = /^[^/]+\//.exec(entries[0]?.[0] ?? '')?.[0];
  const isWrapper =
    top !== undefined && entries.every(([path]) => path.startsWith(top) && !tasks.some((task) => opens(task, path)));
  return isWrapper
    ? withoutTopFolder(Object.fromEntries(entries.map(([path, text]) => [path.slice(top.length), text])), tasks)
    : files;
}
